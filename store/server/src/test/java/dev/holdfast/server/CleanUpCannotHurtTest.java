package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Duration;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.CleanUpRequest;
import dev.holdfast.v1.CleanUpResponse;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.SparedPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Goal: promise 3. Cleanup deletes only plans; live contents are copies and keep answering.
class CleanUpCannotHurtTest {

  private static final RunningNode node = TestCluster.shared().leader();

  private final Planner planner = new Planner(node, "clean.");

  @BeforeAll
  static void importZone() {
    new Planner(node, "clean.").importZone();
  }

  private CleanUpResponse cleanUp() {
    return node.cleanUp()
        .cleanUp(
            CleanUpRequest.newBuilder()
                .setKeepNewest(1)
                .setOpenOlderThan(Duration.getDefaultInstance())
                .build());
  }

  private PlanState state(long plan) {
    return node.plans()
        .getPlan(GetPlanRequest.newBuilder().setGeneration(plan).build())
        .getPlan()
        .getState();
  }

  @Test
  void cleanUpLeavesAnswersAsTheyAre() {
    List<Long> plans = new ArrayList<>();
    for (int i = 1; i <= 14; i++) {
      plans.add(planner.seal(address("api.clean.", "192.0.2." + i)));
    }
    long held = plans.getFirst();
    plans.subList(1, plans.size()).forEach(planner::enactAll);
    long unfinished = planner.open();

    CleanUpResponse response = cleanUp();

    assertThat(response.getCleanedGenerationsList()).contains(held, plans.get(1), unfinished);
    assertThat(state(held)).isEqualTo(PlanState.PLAN_STATE_CLEANED);
    assertThat(Failures.refusal(() -> planner.enactAll(held)).getRule()).isEqualTo("plan-cleaned");
    await()
        .atMost(1, TimeUnit.MINUTES)
        .untilAsserted(
            () -> assertThat(node.dig().values("api.clean.", "A")).containsExactly("192.0.2.14"));
  }

  @Test
  void cleanUpReturnsTheSparedPlansWithReasons() {
    long live = planner.seal(address("live.clean.", "192.0.2.1"));
    planner.enactAll(live);
    long wanted = planner.seal(address("wanted.clean.", "192.0.2.1"));
    long before = planner.seal(address("past.clean.", "192.0.2.1"));
    planner.enactAll(before);
    planner.enactAll(planner.seal(address("past.clean.", "192.0.2.2")));
    planner.seal(address("newest.clean.", "192.0.2.1"));

    Map<Long, SparedPlan.Reason> spared =
        cleanUp().getSparedList().stream()
            .collect(Collectors.toMap(SparedPlan::getGeneration, SparedPlan::getReason));

    assertThat(spared).containsEntry(wanted, SparedPlan.Reason.REASON_WANTED);
    assertThat(state(wanted)).isEqualTo(PlanState.PLAN_STATE_SEALED);
    assertThat(state(live)).isEqualTo(PlanState.PLAN_STATE_CLEANED);
    assertThat(state(before)).isEqualTo(PlanState.PLAN_STATE_CLEANED);
  }

  @Test
  void aCleanedPlanKeepsItsGenerationAndDigest() {
    long plan = planner.seal(address("known.clean.", "192.0.2.1"));
    var digest =
        node.plans()
            .getPlan(GetPlanRequest.newBuilder().setGeneration(plan).build())
            .getPlan()
            .getDigest();
    planner.enactAll(planner.seal(address("known.clean.", "192.0.2.2")));
    planner.seal(address("known.clean.", "192.0.2.3"));

    cleanUp();

    var response =
        node.plans()
            .getPlan(GetPlanRequest.newBuilder().setGeneration(plan).setWithContents(true).build());
    assertThat(response.getPlan().getState()).isEqualTo(PlanState.PLAN_STATE_CLEANED);
    assertThat(response.getPlan().getDigest()).isEqualTo(digest);
    assertThat(response.getEndpointsList()).isEmpty();
    assertThat(
            Failures.of(
                    Failure.NotFound.class,
                    () ->
                        node.plans()
                            .getPlan(GetPlanRequest.newBuilder().setGeneration(1L << 40).build()))
                .rule())
        .isEqualTo("plan-not-found");
  }
}
