package dev.holdfast.server.call;

import dev.holdfast.contract.CallMetadata;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/// Identifies the caller of each call and stores it in the call's context.
public final class CallerInterceptor implements ServerInterceptor {

  private static final Context.Key<Identity> IDENTITY =
      Context.keyWithDefault("holdfast-caller", Identity.named(CallMetadata.ANONYMOUS));

  private final Authentication authentication;

  public CallerInterceptor(Authentication authentication) {
    this.authentication = authentication;
  }

  /// The caller of the current call.
  public static Identity identity() {
    return IDENTITY.get();
  }

  /// The name of the current call's caller.
  public static String name() {
    return switch (identity()) {
      case Identity.Named named -> named.name();
      case Identity.Node node -> node.id();
      case Identity.Anonymous _ -> CallMetadata.ANONYMOUS;
    };
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Attributes connection = call.getAttributes();
    Identity identity =
        authentication.identify(
            Authentication.Shown.of(
                Optional.ofNullable(connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION)),
                from(connection),
                headers));
    Metadata proved = withCallerName(headers, identity);
    // A carried call begins in the context of its stream and has the same caller.
    return identity.equals(identity())
        ? next.startCall(call, proved)
        : Contexts.interceptCall(
            Context.current().withValue(IDENTITY, identity), call, proved, next);
  }

  /// Puts the verified name into the headers, for later interceptors and for the leader if the call
  /// is forwarded.
  private static Metadata withCallerName(Metadata headers, Identity identity) {
    if (!(identity instanceof Identity.Named named)
        || named.name().equals(headers.get(CallMetadata.CALLER))) {
      return headers;
    }
    Metadata proved = new Metadata();
    proved.merge(headers);
    proved.removeAll(CallMetadata.CALLER);
    proved.put(CallMetadata.CALLER, named.name());
    return proved;
  }

  static InetAddress from(Attributes connection) {
    return connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress address
        ? address.getAddress()
        : InetAddress.getLoopbackAddress();
  }
}
