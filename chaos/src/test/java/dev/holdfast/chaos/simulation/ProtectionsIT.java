package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.simulation.protections.Protections;
import dev.holdfast.chaos.simulation.protections.Situation;
import dev.holdfast.testing.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// With all protections switched on, fail-over, containment, retirement, truth and progress hold,
/// no name becomes empty, and no generation goes back. [MutantsIT] shows that such runs find bugs.
@ExtendWith(QuietAgents.class)
class ProtectionsIT {

  @Test
  void theSameSeedsGiveTheSameRuns() {
    assertThat(simulate(1, 5).counts()).isEqualTo(simulate(1, 5).counts());
  }

  @Test
  @Tag("long")
  void noPropertyIsBrokenAndEverySituationOccurs() {
    ScenarioReport<Situation> report = simulate(6, TestSize.choose(295, 2_995));

    assertThat(report.counts())
        .allSatisfy((situation, count) ->
            assertThat(count).as(situation.words()).isGreaterThan(report.seeds() / 20));
  }

  private static ScenarioReport<Situation> simulate(long first, long seeds) {
    ScenarioReport<Situation> report = Protections.run(SimulationOptions.of(first, seeds), _ -> {});
    System.out.println(report.text());
    assertThat(report.breach()).isEmpty();
    assertThat(report.counts()).containsEntry(Situation.ARRIVED, seeds);
    return report;
  }
}
