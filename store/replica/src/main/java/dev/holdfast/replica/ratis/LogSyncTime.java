package dev.holdfast.replica.ratis;

import java.time.Duration;
import org.apache.ratis.metrics.impl.DefaultTimekeeperImpl;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;

/// Reads how long the disk takes to sync the log, as Ratis measures it.
///
/// Ratis' interface `Timekeeper` can record times but not return them, so this class casts to the
/// implementation. If Ratis changes its classes, the result is zero.
public final class LogSyncTime {

  private LogSyncTime() {}

  /// The 99th percentile of the last minutes.
  public static Duration percentile99(RaftServer.Division division) {
    return division.getRaftLog() instanceof SegmentedRaftLog log
            && log.getRaftLogMetrics().getSyncTimer() instanceof DefaultTimekeeperImpl times
        ? Duration.ofNanos((long) times.getTimer().getSnapshot().get99thPercentile())
        : Duration.ZERO;
  }
}
