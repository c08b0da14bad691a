package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.contract.Failure;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.Verdict;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Goal: promise 1. The live generation of an endpoint never decreases: every node refuses an older
/// plan, by any call.
class ForwardOnlyTest {

  private static final TestCluster cluster = TestCluster.sharedThree();

  private final Planner planner = new Planner(cluster.follower(), "forward.");

  @BeforeAll
  static void importZone() {
    new Planner(cluster.leader(), "forward.").importZone();
  }

  private static LiveEndpoint live(String name) {
    return cluster
        .follower()
        .recordSets()
        .getRecordSets(GetRecordSetsRequest.newBuilder().addNames(name).build())
        .getEndpoints(0);
  }

  @Test
  void everyNodeRefusesAnOlderPlan() {
    long late = planner.seal(address("late.forward.", "192.0.2.1"));
    long newer = planner.seal(address("late.forward.", "192.0.2.2"));
    planner.enactAll(newer);

    for (RunningNode node : cluster.all()) {
      Planner here = new Planner(node, "forward.");
      assertThat(Failures.refusal(() -> here.enactAll(late)).getRule())
          .isEqualTo("stale-generation");
      assertThat(Failures.refusal(() -> here.importZone(late)).getRule())
          .isEqualTo("stale-generation");
      Verdict verdict =
          here.enact(late, EnactMode.ENACT_MODE_INDEPENDENT, "late.forward.").getVerdicts(0);
      assertThat(verdict.getOutcome()).isEqualTo(Verdict.Outcome.OUTCOME_REFUSED);
      assertThat(verdict.getLiveGeneration()).isEqualTo(newer);
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(node.dig().values("late.forward.", "A")).containsExactly("192.0.2.2"));
    }
    assertThat(live("late.forward.").getGeneration()).isEqualTo(newer);
  }

  @Test
  void anAtomicEnactmentWithOneStaleEndpointChangesNothing() {
    long late =
        planner.seal(address("a.forward.", "192.0.2.1"), address("b.forward.", "192.0.2.1"));
    planner.enactAll(planner.seal(address("b.forward.", "192.0.2.2")));

    Refusal refusal = Failures.refusal(() -> planner.enactAll(late));

    assertThat(refusal.getSubject()).isEqualTo("b.forward.");
    assertThat(
            cluster
                .leader()
                .recordSets()
                .getRecordSets(GetRecordSetsRequest.newBuilder().addNames("a.forward.").build())
                .getMissingList())
        .containsExactly("a.forward.");
  }

  @Test
  void aRecreatedZoneRefusesItsOldPlans() {
    Planner other = new Planner(cluster.leader(), "again.");
    long old = other.importZone(address("www.again.", "192.0.2.1"));
    TestRequests.deleteZone(cluster.leader(), "again.");
    cluster
        .leader()
        .zones()
        .createZone(
            CreateZoneRequest.newBuilder()
                .setName("again.")
                .setSoa(Planner.SOA)
                .addApex(Planner.set("", "NS", "ns1.again."))
                .build());

    Failure.Refused refused = Failures.of(Failure.Refused.class, () -> other.enactAll(old));

    assertThat(refused.refusals()).extracting(Refusal::getRule).containsOnly("stale-generation");
  }

  @Test
  void concurrentEnactorsLeaveTheNewestPlanLive() throws Exception {
    Iterator<WatchRecordSetsResponse> watch = watchOf("race.forward.");
    List<Long> plans = new ArrayList<>();
    for (int i = 1; i <= 12; i++) {
      plans.add(planner.seal(address("race.forward.", "192.0.2." + i)));
    }
    List<Long> order = new ArrayList<>(plans);
    Collections.shuffle(order, new Random(20251019));
    List<RunningNode> nodes = cluster.all();
    try (ExecutorService enactors = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> passes = new ArrayList<>();
      for (int i = 0; i < order.size(); i++) {
        long plan = order.get(i);
        Planner enactor = new Planner(nodes.get(i % nodes.size()), "forward.");
        passes.add(
            enactors.submit(
                () -> enactor.enact(plan, EnactMode.ENACT_MODE_INDEPENDENT, "race.forward.")));
      }
      for (Future<?> pass : passes) {
        pass.get();
      }
    }

    assertThat(live("race.forward.").getGeneration()).isEqualTo(plans.getLast());
    List<Long> generations = generations(watch, plans.getLast());
    assertThat(generations).isSorted().doesNotHaveDuplicates();
  }

  private static Iterator<WatchRecordSetsResponse> watchOf(String name) {
    var watch =
        cluster
            .follower()
            .recordSets()
            .watchRecordSets(
                WatchRecordSetsRequest.newBuilder()
                    .setSelection(Selection.newBuilder().addNames(name))
                    .build());
    watch.next();
    return watch;
  }

  private static List<Long> generations(Iterator<WatchRecordSetsResponse> watch, long last) {
    List<Long> generations = new ArrayList<>();
    while (generations.isEmpty() || generations.getLast() < last) {
      watch
          .next()
          .getEndpointsList()
          .forEach(endpoint -> generations.add(endpoint.getGeneration()));
    }
    return generations;
  }
}
