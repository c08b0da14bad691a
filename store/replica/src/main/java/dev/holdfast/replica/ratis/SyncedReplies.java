package dev.holdfast.replica.ratis;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;

/// Acknowledges a leader's entries only once they are synced.
///
/// The defect is in `SegmentedRaftLog.appendImpl`, which waits for the disk only for entries that
/// are new to the log. A leader that has lost its connection sends its last entries again, and
/// Ratis acknowledges them at once, even if they are still in the queue for the disk. The leader
/// could then commit an entry that a power cut removes from this node.
///
/// Ratis can also report a commit index that its disk has not reached. This class lowers it,
/// because [ResendingAppender] takes it as an acknowledgement.
///
/// @param <Q> the type of the leader's requests
/// @param <R> the type of the replies
final class SyncedReplies<Q, R> extends SimpleForwardingServerCall<Q, R> {

  private static final Executor LATER =
      CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS, Runnable::run);

  private final LongSupplier synced;
  private final Deque<R> waiting = new ArrayDeque<>();

  /// @param synced returns the last log index that is on the disk
  SyncedReplies(ServerCall<Q, R> call, LongSupplier synced) {
    super(call);
    this.synced = synced;
  }

  /// Replies to entries stay in order. Heartbeats pass, because the leader waits for them.
  @Override
  public synchronized void sendMessage(R original) {
    R reply = withSyncedCommitIndex(original);
    if (isHeartbeat(reply) || waiting.isEmpty() && isSynced(reply)) {
      super.sendMessage(reply);
    } else {
      waiting.add(reply);
      if (waiting.size() == 1) {
        LATER.execute(this::sendSynced);
      }
    }
  }

  @SuppressWarnings("unchecked")
  private R withSyncedCommitIndex(R reply) {
    long limit = synced.getAsLong();
    return reply instanceof AppendEntriesReplyProto answer && answer.getFollowerCommit() > limit
        ? (R) answer.toBuilder().setFollowerCommit(limit).build()
        : reply;
  }

  private synchronized void sendSynced() {
    if (isCancelled()) {
      waiting.clear();
    }
    while (!waiting.isEmpty() && isSynced(waiting.peek())) {
      super.sendMessage(waiting.poll());
    }
    if (!waiting.isEmpty()) {
      LATER.execute(this::sendSynced);
    }
  }

  private static boolean isHeartbeat(Object reply) {
    return reply instanceof AppendEntriesReplyProto answer && answer.getIsHearbeat();
  }

  private boolean isSynced(Object reply) {
    return !(reply instanceof AppendEntriesReplyProto answer)
        || answer.getResult() != AppendResult.SUCCESS
        || answer.getMatchIndex() <= synced.getAsLong();
  }

  /// Waiting replies may be dropped, because the leader sends entries again if it gets no reply.
  @Override
  public synchronized void close(Status status, Metadata trailers) {
    waiting.clear();
    super.close(status, trailers);
  }
}
