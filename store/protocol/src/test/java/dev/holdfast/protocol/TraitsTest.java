package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Admission;
import dev.holdfast.protocol.traits.Priority;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.traits.Work;
import dev.holdfast.protocol.write.OldPlanners;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.zone.Serial;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: the traits that depend on a command's arguments or on the state. [PermissionsTest] has the
/// roles, and [AuditingTest] has the subjects.
class TraitsTest {

  private static final DomainName ZONE = DomainName.of("example.");

  private final StoreFixture store = new StoreFixture();

  /// A client sends them without waiting for each other, so they must keep their order.
  @Test
  void theStepsOfAnImportShareAQueue() {
    assertThat(
            List.<Command>of(
                new Command.StageRecordSets(1, 0, List.of()),
                new Command.SealPlan(1, Digest.ofContent(new byte[0]), 0, 0),
                new Command.ImportZone(ZONE, StoreFixture.SOA, Serial.FIRST, 1, List.of()),
                new Command.AbandonPlan(1)))
        .extracting(it -> of(it).priority())
        .containsOnly(Priority.LARGE);
  }

  @Test
  void aFailOverAndARepairDoNotWaitBehindPlans() {
    assertThat(of(new Command.Refresh(List.of())).priority()).isEqualTo(Priority.REFRESH);
    assertThat(of(new Command.AbortRollOut(ZONE, 1)).priority()).isEqualTo(Priority.FAST);
    assertThat(of(new Command.OpenPlan()).priority()).isEqualTo(Priority.BULK);
  }

  @Test
  void onlyASmallSliceOfAPlanSharesAnEntry() {
    assertThat(
            List.<Command.Scope>of(
                new Command.Scope.Named(names(100)),
                new Command.Scope.Named(names(101)),
                new Command.Scope.All()))
        .extracting(
            it -> of(new Command.EnactPlan(1, it, Command.Mode.ATOMIC, List.of())).priority())
        .containsExactly(Priority.BULK, Priority.LARGE, Priority.LARGE);
  }

  @Test
  void aTransactionAddsDataOnlyIfOneOfItsBranchesPuts() {
    var put = new Command.Put(ZONE, StoreFixture.a(1));
    var puts = new Command.Branch(List.of(put), List.of());
    var deletes =
        new Command.Branch(List.of(), List.of(new Command.Deletion(ZONE, Optional.empty())));

    for (Command command : List.of(transaction(puts, deletes), transaction(deletes, puts))) {
      assertThat(of(command).admission().addsData()).isTrue();
      assertThat(((Work.Direct) of(command).work()).puts()).containsExactly(put);
    }
    assertThat(of(new Command.OpenPlan()).admission().addsData()).isTrue();
    assertThat(List.of(transaction(deletes, deletes), new Command.AbandonPlan(1)))
        .noneMatch(it -> of(it).admission().addsData());
  }

  @Test
  void aFullHeapAdmitsOnlyTheFreezeOfTheStoreOrOfOneOfItsZones() {
    store.zone("example.");

    assertThat(
            List.<Command.Held>of(
                new Command.Held.WholeStore(),
                new Command.Held.WholeZone(ZONE),
                new Command.Held.WholeZone(DomainName.of("test.")),
                new Command.Held.Endpoints(names(1))))
        .extracting(it -> of(new Command.Freeze(it)).admission())
        .containsExactly(
            Admission.ALWAYS, Admission.ALWAYS, Admission.DURING_ALARMS, Admission.DURING_ALARMS);
  }

  @Test
  void aFullHeapAdmitsOnlyASmallOverride() {
    assertThat(List.of(names(10), names(11)))
        .extracting(it ->
            of(new Command.GrantOverride(List.of(NeverEmpty.RULE), it, Duration.ofMinutes(1), 1))
                .admission())
        .containsExactly(Admission.ALWAYS, Admission.DURING_ALARMS);
  }

  @Test
  void aRefreshNeedsFreeHeapWhileItLengthensHistories() {
    int format = Feature.FAIL_OVER_ROOM.format();

    assertThat(List.of(State.begunIn(format - 1), State.begunIn(format)))
        .extracting(it -> Traits.of(new Command.Refresh(names(1)), it).admission())
        .containsExactly(Admission.DURING_ALARMS, Admission.ALWAYS);
  }

  @Test
  void onlyAFailedGateRestoresNames() {
    assertThat(List.of(GateAnswer.Verdict.FAILED, GateAnswer.Verdict.PASSED))
        .extracting(
            it -> of(new Command.ReportGate(ZONE, 1, new GateAnswer(it, "", Instant.EPOCH))).work())
        .containsExactly(new Work.Aborting(ZONE), Work.LITTLE);
  }

  @Test
  void aFullHeapAdmitsOnlyAReportThatAddsNoEntry() {
    var zones = List.of(new Command.ReportedZone(ZONE, ""));
    var drifts =
        List.of(new Command.ReportedDrift(ZONE, new Drift(Drift.Cause.CHANGED_BY_HAND, "")));

    assertThat(
            List.of(
                report(List.of(), List.of()), report(zones, List.of()), report(List.of(), drifts)))
        .extracting(it -> of(it).admission())
        .containsExactly(Admission.ALWAYS, Admission.DURING_ALARMS, Admission.DURING_ALARMS);
  }

  @ParameterizedTest
  @CsvSource({"HEALTH, true", "FILES, false"})
  void everyStepOfAHealthPlanIsRecognised(PlanOrigin.Source source, boolean isHealth) {
    long plan =
        store.plan(source, List.of(new Command.Desired(ZONE, RecordSets.of(StoreFixture.a(1)))));

    assertThat(
            List.of(
                new Command.OpenPlan(store.state().plans().find(plan).map(Plan::origin)),
                new Command.StageRecordSets(plan, 0, List.of()),
                new Command.SealPlan(plan, Digest.ofContent(new byte[0]), 0, 0),
                store.enact(plan, Command.Mode.ATOMIC)))
        .extracting(it -> OldPlanners.isForHealthPlan(Request.of("planner", it), store.state()))
        .containsOnly(isHealth);
  }

  private static Command report(
      List<Command.ReportedZone> zones, List<Command.ReportedDrift> drifts) {
    return new Command.ReportPlanner(
        "one", new PlannerStatus.Summary("", 0, 0), true, zones, List.of(), drifts, List.of());
  }

  private Traits of(Command command) {
    return Traits.of(command, store.state());
  }

  private static List<DomainName> names(int count) {
    return IntStream.range(0, count).mapToObj(it -> DomainName.of("n" + it + ".example.")).toList();
  }

  private static Command transaction(Command.Branch then, Command.Branch otherwise) {
    return new Command.Transact(List.of(), then, otherwise, List.of());
  }
}
