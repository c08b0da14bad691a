package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "/free | {\"free\": 12} | 12",
        "/free | {\"free\": 12.6} | 13",
        "/pools/1/free | {\"pools\": [{}, {\"free\": 7}]} | 7",
        "/a~1b | {\"a/b\": 3} | 3",
      })
  void findsNumberByPointer(String pointer, String json, int weight) {
    assertThat(CapacityAnswer.weight(json, pointer)).isEqualTo(weight);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{} | there is no number at /free",
        "{\"free\": \"12\"} | there is no number at /free",
        "{\"free\": {\"free\": 1}} | there is no number at /free",
        "[1] | there is no number at /free",
        "{\"free\": 0} | 0.0 at /free is not in 1..65535",
        "{\"free\": -5} | -5.0 at /free is not in 1..65535",
        "{\"free\": 1e300} | 1.0E300 at /free is not in 1..65535",
        "{\"free\": | the answer is not JSON",
      })
  void refusesUnusableAnswerWithReason(String json, String reason) {
    assertThatThrownBy(() -> CapacityAnswer.weight(json, "/free"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(reason);
  }

  @Test
  void refusesDeeplyNestedAnswer() {
    assertThatThrownBy(() -> CapacityAnswer.weight("[".repeat(60_000), "/free"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void ignoresSmallChanges() {
    BackendWeight weight = new BackendWeight();
    assertThat(weight.weight()).isEmpty();
    for (int reported : new int[] {100, 109, 91}) {
      weight.add(reported);
      assertThat(weight.weight()).hasValue(100);
    }
    weight.add(110);
    assertThat(weight.weight()).hasValue(110);
  }

  @Test
  void takesTenfoldChangeAfterThreeAnswersInRow() {
    BackendWeight weight = new BackendWeight();
    weight.add(100);
    assertThatThrownBy(() -> weight.add(1001)).hasMessageContaining("1001 after 100");
    weight.add(100);
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> weight.add(9)).hasMessageContaining("9 after 100");
    }
    assertThat(weight.weight()).hasValue(100);
    weight.add(9);
    assertThat(weight.weight()).hasValue(9);
  }
}
