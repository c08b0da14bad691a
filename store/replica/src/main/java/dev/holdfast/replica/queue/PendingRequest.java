package dev.holdfast.replica.queue;

import dev.holdfast.protocol.traits.Priority;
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

/// A request that waits for a log entry. It records whether it has been taken into an entry, so
/// that a failure can report either that nothing happened or that the outcome is unknown.
public final class PendingRequest {

  private enum Stage {
    WAITING,
    TAKEN,
    GIVEN_UP
  }

  private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.WAITING);
  private final CompletableFuture<Committed> future = new CompletableFuture<>();
  private final EncodedRequest request;
  private final Priority priority;

  public PendingRequest(EncodedRequest request, Priority priority, Duration timeout) {
    this.request = request;
    this.priority = priority;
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

  Priority priority() {
    return priority;
  }

  /// Marks this request as part of an entry. Returns false if it has timed out already.
  boolean take() {
    return stage.compareAndSet(Stage.WAITING, Stage.TAKEN);
  }

  /// Completes this request with the reply at `offset` of the applied entry.
  void done(EntryOutcomes outcomes, int offset) {
    future.complete(
        new Committed(
            outcomes.index(), offset, outcomes.replies().get(offset), outcomes.applying()));
  }

  /// Fails this request, because its entry has failed without a reply.
  void failed(boolean mayHaveBeenAppended, Throwable cause) {
    if (mayHaveBeenAppended) {
      unknown("this node lost leadership before the cluster had answered");
    } else {
      notDone(RaftFailures.sentence(cause));
    }
  }

  /// Fails this request with the assurance that it has changed nothing.
  public void notDone(String why) {
    fail(new NotLeaderException("nothing was done: " + why));
  }

  /// Fails this request without that assurance, because its entry may be in the log.
  private void unknown(String why) {
    fail(
        new OutcomeUnknownException(
            "the request may have been carried out or not: %s; retry it with the same request id, or look up its outcome"
                .formatted(why)));
  }

  void fail(RuntimeException exception) {
    future.completeExceptionally(exception);
  }
}
