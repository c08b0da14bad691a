package dev.holdfast.server.call;

import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.Failure;
import dev.holdfast.replica.ReplicaStatus;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Forwards changes from a follower to the leader, with their metadata and deadline. A call is
/// forwarded only once, so that two nodes that disagree about the leader cannot send it back and
/// forth.
public final class Forwarding implements ServerInterceptor {

  /// The pause that callers are asked to make. A quick election takes only a few such pauses.
  private static final Duration RETRY_AFTER = Duration.ofMillis(50);

  private final Lanes lanes;
  private final Supplier<ReplicaStatus> replicaStatus;
  private final Peers peers;
  private final List<ClientInterceptor> onward;

  /// @param onward interceptors of the forwarded calls
  public Forwarding(
      Lanes lanes,
      Supplier<ReplicaStatus> replicaStatus,
      Peers peers,
      List<ClientInterceptor> onward) {
    this.lanes = lanes;
    this.replicaStatus = replicaStatus;
    this.peers = peers;
    this.onward = List.copyOf(onward);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!lanes.isChanging(call.getMethodDescriptor())) {
      return next.startCall(call, headers);
    }
    ReplicaStatus here = replicaStatus.get();
    if (here.leader().filter(here.node()::equals).isPresent()) {
      return next.startCall(call, headers);
    }
    String leader = here.leader().orElseThrow(() -> noLeader(here.node()).toException());
    return forward(call, headers, here.node(), leader);
  }

  private <Q, R> ServerCall.Listener<Q> forward(
      ServerCall<Q, R> call, Metadata headers, String node, String leader) {
    String earlier = headers.get(CallMetadata.FORWARDED_BY);
    if (earlier != null) {
      throw unavailable(
          "Node %s forwarded this call to node %s, which is not the leader; try again"
              .formatted(earlier, node));
    }
    Optional<Channel> channel = peers.channelTo(leader, lanes.of(call.getMethodDescriptor()));
    if (channel.isEmpty()) {
      throw unavailable(
          "Node %s has no gRPC address of the leader, %s; try again, or call the leader directly"
              .formatted(node, leader));
    }
    CallOptions options =
        CallDeadline.ofThisCall()
            .map(CallOptions.DEFAULT::withDeadline)
            .orElse(CallOptions.DEFAULT);
    ClientCall<Q, R> forwarded =
        ClientInterceptors.intercept(channel.get(), onward)
            .newCall(call.getMethodDescriptor(), options);
    Metadata forwardedHeaders = new Metadata();
    forwardedHeaders.merge(headers);
    // The leader trusts this node for the caller's name; the caller's secret stays here.
    forwardedHeaders.removeAll(CallMetadata.AUTHORIZATION);
    forwardedHeaders.put(CallMetadata.FORWARDED_BY, node);
    return new ForwardedCall<>(call, forwarded, leader, forwardedHeaders).start();
  }

  /// The failure of a call that needs a leader while this node knows none.
  public static Failure noLeader(String node) {
    return new Failure.Unavailable("Node %s has no leader; try again".formatted(node), RETRY_AFTER);
  }

  /// The failure of a call that needs the leader, at a node that does not lead or no longer does.
  public static Failure notLeader(String node) {
    return new Failure.Unavailable(
        "Node %s is not the leader; try again".formatted(node), RETRY_AFTER);
  }

  private static RuntimeException unavailable(String message) {
    return new Failure.Unavailable(message, RETRY_AFTER).toException();
  }
}
