package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestSize;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: while bulk callers of a real cluster are refused for lack of room, every rollback, freeze
/// and override of an operator succeeds, at the leader and through a follower. The test counts
/// calls and measures no times.
@Tag("long")
class SaturatedClusterIT {

  private static final String ZONE = "busy.";
  private static final String ENDPOINT = "api.busy.";
  private static final int ROUNDS = TestSize.choose(2, 10);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static TestCluster nodes;

  @BeforeAll
  static void start() {
    nodes =
        TestCluster.startThree(file ->
            file.with("limits.calls", 12)
                .with("limits.streams", 8)
                .with("limits.request_octets", "4MiB"));
    Planner planner = new Planner(nodes.leader(), ZONE);
    planner.importZone(address(ENDPOINT, "192.0.2.1"));
    planner.enactAll(planner.seal(address(ENDPOINT, "192.0.2.2")));
  }

  @AfterAll
  static void stop() {
    nodes.close();
    // Frees their memory for later tests.
    nodes = null;
  }

  private static void assertOperatorCallsSucceed(RunningNode loaded, RunningNode operators) {
    try (BulkLoad load = BulkLoad.at(loaded, ZONE, "planner-1", "planner-2", "planner-3")) {
      await().atMost(TIMEOUT).until(() -> load.exhausted() > 100 && load.done() > 0);
      long exhaustedBefore = load.exhausted();
      for (int i = 0; i < ROUNDS; i++) {
        new OperatorActions(operators, ENDPOINT).round();
      }
      long exhaustedMeanwhile = load.exhausted() - exhaustedBefore;

      System.out.printf(
          "%d urgent calls got through while bulk callers were refused %d times for lack of"
              + " room%n",
          ROUNDS * OperatorActions.CALLS, exhaustedMeanwhile);
      assertThat(exhaustedMeanwhile).as("the load went on meanwhile").isPositive();
    }
  }

  @Test
  void operatorCallsSucceedAtASaturatedLeader() {
    assertOperatorCallsSucceed(nodes.leader(), nodes.leader());
  }

  @Test
  void operatorCallsSucceedAtASaturatedFollower() {
    RunningNode follower = nodes.follower();
    assertOperatorCallsSucceed(follower, follower);
  }
}
