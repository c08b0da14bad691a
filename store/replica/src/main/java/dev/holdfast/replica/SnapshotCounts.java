package dev.holdfast.replica;

import java.time.Duration;

/// Statistics of the snapshots that a node has taken since it started.
///
/// @param taken how many it took
/// @param failed how many it could not write
/// @param lastIndex the last log entry in the newest snapshot, whether taken here or fetched, or 0
///   if there is none
/// @param lastTook how long it took to write the last snapshot, or zero if there is none
public record SnapshotCounts(long taken, long failed, long lastIndex, Duration lastTook) {

  public static final SnapshotCounts NONE = new SnapshotCounts(0, 0, 0, Duration.ZERO);

  public SnapshotCounts withTaken(long index, Duration took) {
    return new SnapshotCounts(taken + 1, failed, index, took);
  }

  public SnapshotCounts withFailed() {
    return new SnapshotCounts(taken, failed + 1, lastIndex, lastTook);
  }

  public SnapshotCounts withNewest(long index) {
    return new SnapshotCounts(taken, failed, index, lastTook);
  }
}
