package dev.holdfast.spec.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.Checks;
import dev.holdfast.spec.SharedTlc;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  void tellsTheOutageInSentencesAndShowsWhatDnsAnswers() throws Exception {
    Story story = find("Incident_empty").story();

    assertThat(story.steps())
        .extracting(Step::sentence)
        .startsWith("The planner proposes plan 1", "A starts a pass with plan 1")
        .containsSequence("B installs plan 3 at api", "A installs plan 1 at api")
        .endsWith("B deletes plan 1");
    assertThat(story.answers()).extracting(AnswerLane::name).containsExactly("api", "login");
    assertThat(story.answers().getFirst().answers())
        .isEqualTo(
            Map.of(
                0, "no address", 6, "records of plan 3", 7, "records of plan 1", 10, "no address"));
  }

  /// A misspelt template or a broken `DnsAnswers` would only make the picture poorer.
  @ParameterizedTest
  @CsvSource({
    "HoldfastWithout_bug_retry,      An enactor writes plan 1 at www",
    "PlanEnactCleanUp_bug_one_step,  A writes plan 1 at e1",
    "Wanted_bug_writes_select,       An enactor enacts plan 1 at a",
    "Head_bug_only_newer_plans,      An enactor enacts the plan of commit 2 at a",
    "Undo_bug_unreached_is_rejected, An operator rolls plan 1 back",
    "Verdicts_bug_last_report,       Planner 2 reports to the store"
  })
  void theMainModelsHaveSentencesAndAnswers(String name, String sentence) throws Exception {
    Story story = find(name).story();

    assertThat(story.steps()).extracting(Step::sentence).contains(sentence).doesNotContain("");
    assertThat(story.answers()).isNotEmpty();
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
