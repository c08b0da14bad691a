package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.Failure;
import dev.holdfast.replica.Applied;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PlannedPool;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a diff of a plan shows what enacting it would do, judged by the state machine itself, and
/// changes nothing.
class DiffPlanTest {

  @RegisterExtension private static final OneNode one = new OneNode();

  private final Planner planner = one.plannerOfNewZone();
  private final String changed = planner.name("changed");
  private final String emptied = planner.name("emptied");
  private final String live = planner.name("live");
  private final String same = planner.name("same");
  private final String added = planner.name("new");

  private long plan;

  @BeforeEach
  void sealPlan() {
    planner.importZone(
        address(changed, "192.0.2.1"),
        address(emptied, "192.0.2.1"),
        address(live, "192.0.2.1"),
        address(same, "192.0.2.1"));
    plan =
        planner.seal(
            address(changed, "192.0.2.2"),
            endpoint(emptied),
            address(live, "192.0.2.3"),
            address(added, "192.0.2.4"),
            address(same, "192.0.2.1"),
            address("api.nowhere.", "192.0.2.5"));
    planner.enact(plan, EnactMode.ENACT_MODE_ATOMIC, live);
  }

  private DiffPlanResponse diff(DiffPlanRequest.Builder request) {
    return one.node().plans().diffPlan(request.setGeneration(plan).build());
  }

  private static List<String> lines(DiffPlanResponse response) {
    return response.getEndpointsList().stream()
        .map(diff ->
            "%s %s%s%s"
                .formatted(
                    diff.getName(),
                    diff.getOutcome().name().substring("OUTCOME_".length()).toLowerCase(),
                    diff.getChangesContent() ? " changes" : "",
                    diff.getRefusalsList().stream()
                        .map(refusal -> " " + refusal.getRule())
                        .reduce("", String::concat)))
        .toList();
  }

  @Test
  void returnsAVerdictForEachEndpointAndChangesNothing() {
    Applied before = one.replica().applied();

    DiffPlanResponse response = diff(DiffPlanRequest.newBuilder());

    assertThat(lines(response))
        .containsExactly(
            changed + " enacted changes",
            emptied + " refused changes never-empty",
            live + " already_live",
            added + " enacted changes",
            same + " enacted",
            "api.nowhere. refused changes no-such-zone");
    assertThat(response.getWouldEnactCount()).isEqualTo(3);
    assertThat(response.getAlreadyLiveCount()).isEqualTo(1);
    assertThat(response.getWouldRefuseCount()).isEqualTo(2);
    assertThat(one.replica().applied()).isSameAs(before);
  }

  @Test
  void enactingDoesWhatTheDiffShowed() {
    List<String> changes =
        diff(DiffPlanRequest.newBuilder()).getEndpointsList().stream()
            .map(diff -> diff.getName() + " " + diff.getOutcome())
            .toList();
    String[] names = changes.stream().map(line -> line.split(" ")[0]).toArray(String[]::new);

    List<String> done =
        planner.enact(plan, EnactMode.ENACT_MODE_INDEPENDENT, names).getVerdictsList().stream()
            .map(verdict -> verdict.getName() + " " + verdict.getOutcome())
            .toList();

    assertThat(done)
        .containsExactlyElementsOf(
            changes.stream()
                .map(
                    line -> line.replace(same + " OUTCOME_ENACTED", same + " OUTCOME_ALREADY_LIVE"))
                .toList());
  }

  @Test
  void showsLiveAndPlannedContents() {
    EndpointDiff entry = diff(DiffPlanRequest.newBuilder().addEndpoints(changed)).getEndpoints(0);

    assertThat(entry.getLive().getRecordSets(0).getValuesList()).containsExactly("192.0.2.1");
    assertThat(entry.getPlanned().getRecordSets(0).getValuesList()).containsExactly("192.0.2.2");
    assertThat(diff(DiffPlanRequest.newBuilder().addEndpoints(added)).getEndpoints(0).hasLive())
        .isFalse();
  }

  @Test
  void canOmitUnchangedEndpoints() {
    assertThat(lines(diff(DiffPlanRequest.newBuilder().setChangesOnly(true))))
        .hasSize(4)
        .noneMatch(line -> line.startsWith("live.") || line.startsWith("same."));
  }

