package dev.holdfast.server.memory;

import java.time.Duration;

/// Decides from the work of the process whether a node rests, and whether its heap is worth
/// shrinking. Heartbeats, scrapes and some DNS queries stay far below the limits of a load.
final class ReleaseSchedule {

  /// A load has ended after this time without it.
  private static final Duration REST = Duration.ofSeconds(5);

  /// A load allocates more than this in a second, or takes more than this share of a CPU.
  private static final long BUSY_BYTES_PER_SECOND = 8L << 20;

  private static final double BUSY_CPU_SHARE = 0.25;

  /// A heap is shrunk again only if it has grown by this share, and by this size.
  private static final double GROWTH = 0.25;

  private static final long GROWTH_BYTES = 32L << 20;

  /// After shrinking, this multiple of its CPU time passes before the next attempt. So even with
  /// frequent short loads on a large store, shrinking takes at most 2 % of a CPU.
  private static final int PAUSE_FACTOR = 50;

  /// The counters of the process at one moment.
  ///
  /// @param heapBytes the size of the heap, with its free part
  record Usage(long nanos, long cpuNanos, long allocatedBytes, long heapBytes) {

    /// A time of less than a second counts as a second, so that one scrape is no load.
    boolean allocatedMuchSince(Usage earlier) {
      double seconds = Math.max(1, (nanos - earlier.nanos) / 1e9);
      return allocatedBytes - earlier.allocatedBytes > BUSY_BYTES_PER_SECOND * seconds;
    }

    private boolean computedMuchSince(Usage earlier) {
      return cpuNanos - earlier.cpuNanos > BUSY_CPU_SHARE * (nanos - earlier.nanos);
    }
  }

  private Usage last;
  private long busyNanos;
  private long notBeforeNanos;
  private long shrunkBytes;

  /// The start of the node counts as a load.
  ReleaseSchedule(Usage start) {
    last = start;
    busyNanos = start.nanos();
    notBeforeNanos = start.nanos();
  }

  void add(Usage now) {
    if (now.allocatedMuchSince(last) || now.computedMuchSince(last)) {
      busyNanos = now.nanos();
    }
    last = now;
  }

  boolean isResting() {
    return last.nanos() - busyNanos >= REST.toNanos();
  }

  boolean isShrinkingDue() {
    return isResting()
        && last.nanos() - notBeforeNanos >= 0
        && last.heapBytes() - shrunkBytes > Math.max(GROWTH_BYTES, GROWTH * shrunkBytes);
  }

  /// The heap has been shrunk since the last [#add]. That work is no load.
  void shrunk(Usage now) {
    shrunkBytes = now.heapBytes();
    pause(now);
  }

  /// A load has interrupted the shrinking that began after the last [#add].
  void interrupted(Usage now) {
    busyNanos = now.nanos();
    pause(now);
  }

  private void pause(Usage now) {
    notBeforeNanos = now.nanos() + PAUSE_FACTOR * (now.cpuNanos() - last.cpuNanos());
    last = now;
  }
}
