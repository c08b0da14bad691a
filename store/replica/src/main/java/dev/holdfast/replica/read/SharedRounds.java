package dev.holdfast.replica.read;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Rounds of requests that many callers share. A round's result is valid only for callers that came
/// before it began, so a caller that comes while one is under way joins the next.
///
/// @param <T> the result of a round
public final class SharedRounds<T> {

  private final Supplier<CompletableFuture<T>> round;
  private final Executor executor;
  private Optional<CompletableFuture<T>> next = Optional.empty();
  private boolean inFlight;

  /// @param round begins a round
  /// @param executor runs what follows a round
  public SharedRounds(Supplier<CompletableFuture<T>> round, Executor executor) {
    this.round = round;
    this.executor = executor;
  }

  /// The result of a round that begins now or later.
  public CompletableFuture<T> join() {
    CompletableFuture<T> joined;
    synchronized (this) {
      joined = next.orElseGet(CompletableFuture::new);
      next = Optional.of(joined);
      if (inFlight) {
        return joined;
      }
      inFlight = true;
    }
    begin();
    return joined;
  }

  /// A round that cannot even begin fails like any other: those after it get one of their own.
  private CompletableFuture<T> ask() {
    try {
      return round.get();
    } catch (RuntimeException failed) {
      return CompletableFuture.failedFuture(failed);
    }
  }

  private void begin() {
    CompletableFuture<T> joined;
    synchronized (this) {
      if (next.isEmpty()) {
        inFlight = false;
        return;
      }
      joined = next.get();
      next = Optional.empty();
    }
    ask()
        .whenCompleteAsync(
            (answer, failure) -> {
              if (failure == null) {
                joined.complete(answer);
              } else {
                joined.completeExceptionally(failure);
              }
              begin();
            },
            executor);
  }
}
