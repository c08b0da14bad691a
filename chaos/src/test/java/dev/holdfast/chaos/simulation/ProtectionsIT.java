package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.simulation.protections.Protections;
import dev.holdfast.chaos.simulation.protections.RareExemptionsTest;
import dev.holdfast.chaos.simulation.protections.Situation;
import dev.holdfast.testing.TestSize;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// With all protections switched on, failover, containment, undo, retirement, truth, secrecy,
/// advice, atomicity, audit and progress hold, no client loses its last address, and no generation
/// goes back. [MutantsIT] shows that such runs find bugs.
@ExtendWith(QuietAgents.class)
class ProtectionsIT {

  /// The exemptions that only a few of these runs use. Rarer ones have scripts.
  private static final Set<Situation> RARE =
      Set.of(
          Situation.SILENT_VOTER,
          Situation.REST_IN_OTHER_PLAN,
          Situation.SUBTREE_BEYOND_STAGE,
          Situation.WILDCARD_HIDDEN,
          Situation.RETURN_IN_ATOMIC_PLAN,
          Situation.WEIGHT_KEPT,
          Situation.DEAD_EDIT_OF_OPERATOR,
          Situation.EMPTIED_BY_CLOSING,
          Situation.ALIAS_FROZEN,
          Situation.STATIC_GIVEN_BACK,
          Situation.ABORT_KEEPS_OVERRIDDEN);

  @Test
  void theSameSeedsGiveTheSameRuns() {
    assertThat(simulate(1, 5).counts()).isEqualTo(simulate(1, 5).counts());
  }

  @Test
  @Tag("long")
  void noPropertyIsBrokenAndEverySituationOccurs() {
    ScenarioReport<Situation> report = simulate(6, TestSize.choose(295, 2_995));

    Map<Situation, Long> counts = new EnumMap<>(report.counts());
    // Beyond those seeds, only the runs that concentrate on undo are played.
    for (long run = TestSize.choose(31, 301); run <= TestSize.choose(150, 1_500); run++) {
      ScenarioReport<Situation> ofUndo =
          Protections.run(SimulationOptions.of(run * Protections.UNDO_EVERY, 1), _ -> {});
      assertThat(ofUndo.breach()).as(ofUndo::text).isEmpty();
      ofUndo.counts().forEach((situation, count) -> counts.merge(situation, count, Long::sum));
    }

    counts.keySet().removeAll(RareExemptionsTest.EXEMPTIONS);
    assertThat(counts)
        .allSatisfy((situation, count) ->
            assertThat(count)
                .as("%s: %s", situation, situation.words())
                .isGreaterThan(RARE.contains(situation) ? 0 : report.seeds() / 20));
  }

  private static ScenarioReport<Situation> simulate(long first, long seeds) {
    ScenarioReport<Situation> report = Protections.run(SimulationOptions.of(first, seeds), _ -> {});
    System.out.println(report.text());
    assertThat(report.breach()).isEmpty();
    assertThat(report.counts()).containsEntry(Situation.ARRIVED, seeds);
    return report;
  }
}
