package dev.holdfast.server;

import static dev.holdfast.server.PooledNames.pooled;
import static dev.holdfast.v1.ChangeCause.CHANGE_CAUSE_DRAIN;
import static dev.holdfast.v1.ChangeCause.CHANGE_CAUSE_DRAIN_EXPIRY;
import static dev.holdfast.v1.ChangeCause.CHANGE_CAUSE_HEALTH;
import static dev.holdfast.v1.ChangeCause.CHANGE_CAUSE_UNSPECIFIED;
import static dev.holdfast.v1.ConditionKind.CONDITION_KIND_DEGRADED;
import static dev.holdfast.v1.ConditionKind.CONDITION_KIND_NORMAL;
import static dev.holdfast.v1.ConditionKind.CONDITION_KIND_ON_FALLBACK;
import static dev.holdfast.v1.ConditionObstacle.CONDITION_OBSTACLE_POLICY;
import static dev.holdfast.v1.ConditionObstacle.CONDITION_OBSTACLE_REFRESH_DUE;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_FROZEN;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_HEALTH_UNKNOWN;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_REMOVAL_LIMITED;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_WAITING_FOR_ENACTOR;
import static dev.holdfast.v1.ValueHealth.VALUE_HEALTH_DOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.ConditionCount;
import dev.holdfast.v1.ConditionServiceGrpc;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.DrainServiceGrpc;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.GetHistoryRequest;
import dev.holdfast.v1.GiveBackRequest;
import dev.holdfast.v1.GiveBackResponse;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.ListConditionsRequest;
import dev.holdfast.v1.ListConditionsResponse;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListDriftResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.NameCondition;
import dev.holdfast.v1.PlanEvent;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.StreamAuditRequest;
import dev.holdfast.v1.ValueState;
import dev.holdfast.v1.WatchPlansRequest;
import dev.holdfast.v1.WatchPlansResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a node lets answers follow reports and the time without a plan, and shows every name whose
/// answer cannot follow.
class FailOverTest {

  private static final String WEB = "web.example.";
  private static final String FIRST = "192.0.2.1";
  private static final String SECOND = "192.0.2.2";
  private static final String THIRD = "192.0.2.3";

  @RegisterExtension private final OneNode one = new OneNode();
  private final PooledNames names = new PooledNames(one);

  @BeforeEach
  void planAPool() {
    one.planner().importZone();
    names.up(FIRST, SECOND);
    names.enact(pooled(WEB, FIRST + " " + SECOND));
  }

  @Test
  void theHistoryHasTheLastFailOverAndTheAuditLogHasAllWithTheirCauses() {
    names.down(FIRST);
    names.awaitAnswer(WEB, SECOND);
    names.up(FIRST);
    names.awaitAnswer(WEB, FIRST, SECOND);
    DrainServiceGrpc.newBlockingStub(one.node().channel())
        .drain(
            DrainRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("power work"))
                .addNetworks(SECOND)
                .setValidFor(TimeMessages.message(Duration.ofHours(1)))
                .build());
    names.awaitAnswer(WEB, FIRST);

    State drained = one.replica().applied().state();
    one.replica().continueFrom(drained.at(drained.clock().plus(Duration.ofHours(2))));

