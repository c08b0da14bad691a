package dev.holdfast.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Valid options are accepted; others are refused with a valid alternative.
class RunOptionsTest {

  private static RunOptions options(Duration time, String... faults) {
    return new RunOptions(
        7,
        time,
        List.of(faults),
        Path.of("run.html").toAbsolutePath(),
        true,
        false,
        false,
        Optional.empty());
  }

  @Test
  void argumentsParseToTheSameOptions() {
    RunOptions options = options(Duration.ofSeconds(90), "kill-leader", "cut-ring");

    assertThat(RunOptions.parse(options.arguments().toArray(String[]::new))).isEqualTo(options);
    RunOptions all = options(Duration.ofMinutes(5));
    assertThat(RunOptions.parse(all.arguments().toArray(String[]::new))).isEqualTo(all);
  }

  @Test
  void listsTheFaultsForAnUnknownOne() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> options(Duration.ofMinutes(1), "kill-leader", "earthquake"))
        .withMessageStartingWith(
            "There is no fault 'earthquake'. The faults are: kill-node, kill-leader");
  }

  @Test
  void refusesATimeTooShortForEveryFault() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> options(Duration.ofSeconds(20), "kill-leader", "cut-ring"))
        .withMessageContaining("--for is 20 s, which is too short")
        .withMessageContaining("21 s or more");
  }

  @Test
  void refusesATimeTooLongToRecord() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> options(Duration.ofDays(8)))
        .withMessageStartingWith("--for is 691200 s")
        .withMessageContaining("the maximum is 7 days");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> soak(Duration.ofHours(8), Duration.ofHours(2)))
        .withMessageStartingWith("--segment is 7200 s, but the maximum is 3600 s");
  }

  private static RunOptions soak(Duration time, Duration segment) {
    Path path = Path.of("run").toAbsolutePath();
    return new RunOptions(
        7,
        time,
        List.of("kill-leader", "cut-ring"),
        path,
        false,
        false,
        false,
        true,
        Optional.of(segment),
        Optional.of(path));
  }

  @Test
  void theArgumentsOfASoakRunParseToTheSameOptions() {
    RunOptions options = soak(Duration.ofMinutes(4), Duration.ofMinutes(1));

    assertThat(RunOptions.parse(options.arguments().toArray(String[]::new))).isEqualTo(options);
  }

  @Test
  void refusesTooFewAndTooShortSegments() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> soak(Duration.ofMinutes(3), Duration.ofMinutes(1)))
        .withMessageContainingAll("needs 4 segments", "240 s or more");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> soak(Duration.ofMinutes(3), Duration.ZERO))
        .withMessageStartingWith("--segment is 0 s, which is too short");
  }
}
