package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.conformance.machine.Scenarios;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The stories of undo end well in every order of their commands. [MutationIT] shows that each
/// search notices the loss of its rules.
class ScenarioTest {

  @ParameterizedTest
  @CsvSource({
    "undo-partial-returns.txt,   129",
    "undo-manual-repeats.txt,    91",
    "rollouts-dead-backends.txt, 24",
    "undo-after-cleanup.txt,     166",
    "undo-added-names.txt,       162"
  })
  void everyStepIsRightInEveryOrder(String script, int states) {
    assertThat(Scenarios.of(script).search())
        .isEqualTo(new Scenario.Result(states, Optional.empty()));
  }
}
