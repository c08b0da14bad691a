package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.measure.WrongResultException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Counts the watches that have received the newest change.
final class WatchProgress {

  private static final long TIMEOUT_SECONDS = 60;

  private final int expected;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private long revision;
  private int count;
  private long lastNanos;

  WatchProgress(int expected) {
    this.expected = expected;
  }

  int expected() {
    return expected;
  }

  /// A watch received revision `heard`.
  void heard(long heard) {
    long now = System.nanoTime();
    lock.lock();
    try {
      if (heard > revision) {
        revision = heard;
        count = 0;
      }
      if (heard == revision) {
        count++;
        lastNanos = now;
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Waits until `watches` watches have received revision `wanted`, and returns when the last one
  /// did.
  ///
  /// @throws WrongResultException if they do not in time
  long await(long wanted, int watches) throws InterruptedException {
    long nanos = TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    lock.lock();
    try {
      while (revision < wanted || count < watches) {
        if (nanos <= 0) {
          throw new WrongResultException(
              "revision %d reached only %d of %d watches".formatted(wanted, count, watches));
        }
        nanos = changed.awaitNanos(nanos);
      }
      return lastNanos;
    } finally {
      lock.unlock();
    }
  }
}
