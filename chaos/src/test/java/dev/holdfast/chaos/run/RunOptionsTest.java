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
        .isThrownBy(() -> options(Duration.ofHours(8)))
        .withMessageStartingWith("--for is 28800 s")
        .withMessageContaining("the maximum is 3600 s");
  }
}
