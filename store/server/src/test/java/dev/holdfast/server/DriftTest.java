package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_CHANGED_BY_HAND;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_FILE_ERROR;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_FROZEN;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_NEWER_FILES;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_NOT_EXAMINED;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_NO_SUCH_ZONE;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_REFUSED_BY_GUARD;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_WAITING_FOR_ENACTOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.v1.AbandonPlanRequest;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.DeleteZoneRequest;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.DriftCount;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.ForgetPlannerRequest;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.FreezeServiceGrpc;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.GuardServiceGrpc;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListDriftResponse;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.OverrideServiceGrpc;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PlanSource;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PlannedPool;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.PlannerState;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportedDrift;
import dev.holdfast.v1.ReportedZone;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import dev.holdfast.v1.ZoneServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: every name that is not as its planner wants is listed once with its cause, and the status
/// and the gauges count the same.
@Tag("thorough")
class DriftTest {
  private static final RequestHeader REASON =
      RequestHeader.newBuilder().setReason("maintenance").build();

  @RegisterExtension private final OneNode one = new OneNode();

  @BeforeEach
  void importZone() {
    one.planner()
        .importZone(
            address("a.example.", "192.0.2.1"),
            address("b.example.", "192.0.2.1"),
            address("c.example.", "192.0.2.1"),
            address("d.example.", "192.0.2.1"));
  }

  @Test
  void listsEachNameOfAWaitingPlanWithItsCause() {
    freeze("b.example.");
    long plan =
        planned(
            address("a.example.", "192.0.2.2"),
            address("b.example.", "192.0.2.2"),
            endpoint("c.example."),
            address("d.example.", "192.0.2.1"),
            address("www.nowhere.", "192.0.2.2"));

    ListDriftResponse drift = list("");

    assertThat(drift.getEntriesList())
        .extracting(DriftEntry::getName, DriftEntry::getCause, DriftEntry::getRule)
        .containsExactly(
            tuple("a.example.", DRIFT_CAUSE_WAITING_FOR_ENACTOR, ""),
            tuple("b.example.", DRIFT_CAUSE_FROZEN, "frozen"),
            tuple("c.example.", DRIFT_CAUSE_REFUSED_BY_GUARD, "never-empty"),
            tuple("www.nowhere.", DRIFT_CAUSE_NO_SUCH_ZONE, "no-such-zone"));
    assertThat(drift.getEntriesList())
        .extracting(DriftEntry::getGeneration, DriftEntry::getPlanner)
        .containsOnly(tuple(plan, "planner-1"));
    assertThat(drift.getEntries(1).getDetail()).contains("frozen by", "maintenance");
    assertThat(currentStatus().getDrift()).isEqualTo(drift.getSummary());
    assertThat(List.of("waiting-for-enactor", "frozen", "refused-by-guard", "no-such-zone"))
        .allSatisfy(
            cause -> assertThat(gauge("holdfast_drift_names{cause=\"" + cause + "\"}")).isOne());
  }

  @Test
  void refusedPoolsAreDriftAlthoughNoRecordWouldChange() {
    TestRequests.setGuards(
        one.node(), GuardSettings.newBuilder().setMaxEndpointsChangedPercent(20));
    PlannedPool spare =
        PlannedPool.newBuilder().setType("A").setTtlSeconds(60).addValues("203.0.113.1").build();
    planned(
        address("a.example.", "192.0.2.1").toBuilder().addPools(spare).build(),
        address("b.example.", "192.0.2.1").toBuilder().addPools(spare).build());

    assertThat(list("").getEntriesList())
        .extracting(DriftEntry::getName, DriftEntry::getRule)
        .containsExactly(
            tuple("a.example.", "max-endpoints-changed"),
            tuple("b.example.", "max-endpoints-changed"));
    assertThat(gauge("holdfast_plan_waiting_seconds")).isPositive();
  }

  @Test
  void aLaterPlanForOtherNamesHidesNoWaitingPlan() {
    planned(endpoint("a.example."));
    pass(Duration.ofMinutes(10));
    one.planner().enactAll(planned(address("b.example.", "192.0.2.2")));

    assertThat(names("")).containsExactly("a.example.");
    assertThat(gauge("holdfast_plan_waiting_seconds")).isGreaterThanOrEqualTo(600);
    assertThat(gauge("holdfast_drift_age_seconds{cause=\"refused-by-guard\"}"))
        .isGreaterThanOrEqualTo(600);
  }

