package dev.holdfast.server;

import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.contract.Failure;
import dev.holdfast.replica.Committed;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.GetZoneRequest;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RequestHeader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: if a leader fails during a forwarded change, the change is reported as failed only if the
/// leader was not reached.
@Tag("thorough")
class LostLeaderTest {

  private final List<NodeConfig> configs =
      TestNodeFile.cluster(2).stream().map(TestNodeFile::load).toList();
  private final MemoryReplica followingReplica = new MemoryReplica("n1", "n2");
  private final MemoryReplica leadingReplica = new MemoryReplica("n2", "n1");
  private final CountDownLatch arrived = new CountDownLatch(1);
  private RunningNode follower;
  private RunningNode leader;

  private final PutRecordSetsRequest put =
      PutRecordSetsRequest.newBuilder()
          .setHeader(RequestHeader.newBuilder().setRequestId("r-17"))
          .addRecordSets(set("api.example.", "A", "192.0.2.4"))
          .build();

  @BeforeEach
  void start() {
    followingReplica.follow("n2");
    follower = RunningNode.start(configs.getFirst(), config -> followingReplica);
    leader = RunningNode.start(configs.getLast(), config -> leadingReplica);
    await().atMost(Duration.ofMinutes(1)).until(() -> follower.get("/readyz").statusCode() == 200);
  }

  @AfterEach
  void close() {
    follower.close();
    leader.close();
  }

  private void holdChanges() {
    leadingReplica.fail(request -> {
      arrived.countDown();
      return Optional.of(new CompletableFuture<Committed>());
    });
  }

  private CompletableFuture<Failure> putInBackground() {
    return CompletableFuture.supplyAsync(
        () -> Failures.of(() -> follower.recordSets().putRecordSets(put)),
        call -> Thread.ofVirtual().start(call));
  }

  @Test
  void anUnreachableLeaderHasDoneNothing() {
    leader.shutDown();

    Failure.Unavailable unavailable =
        Failures.of(Failure.Unavailable.class, () -> follower.recordSets().putRecordSets(put));

    assertThat(unavailable.message()).contains("The leader, n2, cannot be reached");
    assertThat(unavailable.retryAfter()).isPositive();
  }

  @Test
  void aLeaderLostDuringAChangeLeavesTheOutcomeUnknown() {
    holdChanges();
    CompletableFuture<Failure> outcome = putInBackground();
    await().atMost(Duration.ofMinutes(1)).until(() -> arrived.getCount() == 0);

    leader.shutDown();

    assertThat(outcome.join())
        .isInstanceOfSatisfying(
            Failure.OutcomeUnknown.class,
            unknown -> assertThat(unknown.requestId()).isEqualTo("r-17"));
  }

  @Test
  void theDeadlineAlsoAppliesAtTheLeader() {
    holdChanges();

    // On a busy machine, the deadline can pass before the call has reached the leader.
    Failure failure =
        await()
            .pollDelay(Duration.ZERO)
            .atMost(TestTimeouts.WAIT)
            .until(
                () ->
                    Failures.of(() ->
                        follower
                            .recordSets()
                            .withDeadlineAfter(300, TimeUnit.MILLISECONDS)
                            .putRecordSets(put)),
                _ -> arrived.getCount() == 0);

    assertThat(failure)
        .isInstanceOfSatisfying(
            Failure.OutcomeUnknown.class, unknown -> assertThat(unknown.inTime()).isFalse());
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThat(leader.get("/metrics").body())
                .containsPattern(
                    "calls_seconds_count\\{code=\"(CANCELLED|DEADLINE_EXCEEDED)\",method=\"PutRecordSets\""));
  }

  @Test
  void reportsALeaderThatNoLongerLeads() {
    leadingReplica.follow("n1");

    assertThat(
            Failures.of(Failure.Unavailable.class, () -> follower.recordSets().putRecordSets(put))
                .message())
        .contains("n1 forwarded this call to node n2, which is not the leader");
  }

  @Test
  void reportsALeaderThatIsNoMember() {
    followingReplica.follow("n7");

    assertThat(
            Failures.of(Failure.Unavailable.class, () -> follower.recordSets().putRecordSets(put))
                .message())
        .contains("n1 has no gRPC address of the leader, n7");
  }

  @Test
  void aFollowerWithoutTheLeaderRefusesLinearizableReads() {
    leader.shutDown();

    assertThat(
            Failures.of(
                    Failure.Unavailable.class,
                    () ->
                        follower
                            .zones()
                            .getZone(GetZoneRequest.newBuilder().setName("example.").build()))
                .message())
        .contains("n1 cannot confirm");
  }
}
