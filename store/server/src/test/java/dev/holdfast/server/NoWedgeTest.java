package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Duration;
import dev.holdfast.v1.CleanUpRequest;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.RollBackResponse;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Goal: promise 4. No command needs an earlier plan or an enactor: after a full cleanup one can
/// still roll back, and enact new plans.
class NoWedgeTest {

  private static final RunningNode node = TestCluster.shared().leader();

  private final Planner planner = new Planner(node, "wedge.");

  @BeforeAll
  static void importZone() {
    new Planner(node, "wedge.").importZone();
  }

  private void cleanUpAll() {
    node.cleanUp()
        .cleanUp(
            CleanUpRequest.newBuilder()
                .setKeepNewest(1)
                .setOpenOlderThan(Duration.getDefaultInstance())
                .build());
  }

  private static void assertAnswered(String name, String address) {
    await()
        .atMost(1, TimeUnit.MINUTES)
        .untilAsserted(() -> assertThat(node.dig().values(name, "A")).containsExactly(address));
  }

  @Test
  void rollsBackWithoutAnyPlanAndEnactsAgain() {
    planner.enactAll(planner.seal(address("api.wedge.", "192.0.2.1")));
    long bad = planner.seal(address("api.wedge.", "192.0.2.2"));
    planner.enactAll(bad);
    cleanUpAll();

    RollBackResponse back =
        node.plans()
            .rollBack(
                RollBackRequest.newBuilder()
                    .addEndpoints("api.wedge.")
                    .setLeaveUnfrozen(true)
                    .build());

    assertThat(back.getRolledBackCount()).isEqualTo(1);
    assertThat(back.getFrozen()).isFalse();
    assertThat(back.getGeneration()).isGreaterThan(bad);
    assertAnswered("api.wedge.", "192.0.2.1");
    assertThat(Failures.refusal(() -> planner.enactAll(bad)).getRule())
        .isIn("stale-generation", "plan-cleaned");
    planner.enactAll(planner.seal(address("api.wedge.", "192.0.2.3")));
    assertAnswered("api.wedge.", "192.0.2.3");
  }

  @Test
  void rollsBackToAGenerationWhosePlanWasCleaned() {
    long good = planner.seal(address("old.wedge.", "192.0.2.1"));
    planner.enactAll(good);
    for (int i = 2; i <= 5; i++) {
      planner.enactAll(planner.seal(address("old.wedge.", "192.0.2." + i)));
      cleanUpAll();
    }

    node.plans()
        .rollBack(
            RollBackRequest.newBuilder().addEndpoints("old.wedge.").setToGeneration(good).build());

    assertAnswered("old.wedge.", "192.0.2.1");
  }

  @Test
  void rollsBackEveryEndpointOfAPlan() {
    planner.enactAll(
        planner.seal(address("a.wedge.", "192.0.2.1"), address("b.wedge.", "192.0.2.1")));
    long bad = planner.seal(address("a.wedge.", "192.0.2.9"), address("b.wedge.", "192.0.2.9"));
    planner.enactAll(bad);

    RollBackResponse back =
        node.plans().rollBack(RollBackRequest.newBuilder().setAllOfPlan(bad).build());

    assertThat(back.getRolledBackCount()).isEqualTo(2);
    assertAnswered("a.wedge.", "192.0.2.1");
    assertAnswered("b.wedge.", "192.0.2.1");
  }
}