  @Test
  void aNewerPlanForTheSameNameKeepsTheTimeOfTheOlderOne() {
    planned(address("a.example.", "192.0.2.2"));
    DriftEntry first = list("").getEntries(0);
    pass(Duration.ofMinutes(10));
    long newer = planned(address("a.example.", "192.0.2.3"));

    assertThat(list("").getEntriesList())
        .containsExactly(first.toBuilder().setGeneration(newer).build());
  }

  @Test
  void aPlanThatTakesAChangeBackEndsItsDriftUntilThatPlanIsAbandoned() {
    planned(address("a.example.", "192.0.2.2"));
    long back = planned(address("a.example.", "192.0.2.1"));
    assertThat(names("")).isEmpty();
    assertThat(gauge("holdfast_plan_waiting_seconds")).isZero();

    PlanServiceGrpc.newBlockingStub(one.node().channel())
        .abandonPlan(AbandonPlanRequest.newBuilder().setGeneration(back).build());

    assertThat(names("")).containsExactly("a.example.");
  }

  @Test
  void aPersonsPlanWaitsButIsNoDrift() {
    one.planner().seal(address("a.example.", "192.0.2.2"));

    assertThat(names("")).isEmpty();
    assertThat(gauge("holdfast_plan_waiting_seconds")).isPositive();
  }

  @Test
  void aPlannersPlanBehindAPersonsPlanShowsWhyThatOneWaits() {
    planned(address("a.example.", "192.0.2.2"));
    long persons = one.planner().seal(endpoint("a.example."));

    DriftEntry entry = list("").getEntries(0);

    assertThat(entry.getRule()).isEqualTo("never-empty");
    assertThat(entry.getDetail()).startsWith("Plan %d, which no planner made".formatted(persons));
  }

  @Test
  void aFrozenNameIsLeftOutOfTheGaugeThatPages() {
    freeze("a.example.");
    planned(address("a.example.", "192.0.2.2"));
    assertThat(gauge("holdfast_plan_waiting_seconds")).isPositive();
    assertThat(gauge("holdfast_plan_unfrozen_waiting_seconds")).isZero();

    planned(address("b.example.", "192.0.2.2"));

    assertThat(gauge("holdfast_plan_unfrozen_waiting_seconds")).isPositive();
  }

  @Test
  void theGuardOfAZoneIsTheCauseOnlyInThatZone() {
    new Planner(one.node(), "test.").importZone();
    GuardServiceGrpc.newBlockingStub(one.node().channel())
        .setGuards(
            SetGuardsRequest.newBuilder()
                .setHeader(REASON)
                .setZone("example.")
                .setSettings(GuardSettings.newBuilder().setMaxEndpointsChangedPercent(10))
                .build());
    planned(
        address("a.example.", "192.0.2.2"),
        address("b.example.", "192.0.2.2"),
        address("new.test.", "192.0.2.2"));

    assertThat(list("").getEntriesList())
        .extracting(DriftEntry::getRule)
        .containsExactly("max-endpoints-changed", "max-endpoints-changed", "");
    assertThat(list("example.").getEntries(0).getDetail()).contains("zone example.");
  }

  @Test
  void aPlanOverTheBudgetIsListedWithTheTimeAtWhichItGoesOn() {
    TestRequests.setGuards(
        one.node(),
        GuardSettings.newBuilder()
            .setMaxEndpointsChangedPercent(10)
            .setMaxEndpointsChangedWindow(TimeMessages.message(Duration.ofHours(1))));
    one.planner().enactAll(one.planner().seal(address("a.example.", "192.0.2.7")));
    planned(address("b.example.", "192.0.2.2"));

    assertThat(list("").getEntriesList())
        .singleElement()
        .extracting(DriftEntry::getDetail)
        .asString()
        .containsPattern("budget .* until .*\\d\\d:\\d\\d UTC");
  }

  @Test
  void theSummaryOfALargePlanExaminesOnlyItsFirstSlicesButEachPageHasCauses() {
    long plan = open();
    one.planner()
        .seal(
            plan,
            IntStream.range(0, 2500)
                .mapToObj(i -> address("n%04d.example.".formatted(i), "192.0.2.2"))
                .toArray(PlannedEndpoint[]::new));
    assertThat(list("").getSummary().getCausesList())
        .extracting(DriftCount::getCause, DriftCount::getCount)
        .containsExactly(
            tuple(DRIFT_CAUSE_WAITING_FOR_ENACTOR, 2000L), tuple(DRIFT_CAUSE_NOT_EXAMINED, 500L));

    one.planner().enact(plan, EnactMode.ENACT_MODE_INDEPENDENT, "n0007.example.");

    assertThat(allPages(1000))
        .hasSize(2499)
        .extracting(DriftEntry::getCause)
        .containsOnly(DRIFT_CAUSE_WAITING_FOR_ENACTOR);
  }