  @Test
  void everyPageHasTheTotalCounts() {
    DiffPlanRequest.Builder request =
        DiffPlanRequest.newBuilder().setPage(PageRequest.newBuilder().setPageSize(4));
    DiffPlanResponse first = diff(request);
    request.getPageBuilder().setPageToken(first.getNextPageToken());
    DiffPlanResponse second = diff(request);

    assertThat(first.getEndpointsCount()).isEqualTo(4);
    assertThat(second.getEndpointsCount()).isEqualTo(2);
    assertThat(second.getWouldEnactCount()).isEqualTo(3);
    assertThat(second.getNextPageToken()).isEmpty();
  }

  @Test
  void appliesAnOverrideWithoutUsingItUp() {
    long override = TestRequests.grant(one.node(), "never-empty", emptied);
    DiffPlanRequest.Builder request =
        DiffPlanRequest.newBuilder().addEndpoints(emptied).addOverrideIds(override);

    assertThat(diff(request).getEndpoints(0).getOutcome())
        .isEqualTo(Verdict.Outcome.OUTCOME_ENACTED);
    assertThat(diff(request).getEndpoints(0).getOutcome())
        .isEqualTo(Verdict.Outcome.OUTCOME_ENACTED);
  }

  @Test
  void showsAFreezeWithItsAuthorAndReason() {
    TestRequests.freeze(one.node(), changed);

    EndpointDiff frozen = diff(DiffPlanRequest.newBuilder().addEndpoints(changed)).getEndpoints(0);

    assertThat(frozen.getRefusalsList())
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.getRule()).isEqualTo("frozen");
          assertThat(refusal.getFigure()).contains(changed + " frozen by", "looking into it");
        });
  }

  @Test
  void showsTheRefusalOfAChangeOfTooManyEndpoints() {
    TestRequests.setGuards(
        one.node(), planner.zone(), GuardSettings.newBuilder().setMaxEndpointsChangedPercent(20));
    plan =
        planner.seal(
            address(changed, "192.0.2.2"),
            endpoint(emptied),
            address(live, "192.0.2.9"),
            address(same, "192.0.2.1"));

    assertThat(lines(diff(DiffPlanRequest.newBuilder())))
        .containsExactly(
            changed + " refused changes max-endpoints-changed",
            emptied + " refused changes never-empty max-endpoints-changed",
            live + " refused changes max-endpoints-changed",
            same + " enacted");
    DiffPlanResponse response =
        diff(DiffPlanRequest.newBuilder().setMode(EnactMode.ENACT_MODE_ATOMIC));

    assertThat(response.getChangeRefusalsList())
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.getRule()).isEqualTo("max-endpoints-changed");
          assertThat(refusal.getSubject()).isEqualTo(planner.zone());
          assertThat(refusal.getFigure()).isEqualTo("3 of 5");
        });
    assertThat(lines(response))
        .containsExactly(
            changed + " enacted changes",
            emptied + " refused changes never-empty",
            live + " enacted changes",
            same + " enacted");
    assertThat(response.getWouldEnactCount()).isEqualTo(3);
    assertThat(Failures.of(Failure.Refused.class, () -> planner.enactAll(plan)).refusals())
        .extracting(Refusal::getRule)
        .contains("max-endpoints-changed");
  }

  @Test
  void listsAnEndpointThatOnlyGetsWiderPools() {
    PlannedPool pool =
        PlannedPool.newBuilder()
            .setType("A")
            .setTtlSeconds(60)
            .addValues("192.0.2.1")
            .addValues("192.0.2.9")
            .build();
    plan =
        planner.seal(
            address(same, "192.0.2.1").toBuilder().addPools(pool).build(),
            address(changed, "192.0.2.1"));

    assertThat(diff(DiffPlanRequest.newBuilder().setChangesOnly(true)).getEndpointsList())
        .singleElement()
        .matches(it -> it.getChangesPools() && !it.getChangesContent());
  }

  @Test
  void atomicModeJudgesAnAliasTogetherWithItsTarget() {
    plan =
        planner.seal(
            endpoint(changed, Planner.set("", "CNAME", added)), address(added, "192.0.2.4"));

    assertThat(lines(diff(DiffPlanRequest.newBuilder())))
        .containsExactly(changed + " refused changes never-empty", added + " enacted changes");
    assertThat(lines(diff(DiffPlanRequest.newBuilder().setMode(EnactMode.ENACT_MODE_ATOMIC))))
        .containsExactly(changed + " enacted changes", added + " enacted changes");
    assertThat(planner.enactAll(plan).getEnactedCount()).isEqualTo(2);
  }

  @Test
  void showsTheLostAnswersOfAnAliasAtItsTarget() {
    planner.enactAll(
        planner.seal(endpoint(planner.name("alias"), Planner.set("", "CNAME", changed))));
    plan = planner.seal(endpoint(changed, Planner.set("", "TXT", "\"gone\"")));
    long override = TestRequests.grant(one.node(), "never-empty", changed);
    DiffPlanRequest.Builder request = DiffPlanRequest.newBuilder().addOverrideIds(override);

    assertThat(lines(diff(request))).containsExactly(changed + " refused changes never-empty");
    assertThat(diff(request).getEndpoints(0).getRefusals(0).getLimit())
        .contains(planner.name("alias"), "changes with it");
    assertThat(
            planner
                .enact(plan, EnactMode.ENACT_MODE_INDEPENDENT, changed)
                .getVerdicts(0)
                .getOutcome())
        .isEqualTo(Verdict.Outcome.OUTCOME_REFUSED);
    assertThat(diff(request.setMode(EnactMode.ENACT_MODE_ATOMIC)).getChangeRefusalsList())
        .singleElement()
        .extracting(Refusal::getSubject)
        .isEqualTo(planner.name("alias"));
  }

  @Test
  void enactsOnlyTheReviewedDiff() {
    DiffPlanResponse reviewed = diff(DiffPlanRequest.newBuilder().addEndpoints(changed));
    EnactPlanRequest enact =
        EnactPlanRequest.newBuilder()
            .setGeneration(plan)
            .addEndpoints(changed)
            .setReviewedDigest(reviewed.getReviewDigest())
            .build();
    one.node().recordSets().putRecordSets(TestRequests.putMessage(changed, "192.0.2.77"));
    long newer = planner.seal(address(changed, "192.0.2.9"));

    Refusal refusal = Failures.refusal(() -> one.node().plans().enactPlan(enact));
    assertThat(refusal.getRule()).isEqualTo("not-as-reviewed");
    assertThat(refusal.getMessage()).contains("Review it again");

    plan = newer;
    EnactPlanRequest again =
        enact.toBuilder()
            .setGeneration(newer)
            .setReviewedDigest(
                diff(DiffPlanRequest.newBuilder().addEndpoints(changed)).getReviewDigest())
            .build();
    assertThat(one.node().plans().enactPlan(again).getEnactedCount()).isEqualTo(1);
  }

  @Test
  void judgesAnOldPlanLikeItsEndpoints() {
    replace(changed, emptied);
    assertThat(lines(wholeLikeNamed()))
        .contains(
            changed + " refused changes stale-generation",
            live + " already_live",
            added + " enacted changes",
            "api.nowhere. refused changes no-such-zone");

    plan = planner.seal(address(added, "192.0.2.7"));
    replace(added);
    assertThat(lines(wholeLikeNamed()))
        .containsExactly(added + " refused changes stale-generation");
  }

  private void replace(String... names) {
    long newer =
        planner.seal(
            Stream.of(names)
                .map(name -> address(name, "192.0.2.9"))
                .toArray(PlannedEndpoint[]::new));
    planner.enact(newer, EnactMode.ENACT_MODE_INDEPENDENT, names);
  }

  /// Where endpoints are named, each is judged; of a whole plan, only those that it can change.
  private DiffPlanResponse wholeLikeNamed() {
    DiffPlanResponse whole = diff(DiffPlanRequest.newBuilder());
    for (EnactMode mode : List.of(EnactMode.ENACT_MODE_INDEPENDENT, EnactMode.ENACT_MODE_ATOMIC)) {
      DiffPlanRequest.Builder named = DiffPlanRequest.newBuilder().setMode(mode);
      whole.getEndpointsList().forEach(endpoint -> named.addEndpoints(endpoint.getName()));

      assertThat(diff(DiffPlanRequest.newBuilder().setMode(mode)).toBuilder().clearHeader().build())
          .isEqualTo(diff(named).toBuilder().clearHeader().build());
    }
    return whole;
  }

  @Test
  void refusesAMissingPlanAndAnEndpointOutsideThePlan() {
    assertThat(
            Failures.of(
                    Failure.NotFound.class,
                    () ->
                        one.node()
                            .plans()
                            .diffPlan(
                                DiffPlanRequest.newBuilder().setGeneration(1_000_000).build()))
                .rule())
        .isEqualTo("plan-not-found");
    assertThat(
            Failures.refusal(
                    () -> diff(DiffPlanRequest.newBuilder().addEndpoints(planner.name("x"))))
                .getRule())
        .isEqualTo("not-in-plan");
  }
}
