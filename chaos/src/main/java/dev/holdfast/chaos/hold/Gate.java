package dev.holdfast.chaos.hold;

import java.time.Duration;
import java.util.concurrent.TimeoutException;

/// A point where an enactor or a planner can be paused. Open at first.
public final class Gate {

  private boolean shut;
  private int waiting;

  public synchronized void shut() {
    shut = true;
  }

  public synchronized void open() {
    shut = false;
    notifyAll();
  }

  /// Returns at once while the gate is open, else when it is opened.
  public synchronized void pass() throws InterruptedException {
    waiting++;
    notifyAll();
    try {
      while (shut) {
        wait();
      }
    } finally {
      waiting--;
    }
  }

  public synchronized boolean holdsAnybody() {
    return waiting > 0;
  }

  /// Waits until an enactor is paused at the closed gate.
  ///
  /// @param who named in the message if none arrives
  public synchronized void awaitArrival(String who, Duration timeout)
      throws InterruptedException, TimeoutException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (waiting == 0) {
      long left = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
      if (left <= 0) {
        throw new TimeoutException(
            "%s did not reach the step to pause at within %d s"
                .formatted(who, timeout.toSeconds()));
      }
      wait(left);
    }
  }
}
