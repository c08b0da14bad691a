package dev.holdfast.replica.ratis;

import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.TimeoutExecutor;
import org.apache.ratis.util.TimeoutTimer;

/// Runs the timeouts of Ratis by the monotonic clock.
///
/// The defect is that `TimeoutTimer` uses [Timer], which follows the wall clock. If that clock is
/// set back by an hour, the timer's thread sleeps for an hour. It does so even if the clock is
/// corrected meanwhile, and then it delays all later timeouts too. No append request or leadership
/// transfer times out, and a leader keeps every request that it has sent on its heap.
final class MonotonicTimer extends Timer {

  private static final MonotonicTimer INSTANCE = new MonotonicTimer();

  /// A timeout can wait for a lock, so there are as many threads as Ratis has timers.
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          TimeoutExecutor.MAXIMUM_POOL_SIZE,
          Thread.ofPlatform().daemon().name("raft-timeouts-", 0).factory());

  private MonotonicTimer() {
    super(true);
    // This ends the thread of the superclass.
    cancel();
  }

  /// Replaces the timers that all servers of the process share. This needs reflection, because
  /// Ratis has no setting for it.
  static void install() {
    for (Object timer : (List<?>) RatisInternals.field(TimeoutTimer.getInstance(), "timers")) {
      RatisInternals.set(MemoizedSupplier.class.getSuperclass(), timer, "value", INSTANCE);
    }
  }

  /// Ratis calls only this method. The other ones throw, because the superclass is cancelled.
  @Override
  public void schedule(TimerTask task, long delay) {
    var _ = threads.schedule(task, delay, TimeUnit.MILLISECONDS);
  }
}
