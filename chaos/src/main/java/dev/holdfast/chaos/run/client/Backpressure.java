package dev.holdfast.chaos.run.client;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/// Slows clients down while the machine's CPUs are fully used. On such a machine a node needs a
/// minute to start, so the faults fall behind their schedule, and the checks of time limits measure
/// the machine instead of the cluster.
final class Backpressure {
  private static final Duration MEASURE_EVERY = Duration.ofSeconds(1);
  private static final double BUSY = 0.9;
  private static final double RELAXED = 0.7;
  private static final double STEP = 1.5;
  private static final double MAX_SLOWDOWN = 5;

  /// A step that has waited for a failed node must not lead to a long pause afterwards.
  private static final Duration MAX_STEP = Duration.ofMillis(500);

  private final OperatingSystemMXBean machine =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private long measuredNanos = System.nanoTime();
  private double slowdown = 1;

  /// The same step, followed by a pause in proportion to its time.
  ClientLoop.Step slowing(ClientLoop.Step step) {
    return () -> {
      long beganNanos = System.nanoTime();
      step.run();
      long nanos = Math.min(System.nanoTime() - beganNanos, MAX_STEP.toNanos());
      Thread.sleep(Duration.ofNanos((long) (nanos * (slowdown() - 1))));
    };
  }

  private synchronized double slowdown() {
    if (System.nanoTime() - measuredNanos >= MEASURE_EVERY.toNanos()) {
      measuredNanos = System.nanoTime();
      double used = machine.getCpuLoad();
      if (used > BUSY) {
        slowdown = Math.min(MAX_SLOWDOWN, slowdown * STEP);
      } else if (used < RELAXED) {
        slowdown = Math.max(1, slowdown / STEP);
      }
    }
    return slowdown;
  }
}
