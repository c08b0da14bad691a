package dev.holdfast.server.gateway;

import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Failure;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.Identity;
import dev.holdfast.server.call.Peers;
import dev.holdfast.server.http.ReceivedRequest;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Admits HTTP requests to the node's services, and keeps other web sites out.
///
/// A page of any site can make a browser send a request to a node. The browser adds its cookies and
/// its client certificate unasked, and a node without TLS even trusts an address. Two checks stop
/// such a request. It must have the header `Holdfast-Console`, which another site cannot set, and
/// its `Host` must be one of the [TrustedHosts].
///
/// Programs cannot always set that header, and reach a node under any name. So a valid token waives
/// both checks, because another site does not know it. The token must then be the only thing that
/// identifies the client. Otherwise, a site with a reader's token could act with the certificate of
/// an admin who visits it.
public final class Gateway {

  private static final String OWN_HEADER = "Holdfast-Console";

  private final TrustedHosts hosts;
  private final Authentication authentication;
  private final ApiBridge bridge;

  /// What the gateway uses of its node.
  ///
  /// @param host name or address of the HTTP port, as configured
  /// @param isProtected whether the node uses TLS
  /// @param interceptors of every call, from the outermost to the innermost
  public record Ground(
      String node,
      String host,
      boolean isProtected,
      Authentication authentication,
      Peers peers,
      List<BindableService> services,
      List<ServerInterceptor> interceptors) {}

  public Gateway(Ground ground) {
    this.hosts = new TrustedHosts(ground.host(), ground.isProtected());
    this.authentication = ground.authentication();
    this.bridge =
        new ApiBridge(
            ground.services(),
            ground.interceptors(),
            new OtherNodes(ground.node(), ground.peers(), authentication));
  }

  /// The client of a request to a public path. No cookie counts there.
  ///
  /// @param token the text of the bearer token that the request has in a header
  /// @throws StatusRuntimeException if the token is not valid, or if a request without a token
  ///   could come from another site
  public Client admit(ReceivedRequest request, Optional<String> token) {
    Authentication.Shown shown =
        token.map(text -> onlyToken(request, text)).orElseGet(() -> withoutToken(request));
    return switch (authentication.identify(shown)) {
      case Identity.Named named -> new Client(bridge, shown, named.name());
      case Identity.Node node -> new Client(bridge, shown, node.id());
      case Identity.Anonymous _ -> new Client(bridge, shown, CallMetadata.ANONYMOUS);
    };
  }

  /// The credentials of a request of which nothing but `token` counts.
  public static Authentication.Shown onlyToken(ReceivedRequest request, String token) {
    return new Authentication.Shown(
        Optional.empty(),
        request.from(),
        Optional.of(CallMetadata.BEARER + token.strip()),
        Optional.empty(),
        false);
  }

  private Authentication.Shown withoutToken(ReceivedRequest request) {
    if (request.header(OWN_HEADER).isEmpty()) {
      throw new Failure.Unauthenticated(
              "The request has no token; send one from 'holdfast access token create'. A request without"
                  + " a token, such as one with a client certificate, needs the header"
                  + " 'Holdfast-Console: 1'")
          .toException();
    }
    requireOwnPage(request);
    return new Authentication.Shown(
        request.session(),
        request.from(),
        Optional.empty(),
        request.header(CallMetadata.CALLER.name()),
        false);
  }

  /// Fails if another site could have sent `request`.
  public void requireOwnPage(ReceivedRequest request) {
    if (request.header(OWN_HEADER).isEmpty()) {
      throw new Failure.InvalidInput(
              "header " + OWN_HEADER, "is missing; send 'Holdfast-Console: 1'")
          .toException();
    }
    hosts.require(request.header("Host").orElse(""));
  }

  /// For requests that have passed [#requireOwnPage].
  public ApiBridge bridge() {
    return bridge;
  }

  /// The HTTP status for a failed call. A request that is too large gets 413, because clients
  /// repeat one that gets 429.
  public static int httpCode(StatusRuntimeException failed) {
    return Failure.of(failed) instanceof Failure.OverLimit limit && limit.retryAfter().isEmpty()
        ? 413
        : httpCode(failed.getStatus().getCode());
  }

  public static int httpCode(Status.Code code) {
    return switch (code) {
      case OK -> 200;
      case INVALID_ARGUMENT, OUT_OF_RANGE -> 400;
      case UNAUTHENTICATED -> 401;
      case PERMISSION_DENIED -> 403;
      case NOT_FOUND, UNIMPLEMENTED -> 404;
      case FAILED_PRECONDITION, ABORTED, ALREADY_EXISTS -> 409;
      case RESOURCE_EXHAUSTED -> 429;
      case UNAVAILABLE -> 503;
      case DEADLINE_EXCEEDED -> 504;
      case CANCELLED, UNKNOWN, INTERNAL, DATA_LOSS -> 500;
    };
  }

  /// Makes calls as the client of one request. Each call checks the credentials and roles anew, and
  /// throws a [StatusRuntimeException] if it fails.
  public static final class Client {

    private final ApiBridge bridge;
    private final Authentication.Shown shown;
    private final String name;

    private Client(ApiBridge bridge, Authentication.Shown shown, String name) {
      this.bridge = bridge;
      this.shown = shown;
      this.name = name;
    }

    /// The principal. Only a call tells whether it has any role.
    public String name() {
      return name;
    }

    Authentication.Shown shown() {
      return shown;
    }

    /// The first response of a call, within 20 seconds.
    public <Q, R> R ask(MethodDescriptor<Q, R> method, Q request) throws IOException {
      return bridge.ask(method, request, shown);
    }

    /// Passes each response of a stream to `sink`, however long that takes. The service waits for a
    /// slow sink, and the call is cancelled if the sink throws.
    public <Q, R> void stream(MethodDescriptor<Q, R> method, Q request, ApiBridge.Sink<R> sink)
        throws IOException {
      bridge.stream(method, request, shown, sink);
    }
  }
}
