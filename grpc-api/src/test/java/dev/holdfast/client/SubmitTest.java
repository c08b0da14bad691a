package dev.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RecordSet;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: a sealed plan has exactly the endpoints of the planner, even if streams broke.
@Tag("thorough")
class SubmitTest {

  private final FakeCluster cluster = FakeCluster.ledBy(1);
  private final HoldfastClient client = cluster.client();
  private final Nodes nodes =
      new Nodes(cluster.addresses(), ClientOptions.DEFAULT.withCaller("tester"), List.of());
  private final FakePlans plans = cluster.plans;

  @AfterEach
  void stop() {
    client.close();
    plans.gate.complete(null);
    nodes.close();
    cluster.close();
  }

  @Test
  void collectsTheEndpointsAfterItOpenedThePlan() {
    client
        .plans()
        .submit(
            "test",
            () -> {
              plans.record("looked");
              return ChunksTest.endpoints(1);
            });

    assertThat(plans.events).containsExactly("opened", "looked", "stream at node-1", "sealed");
  }

  @Test
  void sealsTheDigestOfTheStoreAndItsOwnCounts() {
    List<PlannedEndpoint> endpoints = ChunksTest.endpoints(20_000);

    Plan plan = client.plans().submit("test", () -> endpoints);

    assertThat(plan.getGeneration()).isEqualTo(17);
    assertThat(plans.chunkCount()).isGreaterThan(1);
    assertThat(plans.endpoints()).isEqualTo(endpoints);
    assertThat(plans.sealRequest().getGeneration()).isEqualTo(17);
    assertThat(plans.sealRequest().getDigest()).isEqualTo(plans.digest());
    assertThat(plans.sealRequest().getEndpointCount()).isEqualTo(20_000);
    assertThat(plans.sealRequest().getRecordSetCount()).isEqualTo(20_000);
    assertThat(plans.sealRequest().getHeader().getReason()).isEqualTo("test");
  }

  @Test
  void resumesABrokenStreamAtAnotherNode() {
    List<PlannedEndpoint> endpoints = ChunksTest.endpoints(2000);
    plans.breakAfter.set(5);

    StagedPlan staged = staging(endpoints).run();

    assertThat(plans.endpoints()).isEqualTo(endpoints);
    assertThat(staged.endpointCount()).isEqualTo(2000);
    assertThat(plans.events).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void finishesAStreamThatBrokeAfterItsLastChunk() {
    List<PlannedEndpoint> endpoints = ChunksTest.endpoints(2000);
    int chunks = chunkCount(endpoints);
    plans.breakAfter.set(chunks);

    StagedPlan staged = staging(endpoints).run();

    assertThat(plans.chunkCount()).isEqualTo(chunks);
    assertThat(staged.digest()).isEqualTo(plans.digest());
  }

  @Test
  void continuesPastTheDeadlineWhileChunksAreAccepted() {
    // Each endpoint takes one second on the clock of the deadline.
    AtomicLong nanos = new AtomicLong();
    PlannedEndpoint large = large();
    Iterable<PlannedEndpoint> endpoints =
        () ->
            Collections.nCopies(112, large).stream()
                .peek(_ -> nanos.addAndGet(Duration.ofSeconds(1).toNanos()))
                .iterator();

    StagedPlan staged =
        new Staging(new Calls(nodes, FakeCluster.OPTIONS, nanos::get), 17, endpoints, Chunks.OCTETS)
            .run();

    assertThat(Duration.ofNanos(nanos.get())).isGreaterThan(FakeCluster.OPTIONS.deadline());
    assertThat(staged.endpointCount()).isEqualTo(112);
    assertThat(plans.events).hasSize(1);
  }

  @Test
  void givesUpWhenNoMoreChunksAreAccepted() {
    plans.gate = new CompletableFuture<>();
    // Each stream takes a whole deadline on this clock.
    LongSupplier clock = () -> plans.events.size() * FakeCluster.OPTIONS.deadline().toNanos();
    Staging staging =
        new Staging(
            new Calls(nodes, FakeCluster.SHORT_ATTEMPTS, clock),
            17,
            Collections.nCopies(112, large()),
            Chunks.OCTETS);

    assertThatExceptionOfType(UnreachableException.class)
        .isThrownBy(staging::run)
        .withMessageContaining("the node accepted no chunk of plan 17 in time");
  }

  @Test
  void refusesToSealWhenTheCountsOfTheStoreDiffer() {
    plans.miscounted = 1;

    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(() -> client.plans().submit("test", () -> ChunksTest.endpoints(10)))
        .satisfies(refused -> assertThat(refused.names("count-mismatch")).isTrue())
        .withMessageContaining("10 names and 10 record sets, as sent")
        .withMessageContaining("9 names and 10 record sets, as staged");
    assertThat(plans.events).doesNotContain("sealed");
  }

  @Test
  void refusesAPlanThatNamesNoEndpoint() {
    assertThatExceptionOfType(InvalidInputException.class)
        .isThrownBy(() -> client.plans().submit("test", List::of))
        .withMessage("endpoints: a plan needs at least one name");
    assertThat(plans.events).containsExactly("opened");
  }

  private Staging staging(List<PlannedEndpoint> endpoints) {
    return new Staging(new Calls(nodes, FakeCluster.OPTIONS), 17, endpoints, 4096);
  }

  /// One of seven that fit into a chunk.
  private static PlannedEndpoint large() {
    return PlannedEndpoint.newBuilder()
        .setName("large.example.")
        .addRecordSets(RecordSet.newBuilder().setType("TXT").addValues("x".repeat(64 << 10)))
        .build();
  }

  private static int chunkCount(List<PlannedEndpoint> endpoints) {
    Chunks chunks = new Chunks(17, endpoints, 4096);
    int count = 0;
    while (chunks.hasNext()) {
      chunks.next();
      count++;
    }
    return count;
  }
}
