package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs of the whole system break no promise, and include enough faults to prove something. All
/// bugs of [MutantsIT] show within the first hundred.
@ExtendWith(QuietAgents.class)
class SimulationIT {

  private static final long EVENTS_EACH = 10_000;

  /// Goals that take long to simulate, and so occur in few runs.
  private static final Set<CoverageGoal> RARE = Set.of(CoverageGoal.MEMORY_SHORT);

  @Test
  void noPromiseIsBrokenInTheFirst250Seeds() throws InterruptedException {
    simulate(1, 250);
  }

  /// Beside other tests on a slow machine, it can exceed the usual limit of 20 minutes.
  @Test
  @Tag("long")
  @Tag("part-5")
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void noPromiseIsBrokenInTheNext2000Seeds() throws InterruptedException {
    simulate(251, 2000);
  }

  private static void simulate(long first, long seeds) throws InterruptedException {
    SimulationReport report = Simulation.run(SimulationOptions.of(first, seeds), _ -> {});
    System.out.println(report.text());

    assertThat(report.failure().map(Failure::text)).isEmpty();
    assertThat(report.seeds()).isEqualTo(seeds);
    assertThat(report.events()).isGreaterThan(seeds * EVENTS_EACH);
    assertThat(report.tally().all())
        .allSatisfy((what, count) ->
            assertThat(count).as(what.words()).isGreaterThan(RARE.contains(what) ? 0 : seeds / 10));
    assertThat(report.tally().of(CoverageGoal.CONVERGED)).isEqualTo(seeds);
  }
}
