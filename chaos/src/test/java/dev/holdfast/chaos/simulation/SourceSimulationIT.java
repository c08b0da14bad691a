package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.simulation.sources.RareDeliveriesTest;
import dev.holdfast.chaos.simulation.sources.Situation;
import dev.holdfast.chaos.simulation.sources.SourceSimulation;
import dev.holdfast.testing.TestSize;
import java.util.EnumSet;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A late planner brings no old files back, and no retirement leaves a name without an address.
/// [MutantsIT] shows that such runs find bugs.
@ExtendWith(QuietAgents.class)
class SourceSimulationIT {

  @Test
  void theSameSeedsGiveTheSameRuns() {
    assertThat(simulate(10).counts()).isEqualTo(simulate(10).counts());
  }

  @Test
  @Tag("long")
  void noPropertyIsBrokenAndEverySituationOccurs() {
    Map<Situation, Long> counts = simulate(TestSize.choose(1_000, 10_000)).counts();

    assertThat(EnumSet.complementOf(EnumSet.copyOf(RareDeliveriesTest.EXEMPTIONS)))
        .allSatisfy(it -> assertThat(counts.get(it)).as("%s: %s", it, it.words()).isPositive());
  }

  private static ScenarioReport<Situation> simulate(long seeds) {
    ScenarioReport<Situation> report =
        SourceSimulation.run(SimulationOptions.of(1, seeds), _ -> {});
    System.out.println(report.text());
    assertThat(report.breach()).isEmpty();
    assertThat(report.counts()).containsEntry(Situation.ARRIVED, seeds);
    return report;
  }
}
