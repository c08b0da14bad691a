package dev.holdfast.agents.directory;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// Lets a thread wait until the next poll is due. Any thread may call any method.
final class Wakeup {

  /// The least time between two polls that events cause. A program that writes a file causes
  /// thousands of events per second.
  private static final long GAP_NANOS = Duration.ofMillis(20).toNanos();

  private OptionalLong dueNanos = OptionalLong.empty();
  private long polledNanos = System.nanoTime() - GAP_NANOS;

  /// A look begins, and will see everything that was signalled so far.
  synchronized void reset() {
    dueNanos = OptionalLong.empty();
    polledNanos = System.nanoTime();
  }

  void signal() {
    signalAt(System.nanoTime());
  }

  synchronized void signalAt(long nanos) {
    long at = nanos - polledNanos < GAP_NANOS ? polledNanos + GAP_NANOS : nanos;
    if (dueNanos.isEmpty() || at - dueNanos.getAsLong() < 0) {
      dueNanos = OptionalLong.of(at);
      notifyAll();
    }
  }

  synchronized void await(Duration longest) throws InterruptedException {
    long start = System.nanoTime();
    long limit = TimeUnit.NANOSECONDS.convert(longest);
    for (long now = start; now - start < limit; now = System.nanoTime()) {
      long untilDue = dueNanos.isPresent() ? dueNanos.getAsLong() - now : Long.MAX_VALUE;
      if (untilDue <= 0) {
        dueNanos = OptionalLong.empty();
        return;
      }
      TimeUnit.NANOSECONDS.timedWait(this, Math.min(untilDue, limit - (now - start)));
    }
  }
}