  @Test
  void aPlanThatWasLiveWaitsAgainWhenItsZoneIsDeleted() {
    one.planner().enactAll(planned(address("a.example.", "192.0.2.2")));
    assertThat(names("")).isEmpty();

    long override =
        OverrideServiceGrpc.newBlockingStub(one.node().channel())
            .grantOverride(
                GrantOverrideRequest.newBuilder()
                    .setHeader(REASON)
                    .addRules("zone-not-empty")
                    .addEndpoints("example.")
                    .setExpiresIn(com.google.protobuf.Duration.newBuilder().setSeconds(600))
                    .build())
            .getOverride()
            .getId();
    ZoneServiceGrpc.newBlockingStub(one.node().channel())
        .deleteZone(
            DeleteZoneRequest.newBuilder().setName("example.").addOverrideIds(override).build());

    assertThat(list("example.").getEntriesList())
        .extracting(DriftEntry::getName, DriftEntry::getCause)
        .containsExactly(tuple("a.example.", DRIFT_CAUSE_NO_SUCH_ZONE));
  }

  @Test
  void reportsOfSeveralPlannersAndPlansGiveOneEntryForEachName() {
    send(
        report("planner-1", "example.yaml:3: no such type")
            .addDrifts(drift("a.example.", DRIFT_CAUSE_NEWER_FILES))
            .addDrifts(drift("example.", DRIFT_CAUSE_CHANGED_BY_HAND)));
    send(
        report("planner-2", "example.yaml:3: no such type")
            .addDrifts(drift("a.example.", DRIFT_CAUSE_CHANGED_BY_HAND))
            .addDrifts(drift("b.example.", DRIFT_CAUSE_CHANGED_BY_HAND)));
    planned(address("b.example.", "192.0.2.2"));

    assertThat(allPages(1))
        .extracting(DriftEntry::getName, DriftEntry::getWholeZone, DriftEntry::getCause)
        .containsExactly(
            tuple("example.", true, DRIFT_CAUSE_FILE_ERROR),
            tuple("example.", false, DRIFT_CAUSE_CHANGED_BY_HAND),
            tuple("a.example.", false, DRIFT_CAUSE_CHANGED_BY_HAND),
            tuple("b.example.", false, DRIFT_CAUSE_WAITING_FOR_ENACTOR));
  }

  @Test
  void aZoneShowsOnlyItsOwnNamesAndPlanners() {
    new Planner(one.node(), "test.").importZone();
    send(
        report("planner-1", "")
            .addZones(ReportedZone.newBuilder().setName("test.").setProblem("unreadable"))
            .addDrifts(drift("a.example.", DRIFT_CAUSE_CHANGED_BY_HAND)));
    send(report("planner-2", ""));
    planned(address("b.example.", "192.0.2.2"), address("b.test.", "192.0.2.2"));

    assertThat(names("example.")).containsExactly("a.example.", "b.example.");
    assertThat(names("test.")).containsExactly("test.", "b.test.");
    assertThat(list("test.").getPlannersList())
        .extracting(PlannerState::getPlanner, planner -> List.copyOf(planner.getZonesList()))
        .containsExactly(tuple("planner-1", List.of("test.")));
    Failures.of(Failure.NotFound.class, () -> list("exmaple."));
  }

  @Test
  void aSilentPlannerIsShownUntilItIsForgotten() {
    send(report("planner-1", "").addDrifts(drift("a.example.", DRIFT_CAUSE_CHANGED_BY_HAND)));
    assertThat(gauge("holdfast_planner_stuck{planner=\"planner-1")).isZero();

    pass(Duration.ofMinutes(2));

    ListDriftResponse drift = list("");
    assertThat(drift.getEntries(0).getPlannerSilent()).isTrue();
    assertThat(drift.getPlanners(0).getSilent()).isTrue();
    assertThat(drift.getSummary().getSilentPlannerCount()).isOne();
    assertThat(gauge("holdfast_planner_stuck{planner=\"planner-1")).isOne();

    planners()
        .forgetPlanner(
            ForgetPlannerRequest.newBuilder()
                .setPlanner("planner-1")
                .setCaller(drift.getPlanners(0).getCaller())
                .build());

    assertThat(names("")).isEmpty();
    assertThat(one.node().get("/metrics").body()).doesNotContain("planner-1");
  }

