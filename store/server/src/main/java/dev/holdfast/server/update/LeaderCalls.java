package dev.holdfast.server.update;

import dev.holdfast.contract.CallMetadata;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.server.call.Forwarding;
import dev.holdfast.server.call.Lane;
import dev.holdfast.server.call.Peers;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Sends transactions to the leader, which may be this node, in the name of a caller that this node
/// has identified.
///
/// @param peers the channels to all members, including this node
public record LeaderCalls(Supplier<ReplicaStatus> replicaStatus, Peers peers) implements Leader {

  @Override
  public TransactResponse transact(TransactRequest request, String caller, Duration timeout) {
    ReplicaStatus here = replicaStatus.get();
    Metadata identity = new Metadata();
    identity.put(CallMetadata.CALLER, caller);
    identity.put(CallMetadata.FORWARDED_BY, here.node());
    return here.leader()
        .flatMap(leader -> peers.channelTo(leader, Lane.BULK))
        .map(channel ->
            RecordSetServiceGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(identity))
                .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .transact(request))
        .orElseThrow(() -> Forwarding.noLeader(here.node()).toException());
  }
}
