package dev.holdfast.replica.ratis;

import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;

/// Lowers the commit index in a leader's message to the entries that the follower may commit.
///
/// The defect is that `ServerImplUtils.effectiveCommitIndex` takes a message without a previous
/// entry as proof that entry 0 matches the leader's. A leader sends such heartbeats while entries
/// are in flight. A follower whose entry 0 is from a lost leader would commit that entry, and then
/// refuse the right one for ever.
///
/// The commit index is also kept below a queued truncation, for the reason that [LogSync] gives.
///
/// @param <Q> the type of the leader's requests
final class CommitLimit<Q> extends SimpleForwardingServerCallListener<Q> {

  private final LongSupplier unreplaced;

  /// @param unreplaced returns the last index before any queued truncation
  CommitLimit(ServerCall.Listener<Q> ratis, LongSupplier unreplaced) {
    super(ratis);
    this.unreplaced = unreplaced;
  }

  @Override
  @SuppressWarnings("unchecked")
  public void onMessage(Q message) {
    super.onMessage(
        message instanceof AppendEntriesRequestProto sent
            ? (Q) atMost(toMatchingEntries(sent), unreplaced.getAsLong())
            : message);
  }

  /// The message, with a commit index no higher than the last entry that it names.
  static AppendEntriesRequestProto toMatchingEntries(AppendEntriesRequestProto message) {
    if (message.getEntriesCount() > 0) {
      return atMost(message, message.getEntriesList().getLast().getIndex());
    }
    return atMost(message, message.hasPreviousLog() ? message.getPreviousLog().getIndex() : -1);
  }

  private static AppendEntriesRequestProto atMost(AppendEntriesRequestProto message, long index) {
    return message.getLeaderCommit() <= index
        ? message
        : message.toBuilder().setLeaderCommit(index).build();
  }
}
