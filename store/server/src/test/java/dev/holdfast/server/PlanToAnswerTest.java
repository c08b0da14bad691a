package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.record.Digest;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Goal: the whole path through three nodes works, from an opened plan to the DNS answers of each.
class PlanToAnswerTest {

  private static final TestCluster cluster = TestCluster.sharedThree();

  @Test
  void everyNodeAnswersFromAnEnactedPlan() {
    Planner planner = new Planner(cluster.follower(), "thread.");
    planner.importZone(address("api.thread.", "192.0.2.1"));
    long newer = planner.seal(address("api.thread.", "192.0.2.2", "192.0.2.3"));

    assertThat(planner.enactAll(newer).getEnactedCount()).isEqualTo(1);

    for (RunningNode node : cluster.all()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(node.dig().values("api.thread.", "A"))
                  .containsExactly("192.0.2.2", "192.0.2.3"));
    }
    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(stateHashes()).hasSize(1));
  }

  private static List<String> stateHashes() {
    return cluster.all().stream()
        .map(node ->
            node.cluster().status(StatusRequest.newBuilder().setWithStateHash(true).build()))
        .map((StatusResponse status) -> Digest.of(status.getStateHash().toByteArray()).toString())
        .distinct()
        .toList();
  }
}
