package dev.holdfast.replica.apply;

import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.Replica;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes the applied state. One thread publishes; any thread may read, wait or listen. Readers
/// get an immutable value without a lock.
public final class AppliedStates {

  private static final Logger LOG = LoggerFactory.getLogger(AppliedStates.class);

  private record Waiter(long index, CompletableFuture<Applied> future) {}

  private final Executor completions;
  private final List<Consumer<Replica.Step>> listeners = new CopyOnWriteArrayList<>();
  private final PriorityQueue<Waiter> waiters =
      new PriorityQueue<>(Comparator.comparingLong(Waiter::index));
  private volatile Applied applied;
  private Optional<RuntimeException> closedBy = Optional.empty();

  /// @param completions runs what follows the wait for an index, so that it cannot hold up the log
  public AppliedStates(Applied initial, Executor completions) {
    this.applied = initial;
    this.completions = completions;
  }

  public Applied applied() {
    return applied;
  }

  /// Publishes the state after the log entry `index`, then calls the listeners, then wakes waiting
  /// threads.
  void publish(long index, State state, List<Replica.Step> steps) {
    Applied published = new Applied(index, state);
    applied = published;
    for (Replica.Step step : steps) {
      for (Consumer<Replica.Step> listener : listeners) {
        call(listener, step);
      }
    }
    release(published);
  }

  /// An exception of a listener is only logged. Otherwise a bug in a listener could stop one node
  /// from applying an entry that the others apply.
  private static void call(Consumer<Replica.Step> listener, Replica.Step step) {
    try {
      listener.accept(step);
    } catch (RuntimeException broken) {
      LOG.error("A listener threw at revision {} and missed it", step.after().revision(), broken);
    }
  }

  private void release(Applied published) {
    synchronized (waiters) {
      while (!waiters.isEmpty() && waiters.peek().index() <= published.index()) {
        waiters.poll().future().completeAsync(() -> published, completions);
      }
    }
  }

  public CompletableFuture<Applied> await(long index) {
    synchronized (waiters) {
      Applied now = applied;
      if (now.index() >= index) {
        return CompletableFuture.completedFuture(now);
      }
      if (closedBy.isPresent()) {
        return CompletableFuture.failedFuture(closedBy.get());
      }
      Waiter waiter = new Waiter(index, new CompletableFuture<>());
      waiters.add(waiter);
      return waiter.future();
    }
  }

  public AutoCloseable listen(Consumer<Replica.Step> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /// Fails all present and future waits for a later index, because no further entry will be
  /// applied.
  public void close(RuntimeException reason) {
    synchronized (waiters) {
      closedBy = Optional.of(reason);
      waiters.forEach(waiter -> waiter.future().completeExceptionally(reason));
      waiters.clear();
    }
  }
}
