package dev.holdfast.spec.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.Checks;
import dev.holdfast.spec.SharedTlc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Counterexamples that TLC really found, as text.
@Tag("thorough")
class CounterexampleIT {

  @Test
  void showsTheIncidentFromTheFirstPlanToTheWedge() throws Exception {
    assertThat(find("Incident").story().steps())
        .extracting(Step::action)
        .startsWith("Propose")
        .endsWith("Reject");
  }

  @Test
  void showsTheChangesOfEachStepAndTheBrokenProperty() throws Exception {
    assertThat(find("PlanEnactCleanUp_bug_one_step").text())
        .startsWith("PlanEnactCleanUp_bug_one_step: If comparing and writing are two steps")
        .contains("  1. OpenPlan. A planner opens a plan and gets the next generation.\n")
        .contains(". ReadPlans(n = A, g = 1). ")
        .contains("       lastGeneration 0 → 1\n")
        .contains(
            "Broken: ForwardOnly. Promise 1 is that a name never goes back to an older"
                + " generation, even after the name or its zone was deleted.\nThe property breaks at the name e1. ForwardOnly is defined in ");
  }

  @Test
  void showsWhereAnEndlessCounterexampleRepeats() throws Exception {
    assertThat(find("Incident_wedge_recovery").ending())
        .containsPattern("The steps from \\d+ on repeat for ever. Broken: Recovers.");
  }

  @Test
  void reportsAnIntendedStateAsReached() throws Exception {
    assertThat(find("PlanEnactCleanUp_reach_late").ending())
        .isEqualTo("Reached: An enactor is about to write an older plan over a newer one.");
  }

  @Test
  void aModelThatHoldsHasNoCounterexample() throws Exception {
    var check = Checks.matching("Incident_compare").getFirst();
    assertThat(CounterexampleFinder.find(check, SharedTlc.POOL, states -> {}))
        .isEqualTo(
            new CounterexampleText.Missing(
                "Incident_compare has no counterexample, because all its properties hold."));
  }

  private static CounterexampleText.Found find(String name) throws InterruptedException {
    CounterexampleText story =
        CounterexampleFinder.find(
            Checks.counterexample(name).orElseThrow(), SharedTlc.POOL, states -> {});
    assertThat(story).isInstanceOf(CounterexampleText.Found.class);
    return (CounterexampleText.Found) story;
  }
}
