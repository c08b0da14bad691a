package dev.holdfast.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// Goal: a flood writes few lines, and each suppressed line is reported exactly once.
class LogLimitTest {

  private static final Duration PERIOD = Duration.ofSeconds(10);

  /// The clock overflows during the first period, as [System#nanoTime] may.
  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1);

  private final LogLimit limit = new LogLimit(2, PERIOD, nanos::get);
  private final List<String> lines = new ArrayList<>();

  private void log(String... texts) {
    for (String text : texts) {
      limit.log(leftOut -> lines.add(text + leftOut));
    }
  }

  @Test
  void theFirstLineOfTheNextPeriodReportsTheSuppressedLines() {
    log("a", "b", "c");
    nanos.addAndGet(PERIOD.toNanos() - 1);
    log("d");
    assertThat(limit.suppressed()).isEqualTo(2);

    nanos.incrementAndGet();
    log("e", "f", "g");

    assertThat(lines).containsExactly("a", "b", "e; 2 more lines were left out", "f");
  }

  @Test
  void aTimerTakesTheSuppressedLinesOnceAndOnlyAfterTheirPeriod() {
    log("a", "b", "c");
    assertThat(limit.takeSuppressedAfterPeriod()).isZero();

    nanos.addAndGet(PERIOD.toNanos());
    assertThat(limit.takeSuppressedAfterPeriod()).isEqualTo(1);
    log("d");

    assertThat(lines).containsExactly("a", "b", "d");
  }
}
