package dev.holdfast.replica.ratis;

import java.lang.reflect.Field;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;

/// Ratis' monitor of pauses of the JVM, which wakes up three times a second.
///
/// It makes a leader step down after a pause of 2 s. By then the other nodes have elected a new
/// leader, and their first answer has the same effect.
final class PauseMonitor {

  private PauseMonitor() {}

  /// Ratis has no setting for that.
  static void stop(RaftServer server) {
    try {
      Field monitor = server.getClass().getDeclaredField("pauseMonitor");
      monitor.setAccessible(true);
      ((JvmPauseMonitor) monitor.get(server)).stop();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("This version of Ratis monitors pauses in another way", e);
    }
  }
}
