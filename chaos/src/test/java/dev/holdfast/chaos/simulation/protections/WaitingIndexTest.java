package dev.holdfast.chaos.simulation.protections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.DriftScan;
import dev.holdfast.server.drift.PlanObstacles;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.testing.TestSize;
import dev.holdfast.v1.PlanProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: in histories with pools, health states and drains, an index of waiting names that has
/// followed each command equals a new one.
@Tag("long")
class WaitingIndexTest {

  private static final int SEEDS = Integer.getInteger("seeds", TestSize.choose(12, 40));

  private int waitsForBackends;

  @Test
  void anIndexThatHasFollowedEachCommandEqualsANewOne() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      String replay = "seed " + seed;
      WaitingNames index = new WaitingNames(2);
      Run run = new Run(seed, false);
      run.store()
          .listen((_, _, step) -> {
            State state = step.state();
            WaitingNames fresh = new WaitingNames();
            assertThat(drift(index, state)).as(replay).isEqualTo(drift(fresh, state));
            for (Plan.Sealed plan : state.plans().sealedNewestFirst()) {
              assertThat(progress(index, state, plan))
                  .as(replay)
                  .isEqualTo(progress(fresh, state, plan));
            }
          });
      run.play();
    }
    assertThat(waitsForBackends).isPositive();
  }

  private static List<DriftScan.Entry> drift(WaitingNames index, State state) {
    List<DriftScan.Entry> entries = new ArrayList<>();
    new DriftScan(index, NameConditions.NONE, state, state.clock(), Optional.empty())
        .entries(Optional.empty())
        .forEachRemaining(entries::add);
    return entries;
  }

  private PlanProgress progress(WaitingNames index, State state, Plan.Sealed plan) {
    PlanObstacles.Finding found =
        new PlanObstacles(index, state, state.clock(), plan)
            .find(Command.Mode.INDEPENDENT, DomainName.ROOT);
    waitsForBackends += found.waitingForBackends().size();
    return found.progress();
  }
}
