package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a planner asks the store little while nothing changes, and still notices each change.
@Tag("thorough")
class IdlePlannerTest {

  private static final int NAMES = 400;
  private static final Duration TURN = Duration.ofSeconds(2);

  /// In a shared cluster, other tests would raise the revision.
  @AutoClose private static final TestCluster cluster = TestCluster.start();

  @AutoClose private final HoldfastClient client = cluster.client("operator");
  private final LiveZone zone = LiveZone.create(client);
  @AutoClose private SteppedPlanner planner;
  private long plan;

  @BeforeEach
  void letAPlanWait(@TempDir Path directory) throws Exception {
    planner = new SteppedPlanner("one", zone, directory, cluster);
    planner.losesChanges = true;
    planner.write(
        IntStream.range(0, NAMES)
            .mapToObj("n%d: {type: A, value: 192.0.2.1}\n"::formatted)
            .collect(Collectors.joining()));
    plan = planner.run().getFirst().generation();
    planner.inspected = 0;
    planner.sourceCalls = 0;
  }

  @Test
  void readsTheHeadsOnlyWhenTheStoreHasChanged() throws Exception {
    for (int step = 0; step < 20; step++) {
      planner.run();
    }
    assertThat(planner.sourceCalls).isLessThan(5);

    client.plans().abandon(plan, "by mistake");
    assertThat(planner.run())
        .singleElement()
        .satisfies(again -> assertThat(again.labels()).hasSize(NAMES));
  }

  @Test
  void comparesOnlyASampleOfTheWaitingNamesUntilTheirPlanMoves() throws Exception {
    planner.runAfter(TURN);
    planner.runAfter(TURN);
    assertThat(planner.inspected).isEqualTo(2 * DriftingNames.SAMPLE);

    zone.enact(plan);
    planner.inspected = 0;
    for (int turn = 0; turn < 4; turn++) {
      planner.runAfter(TURN);
    }
    assertThat(planner.inspected).isEqualTo(NAMES);
  }
}
