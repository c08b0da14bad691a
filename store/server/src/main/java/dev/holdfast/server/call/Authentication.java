package dev.holdfast.server.call;

import dev.holdfast.access.Access;
import dev.holdfast.access.Token;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.HostAndPort;
import dev.holdfast.contract.Limits;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.clock.StoreClock;
import dev.holdfast.replica.membership.RemovedNodes;
import dev.holdfast.tls.PeerNames;
import dev.holdfast.tls.ReloadingTls;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// Identifies the caller.
///
/// A certificate takes precedence over a token. A node that forwards a call vouches for its caller
/// with its own certificate. A name without proof is accepted only by a node without TLS, and while
/// access control is enabled, only from the same machine. The certificate of a node that was
/// removed from the cluster proves nothing, and vouches for nobody.
public final class Authentication {

  /// Receives each certificate with which a caller has identified itself.
  public interface CertificateLog {
    void add(String caller, X509Certificate certificate, Instant now);
  }

  private static final String CHECKED = "holdfast.checked";

  private static final Duration RETRY_AFTER = Duration.ofMillis(50);

  private final Optional<ReloadingTls> tls;
  private final RemovedNodes removed;
  private final String cluster;
  private final Supplier<Access> access;
  private final StoreClock clock;
  private final CertificateLog callers;

  /// @param clock tokens expire by the store's time, and certificates by the machine's time of day
  public Authentication(
      Optional<ReloadingTls> tls,
      String cluster,
      RemovedNodes removed,
      Supplier<Access> access,
      StoreClock clock,
      CertificateLog callers) {
    this.callers = callers;
    this.tls = tls;
    this.cluster = cluster;
    this.removed = removed;
    this.access = access;
    this.clock = clock;
  }

  /// The credentials that a call and its connection present.
  ///
  /// @param session the TLS session, if the connection has one
  /// @param authorization the value of the `authorization` header
  /// @param caller the name that the call claims
  /// @param passedOn whether the call claims to be forwarded by a node
  public record Shown(
      Optional<SSLSession> session,
      InetAddress from,
      Optional<String> authorization,
      Optional<String> caller,
      boolean passedOn) {

    static Shown of(Optional<SSLSession> session, InetAddress from, Metadata headers) {
      return new Shown(
          session,
          from,
          Optional.ofNullable(headers.get(CallMetadata.AUTHORIZATION)),
          Optional.ofNullable(headers.get(CallMetadata.CALLER)),
          headers.containsKey(CallMetadata.FORWARDED_BY));
    }
  }

  /// @throws io.grpc.StatusRuntimeException if the certificate, token or name is not accepted
  public Identity identify(Shown shown) {
    Optional<X509Certificate> certificate = shown.session().flatMap(this::certificate);
    if (certificate.isPresent()) {
      return identify(certificate.get(), shown);
    }
    if (shown.authorization().isPresent()) {
      return bearer(shown.authorization().get());
    }
    boolean acceptsUnprovenName =
        tls.isEmpty() && (!access.get().enabled() || shown.from().isLoopbackAddress());
    return acceptsUnprovenName
        ? Identity.named(
            shown.caller().map(Authentication::printable).orElse(CallMetadata.ANONYMOUS))
        : new Identity.Anonymous();
  }

  private Identity identify(X509Certificate certificate, Shown shown) {
    Optional<String> node = PeerNames.nodeOf(certificate, cluster);
    if (node.isPresent()) {
      Identity identity =
          shown.passedOn() && shown.caller().isPresent()
              ? new Identity.Named(
                  printable(shown.caller().get()), Optional.empty(), Optional.empty(), node)
              : new Identity.Node(node.get());
      refuseRemovedNode(identity, shown.from());
      return identity;
    }
    String name =
        PeerNames.callerOf(certificate)
            .orElseThrow(() ->
                unauthenticated(
                    "The certificate of %s names no principal of cluster %s"
                        .formatted(certificate.getSubjectX500Principal().getName(), cluster)));
    callers.add(printable(name), certificate, clock.timeOfDay());
    return new Identity.Named(
        name,
        Optional.of(certificate.getNotAfter().toInstant()),
        Optional.empty(),
        Optional.empty());
  }

