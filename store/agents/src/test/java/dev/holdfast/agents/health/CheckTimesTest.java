package dev.holdfast.agents.health;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckTimesTest {

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  @Test
  void spreadsBackendsOverTheIntervalInEqualGroups() {
    Map<Long, Long> groups =
        IntStream.range(0, 300)
            .mapToObj(index -> CheckTimes.spread(0, INTERVAL, index, 300))
            .collect(groupingBy(CheckTimes::originNanos, counting()));

    assertThat(groups.values()).hasSize(20).containsOnly(15L);
    assertThat(groups.keySet()).allMatch(origin -> origin >= 0 && origin < INTERVAL.toNanos());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a check on time, 2100, 2150, 1950",
    "a check that began late, 2700, 2750, 1350",
    "a check that began more than half an interval late, 3500, 3550, 2550",
    "a check that took longer than the interval, 2100, 4500, 0"
  })
  void keepsItsPlaceInTheIntervalAfter(String what, long began, long ended, long pause) {
    CheckTimes times = new CheckTimes(nanos(100), INTERVAL);

    assertThat(times.untilNext(nanos(began), nanos(ended))).as(what).hasMillis(pause);
  }

  private static long nanos(long millis) {
    return Duration.ofMillis(millis).toNanos();
  }
}
