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
  private final CompletableFuture<Committed> settled = new CompletableFuture<>();
  private final EncodedRequest request;
  private final Priority priority;
  private final Duration timeout;
  private volatile long wantedUntilNanos;

  /// @param timeout after which its future fails
  /// @param wantedFor how long its caller waits. A request that is still queued after that time is
  ///   dropped, so that an overloaded log does no work for callers that have given up
  public PendingRequest(
      EncodedRequest request, Priority priority, Duration timeout, Duration wantedFor) {
    this.request = request;
    this.priority = priority;
    this.timeout = timeout;
    this.wantedUntilNanos = System.nanoTime() + wantedFor.toNanos();
    Timeouts.unlessDone(future, timeout, this::expired);
  }

  private void expired() {
    if (stage.compareAndSet(Stage.WAITING, Stage.GIVEN_UP)) {
      notDone("the log accepted no entries for %d ms".formatted(timeout.toMillis()));
    } else {
      future.completeExceptionally(late());
    }
  }

  private OutcomeUnknownException late() {
    return unknown("the cluster did not answer within %d ms".formatted(timeout.toMillis()));
  }

  /// The outcome for a repeat of this request, which thus needs no log entry of its own.
  CompletableFuture<Committed> repeated(Duration wantedFor) {
    long until = System.nanoTime() + wantedFor.toNanos();
    if (until - wantedUntilNanos > 0) {
      wantedUntilNanos = until;
    }
    CompletableFuture<Committed> repeat = new CompletableFuture<>();
    Timeouts.unlessDone(repeat, timeout, () -> repeat.completeExceptionally(late()));
    settled.whenComplete((first, failure) -> {
      if (failure == null) {
        repeat.complete(Committed.repeatOf(first.reply()));
      } else {
        repeat.completeExceptionally(failure);
      }
    });
    return repeat;
  }

  /// Runs `action` when this request has left the queue and no entry with it is in flight. That can
  /// be long after its timeout.
  void whenSettled(Runnable action) {
    settled.whenComplete((_, _) -> action.run());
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

  /// Marks this request as part of an entry. Returns false if nobody waits for it any more.
  boolean take() {
    if (System.nanoTime() - wantedUntilNanos > 0
        && stage.compareAndSet(Stage.WAITING, Stage.GIVEN_UP)) {
      notDone("the caller's deadline passed while the request waited for the log");
    }
    return stage.compareAndSet(Stage.WAITING, Stage.TAKEN);
  }

  /// Completes this request with the reply at `offset` of the applied entry.
  void done(EntryOutcomes outcomes, int offset) {
    Committed committed =
        new Committed(
            outcomes.index(), offset, outcomes.replies().get(offset), outcomes.applying());
    settled.complete(committed);
    future.complete(committed);
  }

  /// Fails this request, because its entry has failed without a reply.
  void failed(boolean mayHaveBeenAppended, Throwable cause) {
    if (mayHaveBeenAppended) {
      fail(unknown("this node lost leadership before the cluster had answered"));
    } else {
      notDone(RaftFailures.sentence(cause));
    }
  }

  /// Fails this request with the assurance that it has changed nothing.
  public void notDone(String why) {
    fail(new NotLeaderException("nothing was done: " + why));
  }

  /// The failure without that assurance, because the request's entry may be in the log.
  private static OutcomeUnknownException unknown(String why) {
    return new OutcomeUnknownException(
        "the request may have been carried out or not: %s; retry it with the same request id, or look up its outcome"
            .formatted(why));
  }

  void fail(RuntimeException exception) {
    settled.completeExceptionally(exception);
    future.completeExceptionally(exception);
  }
}
