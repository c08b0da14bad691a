package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.simulation.plans.PlanSimulation;
import dev.holdfast.chaos.simulation.plans.Situation;
import dev.holdfast.testing.TestSize;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Atomic plans go live as a whole, and new names keep the addresses of their wildcards.
/// [MutantsIT] shows that such runs find bugs.
@ExtendWith(QuietAgents.class)
class PlanSimulationIT {

  @Test
  void theSameSeedsGiveTheSameRuns() {
    assertThat(simulate(3)).isEqualTo(simulate(3));
  }

  @Test
  @Tag("long")
  void noPropertyIsBrokenAndEverySituationOccurs() {
    assertThat(simulate(TestSize.choose(60, 10_000)))
        .allSatisfy((situation, count) -> assertThat(count).as(situation.words()).isPositive());
  }

  private static Map<Situation, Long> simulate(long seeds) {
    ScenarioReport<Situation> report = PlanSimulation.run(SimulationOptions.of(1, seeds), _ -> {});
    System.out.println(report.text());
    assertThat(report.breach()).isEmpty();
    return report.counts();
  }
}