  @Test
  void theNamesOfASilentPlannerAreLeftOutWhereAnotherPlannerReports() {
    send(
        report("planner-1", "unreadable")
            .addZones(ReportedZone.newBuilder().setName("test."))
            .addDrifts(drift("a.example.", DRIFT_CAUSE_CHANGED_BY_HAND)));
    pass(Duration.ofMinutes(2));

    send(report("planner-2", ""));

    assertThat(names("")).isEmpty();
    assertThat(list("").getSummary().getSilentPlannerCount()).isOne();
  }

  @Test
  void gaugesFollowWhatAPlannerReportsAboutItself() {
    send(report("planner-1", ""));
    assertThat(gauge("holdfast_planner_trouble")).isZero();

    send(report("planner-1", "").setTrouble("no directory").setUnlistedCount(7).setMissedCount(3));

    assertThat(gauge("holdfast_planner_trouble")).isOne();
    assertThat(gauge("holdfast_planner_unlisted_names")).isEqualTo(7);
    assertThat(gauge("holdfast_planner_missed_changes")).isEqualTo(3);
  }

  @Test
  void aPlannerCannotReportACauseThatTheStoreFinds() {
    Failures.of(
        Failure.InvalidInput.class,
        () -> send(report("planner-1", "").addDrifts(drift("a.example.", DRIFT_CAUSE_FROZEN))));
  }

  private PlannerServiceGrpc.PlannerServiceBlockingStub planners() {
    return PlannerServiceGrpc.newBlockingStub(one.node().channel());
  }

  private long open() {
    return PlanServiceGrpc.newBlockingStub(one.node().channel())
        .openPlan(
            OpenPlanRequest.newBuilder()
                .setSource(PlanSource.PLAN_SOURCE_FILES)
                .setPlanner("planner-1")
                .build())
        .getGeneration();
  }

  /// Seals a planner's plan.
  private long planned(PlannedEndpoint... endpoints) {
    long generation = open();
    one.planner().seal(generation, endpoints);
    return generation;
  }

  /// The report of a planner of `example.`
  private static ReportPlannerRequest.Builder report(String planner, String problem) {
    return ReportPlannerRequest.newBuilder()
        .setPlanner(planner)
        .addZones(ReportedZone.newBuilder().setName("example.").setProblem(problem));
  }

  private static ReportedDrift drift(String name, DriftCause cause) {
    return ReportedDrift.newBuilder().setName(name).setCause(cause).build();
  }

  private void send(ReportPlannerRequest.Builder report) {
    planners().reportPlanner(report.build());
  }

  private void freeze(String name) {
    FreezeServiceGrpc.newBlockingStub(one.node().channel())
        .freeze(FreezeRequest.newBuilder().setHeader(REASON).addEndpoints(name).build());
  }

  /// Moves the store's time on, by a command that changes nothing.
  private void pass(Duration time) {
    State state = one.replica().applied().state();
    Request refused = Request.of("ada", new Command.ForgetPlanner("nobody"));
    one.replica().continueFrom(Protocol.apply(state, refused, state.clock().plus(time)).state());
  }

  private ListDriftResponse list(String zone) {
    return planners().listDrift(ListDriftRequest.newBuilder().setZone(zone).build());
  }

  private List<String> names(String zone) {
    return list(zone).getEntriesList().stream().map(DriftEntry::getName).toList();
  }

  private List<DriftEntry> allPages(int size) {
    List<DriftEntry> entries = new ArrayList<>();
    String token = "";
    do {
      PageRequest page = PageRequest.newBuilder().setPageSize(size).setPageToken(token).build();
      ListDriftResponse response =
          planners().listDrift(ListDriftRequest.newBuilder().setPage(page).build());
      entries.addAll(response.getEntriesList());
      token = response.getNextPageToken();
    } while (!token.isEmpty());
    return entries;
  }

  private StatusResponse currentStatus() {
    var cluster = ClusterServiceGrpc.newBlockingStub(one.node().channel());
    var request = StatusRequest.newBuilder().setWithDrift(true).build();
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> cluster.status(request), status -> !status.hasDriftLag());
  }

  private double gauge(String start) {
    String line =
        one.node().currentMetrics().lines().filter(it -> it.startsWith(start)).toList().getFirst();
    return Double.parseDouble(line.substring(line.lastIndexOf(' ')));
  }
}
