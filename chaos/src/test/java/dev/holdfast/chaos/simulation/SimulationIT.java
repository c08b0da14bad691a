package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.testing.TestSize;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs of the whole system break no promise, and include enough faults to prove something.
/// [MutantsIT] shows that such runs find bugs.
@ExtendWith(QuietAgents.class)
class SimulationIT {

  private static final long EVENTS_EACH = 10_000;

  /// Goals that take long to simulate or need a rare order of events, and so occur in few runs.
  private static final Set<CoverageGoal> RARE =
      Set.of(
          CoverageGoal.MEMORY_SHORT,
          CoverageGoal.STAGE_PASSED,
          CoverageGoal.ROLL_OUT_ABORTED,
          CoverageGoal.CHANGED_IN_FREEZE);

  @Test
  void noPromiseIsBrokenInTheFirst20Seeds() throws InterruptedException {
    simulate(1, 20);
  }

  /// In this run, a name with a dead backend leaves the files while a claimed plan waits for it.
  @Test
  void aPlanThatCancelsAClaimedOneStatesTheWholePool() throws InterruptedException {
    simulate(1188, 1);
  }

  /// In these runs, a plan uses the room that a rollback has made under `velocity` or the budget.
  @ParameterizedTest
  @ValueSource(longs = {744, 1254})
  void theJudgesAllowForRollBacks(long seed) throws InterruptedException {
    simulate(seed, 1);
  }

  /// In these runs, a name is rightly listed as changed manually. A rollback has kept a value from
  /// the name, or an abort has brought back a pool that looks like the files' plain addresses.
  @ParameterizedTest
  @ValueSource(longs = {1108, 1293, 1564})
  void theJudgeKnowsTheDriftThatAnUndoLeaves(long seed) throws InterruptedException {
    simulate(seed, 1);
  }

  /// In this run, the files come to state what a put has replaced before the name's first plan.
  @Test
  void aPutBeforeTheFirstPlanStays() throws InterruptedException {
    simulate(1410, 1);
  }

  /// In this run, a lost open plan fills its planner's limit, and no enactor cleans it up.
  @Test
  void aPlannerGoesOnAfterItsLostPlanHasBecomeIdle() throws InterruptedException {
    simulate(1049, 1);
  }

  /// The first seed and the number of seeds of each batch.
  static List<Arguments> batches() {
    return TestSize.choose(
        List.of(arguments(21, 200)), List.of(arguments(221, 1015), arguments(1236, 1015)));
  }

  @ParameterizedTest
  @MethodSource("batches")
  @Tag("long")
  void noPromiseIsBrokenInFurtherSeeds(long first, long seeds) throws InterruptedException {
    assertEverythingHappened(simulate(first, seeds));
  }

  private static SimulationReport simulate(long first, long seeds) throws InterruptedException {
    SimulationReport report = Simulation.run(SimulationOptions.of(first, seeds), _ -> {});
    System.out.println(report.text());

    assertThat(report.failure().map(Failure::text)).isEmpty();
    assertThat(report.seeds()).isEqualTo(seeds);
    assertThat(report.events()).isGreaterThan(seeds * EVENTS_EACH);
    assertThat(report.tally().of(CoverageGoal.CONVERGED)).isEqualTo(seeds);
    return report;
  }

  private static void assertEverythingHappened(SimulationReport report) {
    assertThat(report.tally().all())
        .allSatisfy((what, count) ->
            assertThat(count)
                .as(what.words())
                .isGreaterThan(RARE.contains(what) ? 0 : report.seeds() / 10));
  }
}
