package dev.holdfast.chaos.comparison;

import dev.holdfast.cli.load.Target;
import java.time.Duration;
import java.util.List;

/// One of the compared stores, with a cluster of its own.
interface ComparedStore extends AutoCloseable {

  String name();

  /// Connects a new client to the leader.
  Target connect() throws InterruptedException;

  /// Makes the record sets live as one change, in the store's own way. Returns the time that this
  /// took on a client that was already connected.
  Duration publish(int recordSets, long version) throws InterruptedException;

  /// Deletes what publishing left behind. Not part of the measured time, since publishing does not
  /// wait for it.
  void cleanUp();

  /// Kills the leader and measures the time until a write is acknowledged again. All members run
  /// when this returns.
  Duration failOver() throws InterruptedException;

  List<Long> pids();

  @Override
  void close();
}