    names.awaitAnswer(WEB, FIRST, SECOND);
    assertThat(
            one.node()
                .recordSets()
                .getHistory(GetHistoryRequest.newBuilder().setName(WEB).build())
                .getContentsList())
        .extracting(LiveEndpoint::getCause)
        .containsExactly(CHANGE_CAUSE_DRAIN_EXPIRY, CHANGE_CAUSE_DRAIN, CHANGE_CAUSE_UNSPECIFIED);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> one.replica().applied().state().drains().byId().isEmpty());
    List<AuditEntry> audit = new ArrayList<>();
    one.node()
        .audit()
        .streamAudit(StreamAuditRequest.getDefaultInstance())
        .forEachRemaining(part -> audit.addAll(part.getEntriesList()));
    assertThat(audit)
        .extracting(AuditEntry::getResult)
        .contains("1 answer changed: 192.0.2.1 is down");
    assertThat(audit)
        .flatExtracting(AuditEntry::getCausesList)
        .containsExactly(
            CHANGE_CAUSE_HEALTH,
            CHANGE_CAUSE_HEALTH,
            CHANGE_CAUSE_DRAIN,
            CHANGE_CAUSE_DRAIN_EXPIRY,
            CHANGE_CAUSE_DRAIN_EXPIRY);
  }

  @Test
  void aFollowerProposesNothingAndFinishesAllSlicesOnceItLeads() {
    names.enact(
        IntStream.range(0, AnswerIndex.SLICE)
            .mapToObj(i -> pooled("n" + i + ".example.", FIRST, SECOND))
            .toArray(Command.Desired[]::new));
    one.replica().loseTheLeader(Duration.ZERO);
    names.down(FIRST);
    names.awaitMetric("holdfast_refresh_lag_seconds [1-9].*");
    names.awaitMetric("holdfast_refresh_due_names 1001.0");

    one.replica().lead();

    names.awaitMetric("holdfast_refresh_due_names 0.0");
    assertThat(names.answer(WEB)).containsExactly(SECOND);
    assertThat(drift().getSummary().getConditionsList())
        .extracting(
            ConditionCount::getKind, ConditionCount::getCount, ConditionCount::getNeedsAttention)
        .containsExactly(
            tuple(CONDITION_KIND_ON_FALLBACK, 1000L, false),
            tuple(CONDITION_KIND_DEGRADED, 1L, false));
  }

  @Test
  void aConditionHasTheStepThatChoseAndShowsOldVerdictsAsOld() {
    names.enact(pooled(WEB, FIRST, SECOND));
    names.down(FIRST);
    names.awaitAnswer(WEB, SECOND);
    assertThat(names.condition(WEB).getValuesList()).noneMatch(ValueState::getOld);

    one.replica().skip(Duration.ofMinutes(2));

    NameCondition web = list(ListConditionsRequest.newBuilder()).getNames(0);
    assertThat(web.getChoicesList())
        .extracting(it -> it.getStep())
        .containsExactly("fallback-pool");
    assertThat(web.getValuesList()).allMatch(ValueState::getOld);
    assertThat(web.getValues(0).getHealth()).isEqualTo(VALUE_HEALTH_DOWN);
    assertThat(web.getNextStep()).startsWith("Start a planner");
  }

  @Test
  void aFailingRefreshIsCountedAndTriedAgain() {
    one.replica()
        .fail(request ->
            request.command() instanceof Command.Refresh
                ? Optional.of(CompletableFuture.failedFuture(new IllegalStateException("broken")))
                : Optional.empty());
    names.down(FIRST);
    names.awaitMetric("holdfast_refresh_failures_total [1-9].*");
    assertThat(list(ListConditionsRequest.newBuilder()).getNames(0).getObstacle())
        .isEqualTo(CONDITION_OBSTACLE_REFRESH_DUE);

    one.replica().fail(_ -> Optional.empty());

    names.awaitAnswer(WEB, SECOND);
  }

  @Test
  void aNameWithOnlyDeadBackendsIsShownWhileItAlsoWaitsForAPlan() {
    names.seal(pooled(WEB, THIRD));
    names.down(FIRST, SECOND);

    NameCondition web = list(ListConditionsRequest.newBuilder()).getNames(0);

    assertThat(web.getObstacle()).isEqualTo(CONDITION_OBSTACLE_POLICY);
    assertThat(web.getValuesList())
        .extracting(ValueState::getValue, ValueState::getHealth, ValueState::getAnswered)
        .containsExactly(
            tuple(FIRST, VALUE_HEALTH_DOWN, true), tuple(SECOND, VALUE_HEALTH_DOWN, true));
    assertThat(drift().getEntriesList())
        .extracting(DriftEntry::getCause)
        .containsExactly(DRIFT_CAUSE_HEALTH_UNKNOWN);
    assertThat(drift().getSummary().getConditions(0).getNeedsAttention()).isTrue();
    names.awaitMetric("holdfast_condition_names.condition=\"answers-dead\",zone=\"example.\". 1.0");

    names.up(FIRST, SECOND);
    assertThat(list(ListConditionsRequest.newBuilder()).getNamesList()).isEmpty();
    assertThat(one.node().get("/metrics").body()).doesNotContain("answers-dead");
  }

  @Test
  void aFailOverThatAFreezeOrAGuardHoldsIsDrift() {
    TestRequests.freeze(one.node(), WEB);
    TestRequests.setGuards(one.node(), GuardSettings.newBuilder().setMinAddresses(2));
    names.down(FIRST);
    // The call that makes the node notice the name would report its own start as the time.
    assertThat(drift().getEntriesList()).hasSize(1);
    DriftEntry frozen = drift().getEntries(0);
    assertThat(frozen.getCause()).isEqualTo(DRIFT_CAUSE_FROZEN);

    TestRequests.unfreeze(one.node(), WEB);
    assertThat(drift().getEntriesList())
        .extracting(DriftEntry::getCause, DriftEntry::getRule, DriftEntry::getSince)
        .containsExactly(tuple(DRIFT_CAUSE_REMOVAL_LIMITED, "min-addresses", frozen.getSince()));

    TestRequests.setGuards(one.node(), GuardSettings.newBuilder());
    names.awaitAnswer(WEB, SECOND);
    assertThat(drift().getEntriesList()).isEmpty();
  }

  @Test
  void pagesHaveTheWorstNamesFirstAndNormalOnesOnlyByName() {
    names.up(THIRD);
    names.enact(pooled("a.example.", THIRD), pooled("z.example.", FIRST));
    names.down(FIRST);
    names.awaitAnswer(WEB, SECOND);
    var request = ListConditionsRequest.newBuilder().setZone("example.");
    List<NameCondition> listed = new ArrayList<>();

    do {
      request.getPageBuilder().setPageSize(1);
      ListConditionsResponse page = list(request);
      listed.addAll(page.getNamesList());
      request.getPageBuilder().setPageToken(page.getNextPageToken());
    } while (!request.getPage().getPageToken().isEmpty());

    assertThat(listed).extracting(NameCondition::getName).containsExactly("z.example.", WEB);
    assertThat(list(request.addNames("a.example.").addNames("example.")).getNamesList())
        .extracting(NameCondition::getKind)
        .containsExactly(CONDITION_KIND_NORMAL);
    Failures.of(Failure.NotFound.class, () -> list(request.setZone("exmaple.")));
  }

  @Test
  void aPlanThatIsOlderThanAFailOverStillWaitsAndItsWatchSeesItsChecksAndItsEnactment() {
    long plan = names.seal(pooled(WEB, THIRD));
    Iterator<WatchPlansResponse> watch =
        one.node()
            .plans()
            .withDeadlineAfter(1, TimeUnit.MINUTES)
            .watchPlans(
                WatchPlansRequest.newBuilder()
                    .setAfterRevision(one.replica().applied().state().revision())
                    .setWithRuleChanges(true)
                    .build());
    names.down(FIRST);
    names.awaitAnswer(WEB, SECOND);
    names.up(THIRD);
    assertThat(drift().getEntriesList())
        .extracting(DriftEntry::getCause)
        .containsExactly(DRIFT_CAUSE_WAITING_FOR_ENACTOR);

    one.planner().enactAll(plan);

    List<WatchPlansResponse> seen =
        Stream.generate(watch::next)
            .filter(it -> it.getRulesChanged() || it.getEventsCount() > 0)
            .limit(2)
            .toList();
    assertThat(seen.getFirst().getRulesChanged()).isTrue();
    assertThat(seen.getLast().getEventsList())
        .extracting(PlanEvent::getKind, it -> it.getPlan().getGeneration())
        .containsExactly(tuple(PlanEvent.Kind.KIND_ENACTED, plan));
    assertThat(drift().getEntriesList()).isEmpty();
  }

  @Test
  void aChangeByHandOutlastsThePlansOfTheSameFilesUntilItIsGivenBack() {
    one.node().recordSets().putRecordSets(TestRequests.putMessage(WEB, THIRD));
    names.down(FIRST);
    names.enact(pooled(WEB, FIRST + " " + SECOND));
    assertThat(names.answer(WEB)).containsExactly(THIRD);

    GiveBackResponse given =
        one.node()
            .recordSets()
            .giveBack(GiveBackRequest.newBuilder().addNames(WEB).addNames("wbe.example.").build());
    names.enact(pooled(WEB, FIRST + " " + SECOND));

    assertThat(given.getNamesList()).containsExactly(WEB);
    assertThat(given.getUnchangedList()).containsExactly("wbe.example.");
    assertThat(names.answer(WEB)).containsExactly(SECOND);
  }

  private ListConditionsResponse list(ListConditionsRequest.Builder request) {
    return ConditionServiceGrpc.newBlockingStub(one.node().channel())
        .listConditions(request.build());
  }

  private ListDriftResponse drift() {
    return PlannerServiceGrpc.newBlockingStub(one.node().channel())
        .listDrift(ListDriftRequest.getDefaultInstance());
  }
}
