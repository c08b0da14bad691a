package dev.holdfast.agents.health;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXReason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/// Says why a TLS handshake has failed, and what to do. Java's own messages name its classes, and
/// are cut off in a report before they reach the cause.
final class TlsFailure {

  private static final String UNKNOWN_AUTHORITY =
      "the certificate is self-signed, from an unknown CA, or lacks its intermediate certificate;"
          + " give the planner the CA with --check-ca, or set tls_skip_verify";

  /// Java parses a certificate before it asks whether to trust it.
  private static final String UNREADABLE =
      "Java cannot read the certificate, even with tls_skip_verify; reissue it with a subject such"
          + " as CN=backend, or check by TCP: ";

  private TlsFailure() {}

  /// Empty if `failure` has nothing to do with TLS.
  static Optional<String> reason(Throwable failure, String host) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    for (Throwable cause : causes) {
      if (cause instanceof CertPathBuilderException) {
        return Optional.of(UNKNOWN_AUTHORITY);
      }
      if (cause instanceof CertPathValidatorException invalid) {
        return Optional.of(ofChain(invalid));
      }
    }
    Throwable root = causes.getLast();
    if (causes.stream().anyMatch(CertificateParsingException.class::isInstance)) {
      return Optional.of(UNREADABLE + root.getMessage());
    }
    if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
      return Optional.of(
          "the certificate is not valid for %s: %s".formatted(host, root.getMessage()));
    }
    return causes.stream().anyMatch(SSLException.class::isInstance)
        ? Optional.of("the TLS handshake failed: " + root.getMessage())
        : Optional.empty();
  }

  private static String ofChain(CertPathValidatorException invalid) {
    return switch (invalid.getReason()) {
      case BasicReason.EXPIRED -> "the certificate has expired; renew it";
      case BasicReason.NOT_YET_VALID ->
          "the certificate is not valid yet; compare the planner's clock with its dates";
      case PKIXReason.NO_TRUST_ANCHOR -> UNKNOWN_AUTHORITY;
      case BasicReason.INVALID_SIGNATURE ->
          "the certificate is not signed with the key of the trusted CA of that name; give the"
              + " planner the current CA with --check-ca";
      default -> "the certificate is invalid: " + invalid.getMessage();
    };
  }
}
