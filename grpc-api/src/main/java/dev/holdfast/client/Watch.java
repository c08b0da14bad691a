package dev.holdfast.client;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// A stream of changes that survives broken connections. If a connection breaks or is silent for
/// too long, the watch continues at another node after the last delivered revision: in order,
/// without gaps or duplicates.
///
/// The exception is the initial state requested by `current_first`: if the stream breaks before the
/// bookmark at its end, it is delivered again from the start.
///
/// Bookmarks, which are events without a change, are delivered as well. Only one thread may read a
/// watch; any thread may close it.
public sealed interface Watch<E> extends AutoCloseable permits ResumingWatch {

  /// The next event, or nothing if none came within `wait` or the watch is closed.
  ///
  /// @throws HistoryGoneException if no node that responds still has the changes after the watch's
  ///   position; the watch is then closed
  /// @throws HoldfastException after any other permanent failure; the watch is then closed
  Optional<E> next(Duration wait) throws InterruptedException;

  /// Hands all events to `consumer` until the watch is closed.
  default void forEach(Consumer<? super E> consumer) throws InterruptedException {
    while (!isClosed()) {
      next(Duration.ofSeconds(1)).ifPresent(consumer);
    }
  }

  /// The revision up to which everything has been delivered.
  long revision();

  boolean isClosed();

  @Override
  void close();
}
