package dev.holdfast.replica.queue;

import dev.holdfast.replica.Committed;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.replica.OutcomeUnknownException;
import dev.holdfast.replica.apply.EntryOutcomes;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.port.Timeouts;
import dev.holdfast.replica.ratis.RaftFailures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/// A request that waits for a log entry. It knows how far it has come, so that a failure says
/// either that nothing happened or that the outcome is unknown.
public final class PendingRequest {

  private enum Stage {
    WAITING,
    TAKEN,
    GIVEN_UP
  }

  private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.WAITING);
  private final CompletableFuture<Committed> future = new CompletableFuture<>();
  private final EncodedRequest request;
  private final Priority lane;

  public PendingRequest(EncodedRequest request, Priority lane, Duration timeout) {
    this.request = request;
    this.lane = lane;
    Timeouts.unlessDone(future, timeout, () -> expired(timeout));
  }

  private void expired(Duration after) {
    if (stage.compareAndSet(Stage.WAITING, Stage.GIVEN_UP)) {
      notDone("the log accepted no entries for %d ms".formatted(after.toMillis()));
    } else {
      unknown("the cluster did not answer within %d ms".formatted(after.toMillis()));
    }
  }

  public CompletableFuture<Committed> future() {
    return future;
  }

  EncodedRequest request() {
    return request;
  }

  int size() {
    return request.size();
  }

  /// The queue that it waits in.
  Priority lane() {
    return lane;
  }

  /// Takes this for an entry, unless it has been given up.
  boolean take() {
    return stage.compareAndSet(Stage.WAITING, Stage.TAKEN);
  }

  /// The entry was applied; this request's reply is the one at `offset`.
  void done(EntryOutcomes replies, int offset) {
    future.complete(
        new Committed(replies.index(), offset, replies.replies().get(offset), replies.applying()));
  }

  /// The entry's way ended without a reply.
  void failed(boolean mayHaveBeenAppended, Throwable cause) {
    if (mayHaveBeenAppended) {
      unknown("this node lost the lead before the cluster had answered");
    } else {
      notDone(RaftFailures.sentence(cause));
    }
  }

  /// Nothing has happened, for this reason.
  public void notDone(String why) {
    fail(new NotLeaderException("nothing was done: " + why));
  }

  /// The entry may be in the log or not.
  private void unknown(String why) {
    fail(
        new OutcomeUnknownException(
            "the request may have been carried out or not: %s; repeat it with the same request id, or look"
                .formatted(why)));
  }

  void fail(RuntimeException exception) {
    future.completeExceptionally(exception);
  }
}
