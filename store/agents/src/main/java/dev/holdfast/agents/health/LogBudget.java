package dev.holdfast.agents.health;

import java.time.Duration;
import org.slf4j.Logger;

/// Bounds the log lines of one kind, so that a start or a mass failure does not flood the log.
final class LogBudget {

  static final int LINES = 100;
  private static final Duration PERIOD = Duration.ofSeconds(10);

  private final Logger log;
  private final String what;
  private long endNanos = System.nanoTime();
  private int lines;

  /// @param what completes the phrase "Further backends that ..."
  LogBudget(Logger log, String what) {
    this.log = log;
    this.what = what;
  }

  /// Counts a line and returns whether to log it.
  synchronized boolean allows() {
    summarise();
    if (lines == 0) {
      endNanos = System.nanoTime() + PERIOD.toNanos();
    }
    return ++lines <= LINES;
  }

  /// Logs how many lines were left out, once their period is over.
  synchronized void summarise() {
    if (System.nanoTime() - endNanos >= 0) {
      if (lines > LINES) {
        log.warn(
            "Further backends that {}: {}; 'holdfast health' shows them all", what, lines - LINES);
      }
      lines = 0;
    }
  }
}
