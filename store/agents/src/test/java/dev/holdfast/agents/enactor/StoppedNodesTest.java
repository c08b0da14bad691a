package dev.holdfast.agents.enactor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.GetPlanRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// An enactor goes on while nodes of its cluster are stopped.
class StoppedNodesTest {

  @AutoClose private static final TestCluster cluster = TestCluster.startThree();

  @AutoClose private final HoldfastClient client = cluster.client("test");
  private final LiveZone zone = LiveZone.create(client);

  @AfterEach
  void startStoppedNodes() {
    cluster.startStopped();
  }

  @Test
  void continuesAfterTheLeaderStops() {
    try (RunningEnactor enactor = RunningEnactor.start(cluster)) {
      long before = zone.seal(Map.of("api", List.of("192.0.2.1")));
      await().atMost(TestTimeouts.WAIT).until(() -> enactor.isDone(before));

      cluster.stop(cluster.leader());

      long after = zone.seal(Map.of("api", List.of("192.0.2.2")));
      await().atMost(TestTimeouts.WAIT).until(() -> zone.generation("api") == after);
      assertThat(enactor.isAlive()).isTrue();
    }
  }

  @Test
  void readsAPlanOfAKnownRevisionWithoutAQuorum() {
    long generation = zone.seal(Map.of("api", List.of("192.0.2.1")));
    StoredPlans plans = new StoredPlans(client);
    plans.readFrom(
        client
            .plans()
            .page(GetPlanRequest.newBuilder().setGeneration(generation).build())
            .getHeader()
            .getRevision());

    cluster.followers().forEach(cluster::stop);

    assertThat(plans.newestFirst()).contains(generation);
    assertThat(plans.waiting(generation, "").endpoints()).containsExactly(zone.endpoint("api"));
  }
}
