package dev.holdfast.spec.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepTest {

  private static final TraceState BEFORE =
      state("endpoints", "(e1 :> [live |-> 1, history |-> <<>>])", "owed", "{}");

  @Test
  void showsAChangeWithItsPlace() {
    Step step =
        step(BEFORE, state("endpoints", "(e1 :> [live |-> 2, history |-> <<1>>])", "owed", "{e1}"));
    assertThat(step.changeLines())
        .containsExactly(
            "endpoints.e1.live 1 → 2", "endpoints.e1.history nothing → <1>", "owed {} → {e1}");
  }

  @Test
  void showsAddedAndRemovedValuesWhole() {
    TraceState empty = state("endpoints", "<<>>", "owed", "{}");
    Step gone = step(BEFORE, empty);
    assertThat(gone.changeLines()).containsExactly("endpoints.e1 (live 1, history <>) → nothing");
    Step come = step(empty, BEFORE);
    assertThat(come.changeLines()).containsExactly("endpoints.e1 nothing → (live 1, history <>)");
  }

  @Test
  void showsNothingIfNothingChanged() {
    assertThat(step(BEFORE, BEFORE).changeLines()).isEmpty();
  }

  private static Step step(TraceState before, TraceState after) {
    List<Change> changes = new RunningState(before.places()).replace(after.places());
    return new Step("planner", after.action(), Map.of(), "", Step.Status.JUDGED, changes);
  }

  private static TraceState state(String... namesAndValues) {
    Map<String, Value> variables = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      variables.put(namesAndValues[i], ValueParser.parse(namesAndValues[i + 1]));
    }
    return new TraceState("Action", variables);
  }
}
