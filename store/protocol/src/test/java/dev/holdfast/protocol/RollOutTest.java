package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.cname;
import static dev.holdfast.protocol.StoreFixture.only;
import static dev.holdfast.rollout.GateAnswer.Verdict.FAILED;
import static dev.holdfast.rollout.GateAnswer.Verdict.PASSED;
import static dev.holdfast.rollout.GateAnswer.Verdict.UNCLEAR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.guard.Guard;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Variant;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.Serial;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Staged rollouts: what fits into a stage, which verdicts count, and what an abort restores.
class RollOutTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final Duration WAIT = Duration.ofMinutes(10);
  private static final Gate URL = Gate.http("http://127.0.0.1:1/gate");

  /// With its apex, the zone has 200 endpoints, so the stages change 2, 18 and all other names.
  private static final int NAMES = 199;

  private static final RecordSets OLD = only(a(1, 2));
  private static final RecordSets NEW = only(a(8, 9));
  private static final Pools OLD_POOLS = ZoneGuardTest.pools(a(1, 2), a(3));

  private final StoreFixture store = StoreFixture.withZone();

  @BeforeEach
  void fillZone() {
    enact(plan(PlanOrigin.Source.FILES, 0, NAMES, OLD, OLD_POOLS));
    policy(WAIT, URL);
  }

  private static Command policyOf(Duration wait, Gate gate) {
    return new Command.SetRollOutPolicy(
        ZONE, Optional.of(new RollOutPolicy(List.of(1, 10, 100), wait, gate)));
  }

  private void policy(Duration wait, Gate gate) {
    assertThat(store.refusals(policyOf(wait, gate))).isEmpty();
  }

  private static String name(int number) {
    return "n%03d.example.".formatted(number);
  }

  private static List<Command.Desired> desired(int from, int to, RecordSets contents, Pools pools) {
    return IntStream.range(from, to)
        .mapToObj(it -> new Command.Desired(DomainName.of(name(it)), contents, pools))
        .toList();
  }

  /// All plans of the fixture's planner come from the same files.
  private long plan(PlanOrigin.Source source, int from, int to, RecordSets contents, Pools pools) {
    return store.plan(source, desired(from, to, contents, pools));
  }

  private long change() {
    return plan(PlanOrigin.Source.FILES, 0, NAMES, NEW, ZoneGuardTest.pools(a(8, 9)));
  }

  private long byPerson(int from, int to, RecordSets contents) {
    long generation = ((Outcome.PlanOpened) store.apply(new Command.OpenPlan())).generation();
    store.seal(generation, desired(from, to, contents, Pools.NONE));
    return generation;
  }

  private int enact(long plan) {
    return ((Outcome.PlanEnacted) store.apply(store.enact(plan, Command.Mode.INDEPENDENT)))
        .enacted();
  }

  private RollOut rollOut() {
    return store.state().zones().find(ZONE).orElseThrow().rollOut().orElseThrow();
  }

  private Command report(GateAnswer.Verdict verdict) {
    return new Command.ReportGate(
        ZONE, rollOut().stage().step(), new GateAnswer(verdict, "text", store.now()));
  }

  private void pass() {
    store.pass(WAIT);
    assertThat(((Outcome.RollOutMoved) store.apply(report(PASSED))).hasPassed()).isTrue();
  }

  private long holding(RecordSets contents) {
    return IntStream.range(0, NAMES)
        .filter(it -> store.contents(name(it)).equals(contents))
        .count();
  }

  private Guard.Violation violation(Command command) {
    return ((Refusal.GuardBroken) store.apply(command).refusals().getFirst()).violation();
  }

  @Test
  void aPlanGoesLiveStageByStage() {
    long plan = change();
    for (int live : List.of(2, 20, NAMES)) {
      enact(plan);
      assertThat(enact(plan)).isZero();
      assertThat(holding(NEW)).isEqualTo(live);
      assertThat(rollOut().isRunning()).isTrue();
      pass();
    }
    assertThat(rollOut().phase()).isEqualTo(RollOut.Phase.DONE);
    assertThat(rollOut().copies()).isEmpty();
    assertThat(enact(byPerson(0, NAMES, OLD))).isEqualTo(2);
  }

  @Test
  void theAuditLogHasWhatDecidesAndNoneOfTheWaiting() {
    long plan = change();
    enact(plan);
    long first = store.state().audit().last();
    Command late = report(PASSED);

    enact(plan);
    store.apply(report(GateAnswer.Verdict.UNCLEAR));
    pass();
    assertThat(store.refusals(late)).isNotEmpty();
    store.apply(report(GateAnswer.Verdict.FAILED));

    assertThat(store.state().audit().after(first))
        .extracting(AuditEntry::command)
        .containsExactly("ReportGate", "ReportGate");
  }

  @Test
  void aStageThatIsNotFullEndsTheRollOut() {
    enact(byPerson(0, 1, NEW));
    pass();
    assertThat(rollOut().progress().end().orElseThrow().endpoints()).isEqualTo(1);
    assertThat(rollOut().phase()).isEqualTo(RollOut.Phase.DONE);
  }

  @Test
  void anAtomicPlanAndAnImportMustFitIntoTheStage() {
    long plan = byPerson(0, 3, NEW);
    assertThat(violation(store.enact(plan, Command.Mode.ATOMIC)))
        .isEqualTo(new Guard.Violation.LargerThanStage(1, 2, 3));
    assertThat(
            violation(
                new Command.ImportZone(ZONE, StoreFixture.SOA, Serial.FIRST, plan, List.of())))
        .isEqualTo(new Guard.Violation.LargerThanStage(1, 2, 3));
    assertThat(store.refusals(store.enact(byPerson(0, 2, NEW), Command.Mode.ATOMIC))).isEmpty();
    assertThat(violation(store.enact(byPerson(5, 6, NEW), Command.Mode.ATOMIC)))
        .isEqualTo(new Guard.Violation.StageFull(1, 3, 2, 2));
  }

  @Test
  void anotherChangeStartsAtTheFirstStageButARepeatOfTheSameFilesGoesOn() {
    enact(change());
    pass();
    assertThat(enact(change())).isEqualTo(2 + 18);
    pass();
    assertThat(enact(byPerson(100, NAMES, only(a(7))))).isEqualTo(2);
    assertThat(rollOut().copies()).hasSize(22);
  }

  @Test
  void aStageThatSeveralChangesShareIsRepeated() {
    enact(byPerson(0, 1, only(a(7))));
    long plan = byPerson(1, NAMES, NEW);
    assertThat(enact(plan)).isEqualTo(1);
    pass();
    assertThat(enact(plan)).isEqualTo(2);
    pass();
    assertThat(enact(plan)).isEqualTo(18);
  }

  @Test
  void aPassCountsOnceAndOnlyIfItWasAskedForAfterTheWait() {
    long plan = change();
    enact(plan);
    store.pass(WAIT.minusSeconds(1));
    Command early = report(PASSED);
    store.pass(Duration.ofSeconds(1));
    store.apply(early);
    store.apply(report(UNCLEAR));
    assertThat(enact(plan)).isZero();

    Command inTime = report(PASSED);
    Command failure = report(FAILED);
    assertThat(store.refusals(inTime)).isEmpty();
    store.pass(WAIT);
    assertThat(store.refusals(inTime)).containsExactly("stale-verdict zone example.");
    assertThat(store.refusals(failure)).containsExactly("stale-verdict zone example.");
    assertThat(enact(plan)).isEqualTo(18);
  }

  @Test
  void aLaterChangeOutdatesAPassButNotAFailure() {
    enact(byPerson(0, 1, NEW));
    store.pass(WAIT);
    Command passed = report(PASSED);
    Command failed = report(FAILED);
    enact(byPerson(1, 2, NEW));
    assertThat(store.refusals(passed)).containsExactly("stale-verdict zone example.");
    assertThat(store.refusals(failed)).isEmpty();
    assertThat(holding(OLD)).isEqualTo(NAMES);
  }

  @Test
  void aStageWaitsUntilTheReplacedAnswersHaveExpired() {
    policy(Duration.ofSeconds(1), URL);
    long plan = change();
    enact(plan);
    store.pass(Duration.ofSeconds(60));
    store.apply(report(PASSED));
    assertThat(enact(plan)).isZero();
    store.pass(Duration.ofSeconds(1));
    store.apply(report(PASSED));
    assertThat(enact(plan)).isEqualTo(18);
  }

  @Test
  void anAbortRestoresAllStagesWithTheirPoolsAndHoldsPlansUntilTheResume() {
    long plan = change();
    enact(plan);
    pass();
    enact(plan);
    enact(plan(PlanOrigin.Source.HEALTH, 0, 1, only(a(8)), Pools.NONE));
    store.apply(report(FAILED));

    assertThat(holding(OLD)).isEqualTo(NAMES);
    assertThat(store.live(name(0))).isEqualTo(store.state().lastGeneration());
    assertThat(store.state().zones().at(DomainName.of(name(0))).pools()).isEqualTo(OLD_POOLS);
    assertThat(enact(plan)).isZero();
    assertThat(violation(store.enact(byPerson(500, 501, NEW), Command.Mode.ATOMIC)))
        .isEqualTo(new Guard.Violation.RollOutAborted(rollOut().id()));
    assertThat(store.refusals(new Command.SetRollOutPolicy(ZONE, Optional.empty())))
        .containsExactly("not-resumed zone example.");
    assertThat(store.refusals(new Command.ResumeRollOut(ZONE, 1)))
        .containsExactly("no-such-rollout zone example.");

    store.apply(new Command.ResumeRollOut(ZONE, rollOut().id()));
    assertThat(enact(plan)).isEqualTo(2);
  }

  @Test
  void anAbortLeavesChangesByHandAndRestoresFrozenNamesLater() {
    enact(change());
    store.apply(store.put(name(0), a(5)));
    Command.Held frozen = new Command.Held.Endpoints(List.of(DomainName.of(name(1))));
    store.apply(new Command.Freeze(frozen));
    Command abort = new Command.AbortRollOut(ZONE, rollOut().id());

    assertThat(((Outcome.RollOutMoved) store.apply(abort)).notRestored()).isEqualTo(1);
    store.apply(new Command.Unfreeze(frozen));
    assertThat(((Outcome.RollOutMoved) store.apply(abort)).endpoints()).isEqualTo(1);

    assertThat(store.contents(name(0))).isEqualTo(only(a(5)));
    assertThat(store.contents(name(1))).isEqualTo(OLD);
    assertThat(store.refusals(abort)).containsExactly("no-such-rollout zone example.");
  }

  @Test
  void anAbortRestoresAnAliasAfterItsDeletedTarget() {
    store.apply(store.put("alias.example.", cname(name(0))));
    long plan = store.plan("alias.example.", NEW, name(0), RecordSets.NONE);
    long override = store.grant(1, "never-empty", name(0));
    store.apply(
        new Command.EnactPlan(
            plan, new Command.Scope.All(), Command.Mode.ATOMIC, List.of(override)));
    assertThat(store.contents(name(0))).isEqualTo(RecordSets.NONE);

    store.apply(report(FAILED));

    assertThat(store.contents("alias.example.")).isEqualTo(only(cname(name(0))));
    assertThat(store.contents(name(0))).isEqualTo(OLD);
  }

  @Test
  void anAbortTakesBackVariantsThatTheRollOutHasAdded() {
    Variant near =
        new Variant(
            new Clients(List.of(), List.of(new GeoLocation("EU"))), a(7).rdata(), List.of());
    RecordSets varied =
        only(new RecordSet(RecordType.A, 60, a(1, 2).rdata(), List.of(), List.of(near)));
    assertThat(enact(byPerson(0, 1, varied))).isEqualTo(1);
    store.apply(report(FAILED));
    assertThat(store.contents(name(0))).isEqualTo(OLD);
  }

  @Test
  void failOversAndNewNamesNeverWaitButAHealthPlanCannotCarryNewContents() {
    enact(change());
    assertThat(enact(byPerson(500, 510, NEW))).isEqualTo(10);
    assertThat(enact(plan(PlanOrigin.Source.HEALTH, 2, NAMES, NEW, Pools.NONE))).isZero();
    assertThat(enact(plan(PlanOrigin.Source.HEALTH, 2, NAMES, only(a(2)), Pools.NONE)))
        .isEqualTo(NAMES - 2);
    store.apply(report(FAILED));
    assertThat(enact(plan(PlanOrigin.Source.HEALTH, 0, NAMES, only(a(3)), Pools.NONE)))
        .isEqualTo(NAMES);
  }

  @Test
  void anOverrideSkipsTheStagesAndNoAbortUndoesThat() {
    enact(change());
    long fix = byPerson(0, NAMES, only(a(7)));
    long override = store.grant(1, RollOutPolicy.RULE, "example.");
    store.apply(
        new Command.EnactPlan(
            fix, new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of(override)));
    store.apply(report(FAILED));
    assertThat(holding(only(a(7)))).isEqualTo(NAMES);
    assertThat(store.state().overrides().get(override).usesLeft()).isZero();
  }

  private Command approve(Long... overrides) {
    return new Command.ApproveStage(ZONE, rollOut().stage().step(), List.of(overrides));
  }

  @Test
  void anApprovalNeedsItsOwnGateAndTheWaitOrElseAnOverride() {
    long plan = change();
    enact(plan);
    assertThat(store.apply(approve()).refusals()).containsExactly(new Refusal.GateDecides(ZONE));
    policy(WAIT, Gate.APPROVAL);
    assertThat(store.apply(approve()).refusals())
        .containsExactly(new Refusal.StageNotDue(ZONE, store.now().plus(WAIT)));
    store.pass(WAIT);
    assertThat(store.apply(report(PASSED)).refusals())
        .containsExactly(new Refusal.NeedsApproval(ZONE));
    Command approval = approve();
    assertThat(store.refusals(approval)).isEmpty();
    assertThat(store.refusals(approval)).containsExactly("stale-verdict zone example.");
    assertThat(enact(plan)).isEqualTo(18);
    assertThat(store.refusals(approve(store.grant(1, RollOutPolicy.RULE, "example.")))).isEmpty();
    assertThat(enact(plan)).isEqualTo(NAMES - 20);
  }

  @Test
  void onlyAnAdministratorOfTheStoreSetsAnAddress() {
    store.apply(new Command.GrantRole(new Grant(new Principal("root"), Role.ADMIN, Scope.STORE)));
    store.apply(
        new Command.GrantRole(
            new Grant(new Principal("someone"), Role.ADMIN, new Scope.OneZone(ZONE))));
    store.apply("root", "", new Command.EnableAccess());
    assertThat(store.apply(policyOf(WAIT, URL)).refusals())
        .singleElement()
        .isInstanceOf(Refusal.RoleMissing.class);
    policy(WAIT, Gate.APPROVAL);
  }

  @Test
  void earlierFormatsListTheRulesOfTheirReleases() {
    store.format(5);
    Command grant = new Command.GrantOverride(List.of("other"), List.of(ZONE), WAIT, 1);
    assertThat(store.apply(grant).refusals().getFirst().message())
        .doesNotContain(RollOutPolicy.RULE);
  }

  @Test
  void aPolicyMustHaveGrowingSharesAndAPlainAddress() {
    for (List<Integer> shares :
        List.of(List.<Integer>of(), List.of(0, 100), List.of(10, 10, 100), List.of(1, 10))) {
      assertThatIllegalArgumentException().isThrownBy(() -> new RollOutPolicy(shares, WAIT, URL));
    }
    for (String url : List.of("", "file:///gate", "http://ada:secret@127.0.0.1/", "http://a b/")) {
      assertThatIllegalArgumentException().isThrownBy(() -> Gate.http(url));
    }
  }
}