  /// Fails if `identity` rests on the certificate of a node that has been removed.
  ///
  /// A forwarded call fails as unavailable, because its client has done nothing wrong, and must try
  /// another node. The removed node returns that status unchanged, whichever release it runs.
  void refuseRemovedNode(Identity identity, InetAddress from) {
    if (identity instanceof Identity.Node(String id) && removed.contains(id)) {
      throw unauthenticated(removed.refuse(id, "a request", HostAndPort.text(from)));
    }
    if (identity instanceof Identity.Named named
        && named.forwardedBy().isPresent()
        && removed.contains(named.forwardedBy().get())) {
      String reason =
          removed.refuse(named.forwardedBy().get(), "a forwarded call", HostAndPort.text(from));
      throw new Failure.Unavailable(reason + "; try another node", RETRY_AFTER).toException();
    }
  }

  /// The caller that the certificate of a connection names; empty without a valid one.
  public Optional<String> caller(SSLSession session) {
    try {
      Optional<X509Certificate> certificate = certificate(session);
      Optional<String> caller =
          certificate.flatMap(PeerNames::callerOf).filter(Authentication::isPrintable);
      caller.ifPresent(name -> callers.add(name, certificate.orElseThrow(), clock.timeOfDay()));
      return caller;
    } catch (StatusRuntimeException invalid) {
      return Optional.empty();
    }
  }

  /// The client's certificate. It is verified again whenever the trusted certificate authorities
  /// have changed, because a connection can outlive that trust.
  private Optional<X509Certificate> certificate(SSLSession session) {
    List<X509Certificate> chain = chain(session);
    if (chain.isEmpty() || tls.isEmpty()) {
      return Optional.empty();
    }
    Object trusted = tls.get().version();
    if (session.getValue(CHECKED) != trusted) {
      if (!tls.get().stillTrusts(chain)) {
        throw unauthenticated("The certificate of this connection is no longer trusted");
      }
      session.putValue(CHECKED, trusted);
    }
    if (chain.getFirst().getNotAfter().toInstant().isBefore(clock.timeOfDay())) {
      throw unauthenticated(
          "The certificate of this connection has expired, at "
              + chain.getFirst().getNotAfter().toInstant());
    }
    return Optional.of(chain.getFirst());
  }

  private static List<X509Certificate> chain(SSLSession session) {
    try {
      return Stream.of(session.getPeerCertificates())
          .filter(X509Certificate.class::isInstance)
          .map(X509Certificate.class::cast)
          .toList();
    } catch (SSLPeerUnverifiedException nothingShown) {
      return List.of();
    }
  }

  private Identity bearer(String authorization) {
    Optional<BearerToken> shown =
        Optional.of(authorization)
            .filter(text -> text.startsWith(CallMetadata.BEARER))
            .flatMap(text -> BearerToken.parse(text.substring(CallMetadata.BEARER.length())));
    Instant now = clock.now();
    return shown
        .flatMap(token ->
            access
                .get()
                .bearer(token.id(), Digest.of(token.secretDigest()), now)
                .map(principal ->
                    new Identity.Named(
                        principal.name(),
                        access.get().token(token.id()).flatMap(Token::expiresAt),
                        Optional.of(token.id()),
                        Optional.empty())))
        .orElseThrow(() -> unauthenticated("The token is unknown or has expired"));
  }

  /// Whether the certificate or token with which a stream was opened has neither expired nor, for a
  /// token, been removed.
  boolean isStillValid(Identity identity) {
    return switch (identity) {
      case Identity.Anonymous _, Identity.Node _ -> true;
      case Identity.Named(String _, Optional<Instant> until, Optional<String> token, var _) ->
          until
                  .filter(
                      end -> !(token.isPresent() ? clock.now() : clock.timeOfDay()).isBefore(end))
                  .isEmpty()
              && token.map(id -> access.get().token(id).isPresent()).orElse(true);
    };
  }

  private static String printable(String name) {
    if (!isPrintable(name)) {
      throw new Failure.InvalidInput(
              CallMetadata.CALLER.name(),
              "is not 1 to %d printable ASCII characters".formatted(Limits.CALLER_CHARACTERS))
          .toException();
    }
    return name;
  }

  private static boolean isPrintable(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) < ' ' || name.charAt(i) > '~') {
        return false;
      }
    }
    return !name.isEmpty() && name.length() <= Limits.CALLER_CHARACTERS;
  }

  static RuntimeException unauthenticated(String message) {
    return new Failure.Unauthenticated(message).toException();
  }
}
