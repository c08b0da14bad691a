package dev.holdfast.server.gateway;

import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Failure;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.Identity;
import dev.holdfast.server.call.Lane;
import dev.holdfast.server.call.Peers;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Reads at other nodes, so that one page can compare what all of them hold. A browser cannot ask
/// them itself: they are other sites to it.
final class OtherNodes {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final String self;
  private final Peers peers;
  private final Authentication authentication;

  OtherNodes(String self, Peers peers, Authentication authentication) {
    this.self = self;
    this.peers = peers;
    this.authentication = authentication;
  }

  /// The response of `node`, which judges the caller's roles itself.
  <Q, R> R read(String node, MethodDescriptor<Q, R> method, Q request, Authentication.Shown by) {
    if (!(authentication.identify(by) instanceof Identity.Named caller)) {
      throw new Failure.Unauthenticated("Sign in to read at other nodes").toException();
    }
    Channel channel =
        peers
            .channelTo(node, Lane.FAST)
            .orElseThrow(() ->
                new Failure.InvalidInput("node", "is not another member of the cluster")
                    .toException());
    Metadata headers = new Metadata();
    headers.put(CallMetadata.CALLER, caller.name());
    headers.put(CallMetadata.FORWARDED_BY, self);
    return ClientCalls.blockingUnaryCall(
        ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
        method,
        CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
        request);
  }
}
