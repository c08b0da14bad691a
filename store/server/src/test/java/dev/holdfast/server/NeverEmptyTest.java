package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.DeleteZoneRequest;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.Refusal;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Goal: promise 2. No change removes the last address of an endpoint, unless an override names
/// that guard and that endpoint; it is good for one change.
class NeverEmptyTest {

  private static final RunningNode node = TestCluster.shared().leader();

  private final Planner planner = new Planner(node, "answers.");

  @BeforeAll
  static void importZone() {
    new Planner(node, "answers.")
        .importZone(
            address("plan.answers.", "192.0.2.1"),
            address("delete.answers.", "192.0.2.1"),
            address("zone.answers.", "192.0.2.1"),
            address("text.answers.", "192.0.2.1"),
            address("retired.answers.", "192.0.2.1"));
  }

  private static void assertStillAnswered(String name) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(node.dig().values(name, "A")).containsExactly("192.0.2.1"));
  }

  private static void assertNeverEmpty(Refusal refusal, String name) {
    assertThat(refusal.getRule()).isEqualTo("never-empty");
    assertThat(refusal.getSubject()).isEqualTo(name);
    assertThat(refusal.getLimit()).startsWith("at least 1");
    assertThat(refusal.getFigure()).startsWith("0 would be left");
    assertThat(refusal.getMessage())
        .contains("grant %s an override".formatted(refusal.getSubject()));
  }

  @Test
  void refusesAPlanThatEmptiesAnEndpoint() {
    long emptying = planner.seal(endpoint("plan.answers."));

    assertNeverEmpty(Failures.refusal(() -> planner.enactAll(emptying)), "plan.answers.");
    assertStillAnswered("plan.answers.");
  }

  @Test
  void refusesAPlanThatLeavesOnlyText() {
    long emptying = planner.seal(endpoint("text.answers.", set("", "TXT", "\"gone\"")));

    assertNeverEmpty(Failures.refusal(() -> planner.enactAll(emptying)), "text.answers.");
    assertStillAnswered("text.answers.");
  }

  @Test
  void refusesToDeleteTheLastRecordSet() {
    DeleteRecordSetsRequest delete =
        DeleteRecordSetsRequest.newBuilder()
            .addKeys(RecordSetKey.newBuilder().setName("delete.answers."))
            .build();

    assertNeverEmpty(
        Failures.refusal(() -> node.recordSets().deleteRecordSets(delete)), "delete.answers.");
    assertStillAnswered("delete.answers.");
  }

  @Test
  void refusesToDeleteAZoneThatAnswers() {
    Refusal refusal =
        Failures.refusal(() ->
            node.zones().deleteZone(DeleteZoneRequest.newBuilder().setName("answers.").build()));

    assertThat(refusal.getRule()).isEqualTo("zone-not-empty");
    assertThat(refusal.getFigure()).endsWith("that answer");
    assertStillAnswered("zone.answers.");
  }

  @Test
  void anOverridePermitsOneRemovalOfItsEndpoint() {
    long override = TestRequests.grant(node, "never-empty", "retired.answers.");
    long retiring = planner.seal(endpoint("retired.answers."));
    EnactPlanRequest enact =
        EnactPlanRequest.newBuilder()
            .setGeneration(retiring)
            .setAllEndpoints(true)
            .addOverrideIds(override)
            .build();

    assertThat(node.plans().enactPlan(enact).getEnactedCount()).isEqualTo(1);

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(node.dig().values("retired.answers.", "A")).isEmpty());
    planner.enactAll(planner.seal(address("retired.answers.", "192.0.2.1")));
    long again = planner.seal(endpoint("retired.answers."));
    assertThat(
            Failures.refusal(
                    () -> node.plans().enactPlan(enact.toBuilder().setGeneration(again).build()))
                .getRule())
        .isEqualTo("override-used-up");
    assertStillAnswered("retired.answers.");
  }
}
