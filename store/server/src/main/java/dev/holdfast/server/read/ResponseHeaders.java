package dev.holdfast.server.read;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.replica.Committed;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.v1.ResponseHeader;

/// Builds the header of each response, which names the node and the revision that it answers from.
public final class ResponseHeaders {

  private final Replica replica;

  public ResponseHeaders(Replica replica) {
    this.replica = replica;
  }

  public ResponseHeader of(Committed committed) {
    return here()
        .setRevision(committed.reply().revision())
        .setLogIndex(committed.index())
        .setLogOffset(committed.offset())
        .setRepeat(committed.reply().repeat())
        .build();
  }

  public ResponseHeader of(ReadState moment) {
    ResponseHeader.Builder header =
        here().setRevision(moment.state().revision()).setLogIndex(moment.index());
    moment.age().map(TimeMessages::message).ifPresent(header::setAge);
    return header.build();
  }

  private ResponseHeader.Builder here() {
    ReplicaStatus replicaStatus = replica.standing();
    return ResponseHeader.newBuilder()
        .setNodeId(replicaStatus.node())
        .setLeaderId(replicaStatus.leader().orElse(""));
  }
}
