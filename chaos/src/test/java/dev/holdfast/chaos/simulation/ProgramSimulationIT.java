package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.simulation.programs.ProgramSimulation;
import dev.holdfast.chaos.simulation.programs.Situation;
import dev.holdfast.testing.TestSize;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The routine of programs passes under the recommended settings, and a faulty script is contained.
/// [MutantsIT] shows that such runs find bugs.
class ProgramSimulationIT {

  @Test
  void theSameSeedsGiveTheSameRuns() {
    assertThat(simulate(3)).isEqualTo(simulate(3));
  }

  @Test
  @Tag("long")
  void noPropertyIsBrokenAndEverySituationOccurs() {
    assertThat(simulate(TestSize.choose(200, 10_000)))
        .allSatisfy((situation, count) -> assertThat(count).as(situation.words()).isPositive());
  }

  private static Map<Situation, Long> simulate(long seeds) {
    ScenarioReport<Situation> report =
        ProgramSimulation.run(SimulationOptions.of(1, seeds), _ -> {});
    System.out.println(report.text());
    assertThat(report.breach()).isEmpty();
    return report.counts();
  }
}
