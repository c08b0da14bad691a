package dev.holdfast.client;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Plural;
import java.time.Duration;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// An adaptive limit on the concurrent calls of one method at one node.
///
/// A call that the node refuses for overload costs a round trip and CPU time that other calls need,
/// so the client avoids sending such calls. There is no limit before the first refusal. That
/// refusal sets the limit a little below the current number of calls, and each further refusal
/// lowers it. While callers want more, the limit grows by one each time that as many calls as it
/// allows have succeeded.
///
/// Calls above the limit wait, and the call that began first gets the next permit.
final class ConcurrencyLimit {

  private static final double DECREASE = 0.9;

  private record Waiter(long beganNanos, CompletableFuture<Permit> permit) {}

  private final Queue<Waiter> waiters =
      new PriorityQueue<>((one, other) -> Long.signum(one.beganNanos() - other.beganNanos()));
  private int inFlight;
  private double limit = Double.POSITIVE_INFINITY;
  private Duration pause = Duration.ZERO;

  /// How many more successful calls may raise the limit. It is set whenever a caller finds the
  /// limit reached. The number of open calls cannot show that demand, because results arrive in
  /// groups.
  private long successesToGrow;

  private Optional<Failure.OverLimit> full = Optional.empty();
  private int reportedLimit;

  /// Calls are numbered. Those before `firstUnderLimit` were sent under an earlier limit, so their
  /// refusals do not lower the current one.
  private long nextNumber;

  private long firstUnderLimit;

  /// Counts one call as under way, until it is closed.
  final class Permit implements AutoCloseable {
    private final long number;
    private boolean served;

    private Permit(long number) {
      this.number = number;
    }

    void served() {
      served = true;
    }

    @Override
    public void close() {
      release(served);
    }
  }

  /// Returns a permit for one call, or empty if the limit is reached.
  synchronized Optional<Permit> take() {
    if (inFlight >= limit) {
      successesToGrow = (long) Math.ceil(limit);
      return Optional.empty();
    }
    inFlight++;
    return Optional.of(new Permit(nextNumber++));
  }

  /// Waits for a permit. Returns empty after `longest`, or if the thread is interrupted.
  ///
  /// @param beganNanos when the call began, so that it keeps its position after a failed attempt
  Optional<Permit> await(long beganNanos, Duration longest) {
    Waiter waiter = new Waiter(beganNanos, new CompletableFuture<>());
    synchronized (this) {
      waiters.add(waiter);
      admit();
    }
    try {
      return Optional.of(waiter.permit().get(longest.toNanos(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return leave(waiter);
    } catch (TimeoutException | ExecutionException late) {
      return leave(waiter);
    }
  }

  /// Returns the permit if it has arrived at the last moment.
  private synchronized Optional<Permit> leave(Waiter waiter) {
    return waiters.remove(waiter) ? Optional.empty() : Optional.of(waiter.permit().join());
  }

  private void admit() {
    while (!waiters.isEmpty()) {
      Optional<Permit> permit = take();
      if (permit.isEmpty()) {
        return;
      }
      waiters.remove().permit().complete(permit.get());
    }
  }

  private synchronized void release(boolean served) {
    inFlight--;
    if (served && successesToGrow > 0) {
      successesToGrow--;
      limit += 1 / limit;
    }
    admit();
  }

  /// The failure for a call above the limit. It is cached, because it is needed often and rarely
  /// changes.
  synchronized Failure.OverLimit full(String address) {
    int allowed = (int) Math.ceil(limit);
    if (full.isEmpty()
        || allowed != reportedLimit
        || !full.get().retryAfter().equals(Optional.of(pause))) {
      reportedLimit = allowed;
      full =
          Optional.of(
              new Failure.OverLimit(
                  "concurrent calls of this client at %s, which refused more".formatted(address),
                  Plural.format("%d {call|calls} at present", allowed),
                  "one more, which was not sent",
                  Optional.of(pause)));
    }
    return full.get();
  }

  /// Lowers the limit if the node refused the call for overload.
  synchronized void failed(Permit permit, Failure failure) {
    if (failure instanceof Failure.OverLimit over
        && over.retryAfter().isPresent()
        && permit.number >= firstUnderLimit) {
      pause = over.retryAfter().get();
      limit = Math.max(1, DECREASE * (limit == Double.POSITIVE_INFINITY ? inFlight : limit));
      firstUnderLimit = nextNumber;
    }
  }
}
