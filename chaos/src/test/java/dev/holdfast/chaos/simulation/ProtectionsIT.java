package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.simulation.protections.Protections;
import dev.holdfast.chaos.simulation.protections.Situation;
import dev.holdfast.testing.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// With all protections switched on, fail-over, containment, truth and progress hold. [MutantsIT]
/// shows that such runs find bugs.
@ExtendWith(QuietAgents.class)
class ProtectionsIT {

  @Test
  void theSameSeedsGiveTheSameRuns() {
    assertThat(simulate(1, 5).counts()).isEqualTo(simulate(1, 5).counts());
  }

  /// These seeds have rare orders: files that differ only in a kept type, an ALIAS for one family,
  /// a guard beside a dead last resort, two withdrawals in one step, a text that comes and goes
  /// before a roll-back, a person's plan behind a return, an answer from two pools, and a planner
  /// whose peer had newer files for a moment.
  @ParameterizedTest
  @ValueSource(longs = {2146, 2924, 3785, 4357, 4460, 4541, 5457, 5527, 6211, 8721, 9523, 9993})
  void noPropertyIsBrokenInRareSituations(long seed) {
    simulate(seed, 1);
  }

  @Test
  @Tag("long")
  void noPropertyIsBrokenAndEverySituationOccurs() {
    Protections report = simulate(6, TestSize.choose(195, 1_995));

    assertThat(report.counts())
        .allSatisfy((situation, count) ->
            assertThat(count).as(situation.words()).isGreaterThan(report.seeds() / 20));
  }

  private static Protections simulate(long first, long seeds) {
    Protections report = Protections.run(SimulationOptions.of(first, seeds), _ -> {});
    System.out.println(report.text());
    assertThat(report.breach()).isEmpty();
    assertThat(report.counts()).containsEntry(Situation.ARRIVED, seeds);
    return report;
  }
}
