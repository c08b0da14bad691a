package dev.holdfast.agents.planner;

import dev.holdfast.agents.retry.Backoff;
import dev.holdfast.agents.retry.Interruption;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.contract.RepeatedWork;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a [Planner] at intervals and logs its results.
public final class PlannerLoop {

  private static final Logger log = LoggerFactory.getLogger(PlannerLoop.class);

  /// The least pause after the store reports a limit: each attempt opens a plan, and open plans
  /// stay until clean-up.
  private static final Duration FULL = Duration.ofMinutes(1);

  /// The pause while files are changing.
  private static final Duration SOON = Duration.ofMillis(200);

  private static final Duration LOOK_AT_REPORT = Duration.ofSeconds(2);

  private final Planner planner;
  private final Duration interval;
  private final PlannerLog plannerLog;
  private final Backoff backoff = new Backoff();

  /// @param interval between looks; files are read when two looks in a row see the same
  public PlannerLoop(Planner planner, Duration interval) {
    this.planner = planner;
    this.interval = interval;
    this.plannerLog = new PlannerLog();
  }

  /// Works until its thread is interrupted.
  public void run() throws InterruptedException {
    AtomicBoolean running = new AtomicBoolean(true);
    Thread reports = RepeatedWork.start("reporting backends", running::get, this::reportIfOverdue);
    try {
      new RepeatedWork("The planner", this::look).runUntilInterrupted();
    } finally {
      running.set(false);
      reports.interrupt();
    }
  }

  private void reportIfOverdue() throws InterruptedException {
    Thread.sleep(LOOK_AT_REPORT);
    planner.reportIfOverdue();
  }

  private static Duration atLeastAMinute(Duration asked) {
    return asked.compareTo(FULL) < 0 ? FULL : asked;
  }

  private void look() throws InterruptedException {
    try {
      // Large files take a while, and a backend that is down must not wait for them.
      planner.lookAtHealth().ifPresent(plannerLog::log);
      FolderCheck look = planner.look();
      plannerLog.log(look);
      backoff.reset();
      boolean isSoon =
          look instanceof FolderCheck.Settling || look instanceof FolderCheck.Incomplete;
      followHealth(isSoon && SOON.compareTo(interval) < 0 ? SOON : interval);
    } catch (HoldfastException trouble) {
      Interruption.check();
      Duration pause =
          backoff.next(trouble.retryAfter().map(PlannerLoop::atLeastAMinute)).plus(interval);
      log.warn(
          "The plan could not be proposed; next try in {} ms. {}",
          pause.toMillis(),
          trouble.getMessage());
      Thread.sleep(pause);
    }
  }

  /// Waits for the next look at the files. A backend that goes down meanwhile leaves the answers at
  /// once. Where many do one after the other, this takes at most half of the time, and the files
  /// are still read.
  private void followHealth(Duration pause) throws InterruptedException {
    long end = System.nanoTime() + pause.toNanos();
    while (System.nanoTime() < end
        && planner.awaitHealthChange(Duration.ofNanos(end - System.nanoTime()))) {
      long start = System.nanoTime();
      planner.lookAtHealth().ifPresent(plannerLog::log);
      Thread.sleep(Duration.ofNanos(System.nanoTime() - start));
    }
  }
}
