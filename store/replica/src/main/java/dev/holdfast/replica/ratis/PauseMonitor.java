package dev.holdfast.replica.ratis;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;

/// Stops Ratis' monitor of JVM pauses. The defect is that `RaftServerProxy` always starts the
/// monitor, which wakes an idle node three times a second.
///
/// The monitor makes a leader step down after a pause of 2 s. That is not needed: by then the other
/// nodes have elected a new leader, and their first reply has the same effect.
final class PauseMonitor {

  private PauseMonitor() {}

  /// This needs reflection, because Ratis has no setting for it.
  static void stop(RaftServer server) {
    ((JvmPauseMonitor) RatisInternals.field(server, "pauseMonitor")).stop();
  }
}
