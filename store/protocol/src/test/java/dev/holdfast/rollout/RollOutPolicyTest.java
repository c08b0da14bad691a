package dev.holdfast.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The settings that a policy and its gate accept. No test contacts a gate.
class RollOutPolicyTest {
  private static final String URL = "http://localhost:65535/";

  @ParameterizedTest
  @CsvSource({",, false", "1,, true", ", -1, true", "2, 2, true"})
  void aQueryMayHaveEitherBound(String least, String most, boolean hasBounds) {
    assertThat(gate(Gate.Kind.PROMETHEUS, least, most).hasBounds()).isEqualTo(hasBounds);
  }

  @ParameterizedTest
  @CsvSource({
    "PROMETHEUS, 2, 1, above the upper",
    "PROMETHEUS, NaN,, finite",
    "HTTP, 1,, has bounds",
    "HTTP,, 1, has bounds",
    "HTTP,,, needs a query",
    "APPROVAL,,, has no URL"
  })
  void refusesSettingsThatDoNotFitTheGate(
      Gate.Kind kind, String least, String most, String problem) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> gate(kind, least, most))
        .withMessageContaining(problem);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ftp://localhost/",
        "//localhost/",
        "http://localhost:65536/",
        "http://localhost/#a",
        "http://ada@localhost/",
        "http://localhost/?a"
      })
  void refusesAnUnusableUrl(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Gate(Gate.Kind.PROMETHEUS, url, "up"))
        .withMessageContaining("URL");
  }

  @Test
  void limitsTheLengthsOfUrlAndQuery() {
    String longest = URL + "x".repeat(2000 - URL.length());

    assertThat(new Gate(Gate.Kind.PROMETHEUS, longest, longest).query()).hasSize(2000);
    assertThatIllegalArgumentException().isThrownBy(() -> Gate.http(longest + "x"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Gate(Gate.Kind.PROMETHEUS, URL, longest + "x"));
  }

  @Test
  void acceptsUpToTenGrowingStagesAndAWaitOfUpToAWeek() {
    Duration week = Duration.ofDays(7);

    assertThat(policy(week, 1, 2, 3, 4, 5, 6, 7, 8, 9, 100).isLast(9)).isTrue();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> policy(week, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 100));
    assertThatIllegalArgumentException().isThrownBy(() -> policy(week, 0, 100));
    assertThatIllegalArgumentException().isThrownBy(() -> policy(week, 50, 10, 100));
    assertThatIllegalArgumentException().isThrownBy(() -> policy(week.plusSeconds(1), 100));
    assertThatIllegalArgumentException().isThrownBy(() -> policy(Duration.ZERO, 100));
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 10", "2, 15", "3, 2147483647"})
  void aStageHasRoomForItsShareAndAtLeastOneName(int stage, int room) {
    assertThat(policy(Duration.ofSeconds(1), 1, 20, 50, 100).room(stage, 50)).isEqualTo(room);
  }

  private static RollOutPolicy policy(Duration wait, Integer... percents) {
    return new RollOutPolicy(List.of(percents), wait, Gate.APPROVAL);
  }

  private static Gate gate(Gate.Kind kind, String least, String most) {
    return new Gate(kind, URL, "up", Optional.ofNullable(least), Optional.ofNullable(most));
  }
}
