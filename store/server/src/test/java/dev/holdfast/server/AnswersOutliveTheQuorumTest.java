package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.contract.Failure;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.ReadOptions;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: promise 7. A node without quorum keeps answering DNS from its last state, refuses changes,
/// and agrees with the others again after they return.
@Tag("thorough")
class AnswersOutliveTheQuorumTest {

  private final TestCluster nodes = TestCluster.startThree();

  @AfterEach
  void close() {
    nodes.close();
  }

  private static final PutRecordSetsRequest PUT =
      PutRecordSetsRequest.newBuilder().addRecordSets(set("api.alone.", "A", "192.0.2.9")).build();

  @Test
  void aNodeWithoutQuorumAnswersDnsAndRefusesChanges() {
    new Planner(nodes.leader(), "alone.").importZone(address("api.alone.", "192.0.2.1"));
    RunningNode left = nodes.follower();
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(left.dig().values("api.alone.", "A")).containsExactly("192.0.2.1"));

    nodes.all().stream().filter(node -> node != left).forEach(nodes::stop);
    await().atMost(Duration.ofMinutes(1)).until(() -> left.get("/readyz").statusCode() == 503);

    assertThat(left.dig().values("api.alone.", "A")).containsExactly("192.0.2.1");
    assertThat(left.dig().ask("none.alone.", "A").rcode()).isEqualTo("NXDOMAIN");
    GetRecordSetsResponse local =
        left.recordSets().getRecordSets(get(Consistency.CONSISTENCY_LOCAL));
    assertThat(local.getEndpoints(0).getRecordSets(0).getValuesList()).containsExactly("192.0.2.1");
    assertThat(local.getHeader().getAge().getSeconds() + local.getHeader().getAge().getNanos())
        .isPositive();
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThat(Failures.of(() -> left.recordSets().putRecordSets(PUT)))
                .isInstanceOf(Failure.Unavailable.class));
    assertThat(
            Failures.of(() ->
                left.recordSets()
                    .withDeadlineAfter(TestTimeouts.WAIT)
                    .getRecordSets(get(Consistency.CONSISTENCY_LINEARIZABLE))))
        .isInstanceOf(Failure.Unavailable.class);

    nodes.startStopped();

    left.recordSets().putRecordSets(PUT);
    for (RunningNode node : nodes.all()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(node.dig().values("api.alone.", "A")).containsExactly("192.0.2.9"));
    }
  }

  private static GetRecordSetsRequest get(Consistency consistency) {
    return GetRecordSetsRequest.newBuilder()
        .addNames("api.alone.")
        .setRead(ReadOptions.newBuilder().setConsistency(consistency))
        .build();
  }

  @Test
  void aNewLeaderContinuesFromTheAcknowledgedState() {
    Planner planner = new Planner(nodes.leader(), "alone.");
    planner.importZone(address("api.alone.", "192.0.2.1"));
    long sealed = planner.seal(address("api.alone.", "192.0.2.2"));
    RunningNode old = nodes.leader();
    nodes.stop(old);

    RunningNode next = nodes.leader();
    Planner enactor = new Planner(next, "alone.");
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .untilAsserted(() ->
            assertThat(enactor.enactAll(sealed))
                .satisfies(response ->
                    assertThat(response.getEnactedCount() + response.getAlreadyLiveCount())
                        .isEqualTo(1)));
    nodes.startStopped();

    for (RunningNode node : nodes.all()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(node.dig().values("api.alone.", "A")).containsExactly("192.0.2.2"));
    }
  }
}
