package dev.holdfast.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Goal: a slow start goes on, and one that idles, retries or spins comes to an end.
class StallDetectorTest {

  private static final ProcessActivity IDLE = new ProcessActivity(1, Duration.ZERO, false);

  private final StallDetector detector = new StallDetector();

  /// The second, within an hour, at which a start of this process and of an idle one is given up.
  private OptionalInt givenUpAt(
      long percentOfAProcessor, IntPredicate isRunnable, IntFunction<String> state) {
    return IntStream.range(0, 3600)
        .filter(second -> {
          Duration work = Duration.ofMillis(10 * percentOfAProcessor * second);
          ProcessActivity process = new ProcessActivity(2, work, isRunnable.test(second));
          return detector.isStalled(
              Duration.ofSeconds(second), state.apply(second), List.of(IDLE, process));
        })
        .findFirst();
  }

  @Test
  void waitsForAProcessThatGetsHardlyAnyCpuTime() {
    assertThat(givenUpAt(1, _ -> true, _ -> "silent")).isEmpty();
  }

  @Test
  void givesUpOnAProcessThatOnlyRetries() {
    assertThat(givenUpAt(12, second -> second % 3 == 0, _ -> "answers")).hasValue(60);
  }

  @Test
  void givesUpOnAProcessThatHangsAtItsDisk() {
    assertThat(givenUpAt(0, _ -> true, _ -> "silent")).hasValue(60);
  }

  @Test
  void waitsForAWorkingProcessUntilItHasUsedFiveMinutes() {
    assertThat(givenUpAt(50, _ -> false, _ -> "silent")).hasValue(600);
  }

  @Test
  void aStateIsProgressOnlyTheFirstTime() {
    assertThat(givenUpAt(0, _ -> false, second -> "step " + second / 50 % 3)).hasValue(160);
  }

  @Test
  void aPauseOfTheWholeMachineIsNoStall() {
    assertThat(detector.isStalled(Duration.ZERO, "silent", List.of(IDLE))).isFalse();
    assertThat(detector.isStalled(Duration.ofHours(1), "silent", List.of(IDLE))).isFalse();
  }
}
