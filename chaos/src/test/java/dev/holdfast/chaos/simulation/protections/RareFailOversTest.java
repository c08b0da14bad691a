package dev.holdfast.chaos.simulation.protections;

import static dev.holdfast.chaos.simulation.protections.Catalogue.SHOP;
import static dev.holdfast.chaos.simulation.protections.Script.fixed;
import static dev.holdfast.chaos.simulation.protections.Script.name;
import static dev.holdfast.chaos.simulation.protections.Script.pooled;
import static dev.holdfast.chaos.simulation.protections.Script.site;
import static dev.holdfast.chaos.simulation.protections.Stated.Policy.FAIL_CLOSED;
import static dev.holdfast.chaos.simulation.protections.Stated.Policy.FAIL_OPEN;
import static dev.holdfast.chaos.simulation.protections.Stated.Policy.KEEP_LAST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Scope;
import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.QuietAgents;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Failovers that few random runs have. `MutantsIT` runs each script with the bug that it must
/// find.
@ExtendWith(QuietAgents.class)
public class RareFailOversTest {
  private static final String OWN = "127.9.5.1";
  private static final Duration RENEWAL = Duration.ofSeconds(15);

  /// A run at rest in which `n1` has this record.
  private static Script startWith(int planners, Stated record) {
    Script run = new Script(planners);
    run.write("n1", record);
    run.agents.rest();
    return run;
  }

  private static Map<RecordType, Stated> aliasOf(String label) {
    Stated alias = new Stated.Alias(name(label).toString());
    return Map.of(RecordType.A, alias, RecordType.AAAA, alias);
  }

  private static void kill(Script run, List<String> servers) {
    run.world.dead().addAll(servers);
    run.agents.rest();
  }

  private static void drain(Script run, String address, boolean isForced) {
    run.operator.send(
        new Command.Drain(
            List.of(new Network(Catalogue.bytes(address), 32)),
            List.of(Scope.STORE),
            Optional.empty(),
            isForced));
  }

  private static void requireTwoAddresses(Script run) {
    run.operator.setGuards(SHOP, OptionalInt.of(2), OptionalInt.empty(), Optional.empty());
  }

  @Test
  public void theLastReportToExpireDoesNotDecide() {
    Script run = startWith(2, pooled(FAIL_OPEN, OWN, List.of(site(1, 1), site(2, 1))));
    run.world.unreachable(run.agents.planner(1).caller()).addAll(site(1, 1));
    run.agents.rest();

    run.agents.planner(0).pause();
    run.agents.keepChecking(2, RENEWAL);
    run.agents.planner(1).pause();
    run.agents.keepChecking(2, RENEWAL);
    // A new leader looks at all names, while only the blind planner's report has not expired.
    run.store.changeLeader();
    run.agents.keepChecking(4, RENEWAL);

    assertThat(run.addresses("n1")).containsExactlyElementsOf(site(1, 1));
  }

  @Test
  public void aDeadAddressThatAGuardKeepsIsNoHeavierThanTheSpare() {
    Stated.Pooled record = pooled(FAIL_OPEN, OWN, List.of(site(1, 2), site(2, 1)));
    record.weights().putAll(Map.of("127.9.1.1", 70, "127.9.1.2", 30));
    Script run = startWith(1, record);
    requireTwoAddresses(run);

    kill(run, site(1, 2));

    assertThat(run.addresses("n1")).hasSize(2).containsAll(site(2, 1));
    assertThat(run.judges.view().at(name("n1")).weights()).isEmpty();
  }

  @Test
  public void theHealthyShareOfAPoolCountsByWeight() {
    Stated.Pooled record = pooled(FAIL_OPEN, OWN, List.of(site(1, 3), site(2, 1)));
    record.weights().put("127.9.1.3", 5);
    Script run = startWith(1, record);

    kill(run, site(1, 2));

    assertThat(run.addresses("n1")).containsExactly("127.9.1.3");
  }

  @Test
  public void aDrainSparesTheLastWorkingAddress() {
    Script run = startWith(1, pooled(FAIL_OPEN, OWN, List.of(site(1, 2))));
    kill(run, site(1, 1));

    drain(run, "127.9.1.2", false);
    run.agents.rest();

    assertThat(run.addresses("n1")).containsExactly("127.9.1.2");
  }

  @Test
  public void aWiderRoleBringsNoDeadBackendBack() {
    Script run = startWith(2, pooled(FAIL_OPEN, OWN, List.of(site(1, 2))));
    run.agents.enableAccess();
    run.agents.planner(0).toggleRole(new Scope.OneZone(SHOP));
    run.agents.planner(0).toggleRole(Scope.STORE);
    Fleet.PlannerProcess paused = run.agents.planner(1);
    paused.pause();
    paused.toggleRole(Scope.STORE);
    paused.toggleRole(new Scope.OneZone(Catalogue.BRAND));
    kill(run, site(1, 1));

    // The planner's report has not expired, and its vote stands in the other zone.
    paused.toggleRole(Scope.STORE);
    run.agents.round();

    assertThat(run.addresses("n1")).containsExactly("127.9.1.2");
  }

  @Test
  public void aReportThatWasOvertakenBringsNoDeadBackendBack() {
    Stated.Pooled record = pooled(FAIL_OPEN, OWN, List.of(site(1, 2)));
    Script run = startWith(1, record);
    Reporter planner = new Reporter("planner-1", "planner-1");
    Probe probe = record.probe("127.9.1.1");
    Checks.Result success = run.world.reports().of(planner).get(probe);
    kill(run, site(1, 1));
    run.agents.planner(0).pause();

    Checks.send(run.judges, new Reports.Part(planner, Map.of(probe, success), List.of()));
    run.agents.round();

    assertThat(run.addresses("n1")).doesNotContain("127.9.1.1");
  }

  @Test
  public void aForcedDrainBringsNoDeadBackendBackWhileVerdictsAreOld() {
    Script run = startWith(1, pooled(FAIL_OPEN, OWN, List.of(site(1, 1), site(2, 2))));
    kill(run, site(2, 1));
    run.agents.planner(0).pause();
    run.world.pass(Reports.MINUTE);

    drain(run, "127.9.1.1", true);
    run.agents.rest();

    assertThat(run.addresses("n1")).containsExactly("127.9.2.2");
  }

  @Test
  public void noSpareStaysOnceAllBackendsAreHealthy() {
    Script run = startWith(1, pooled(FAIL_OPEN, OWN, List.of(site(1, 1), site(2, 2))));
    requireTwoAddresses(run);
    kill(run, site(1, 1));

    run.world.dead().clear();
    run.agents.rest();

    assertThat(run.addresses("n1")).containsExactlyElementsOf(site(1, 1));
  }

  @Test
  public void aNewNameWaitsWhileItWouldHideAWorkingWildcard() {
    Script run = new Script(1);
    run.write("a.w", pooled(FAIL_CLOSED, OWN, List.of(site(2, 2))));
    kill(run, site(2, 2));
    assertThat(run.waiting()).containsExactly(name("a.w"));

    run.world.dead().clear();
    run.agents.rest();

    assertThat(run.addresses("a.w")).containsExactlyElementsOf(site(2, 2));
  }

  @Test
  public void aNewNameBelowADeadWildcardDoesNotFailClosed() {
    Script run = new Script(1);
    run.write("*.w", pooled(FAIL_OPEN, OWN, List.of(site(1, 2))));
    kill(run, site(1, 3));

    run.write("a.w", pooled(FAIL_CLOSED, OWN, List.of(site(1, 3))));
    run.agents.rest();
    assertThat(run.addresses("a.w")).isNotEmpty();

    run.operator.allowFailingClosed(List.of(name("a.w")));
    run.agents.rest();
    assertThat(run.judges.view().source(name("a.w")).addresses()).isEmpty();
  }

  @Test
  public void theDeletionOfTheOnlyOpenFamilyWaitsUntilTheClosedOneIsRepaired() {
    Stated closing = pooled(FAIL_CLOSED, OWN, List.of(site(1, 2)));
    Stated other = Stated.Fixed.of(60, Catalogue.servers(RecordType.AAAA, 2, 1));
    Script run = new Script(1);
    run.write("n1", Map.of(RecordType.A, closing, RecordType.AAAA, other));
    run.agents.rest();
    kill(run, site(1, 2));
    assertThat(run.operator.repairClosedRecords(run.files())).isFalse();

    run.write("n1", closing);
    run.agents.rest();
    assertThat(run.waiting()).containsExactly(name("n1"));

    assertThat(run.operator.repairClosedRecords(run.files())).isTrue();
    run.agents.rest();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void anEditWaitsForTheClientsOfARuleThatItRemoves() {
    Script run =
        startWith(
            1,
            new Stated.Pooled(
                30,
                List.of(site(1, 2)),
                site(3, 2),
                OWN,
                KEEP_LAST,
                "/health",
                Catalogue.RISE,
                new TreeMap<>()));
    kill(run, site(1, 2));

    run.write("n1", fixed(2));
    run.agents.rest();

    assertThat(run.addresses("n1")).containsAll(site(3, 2));
  }

  @Test
  public void aRollBackDoesNotWaitForDeadBackends() {
    Script run = startWith(1, pooled(FAIL_OPEN, OWN, List.of(site(1, 2))));
    run.write("n1", pooled(FAIL_OPEN, OWN, List.of(site(2, 2))));
    run.write("n2", pooled(FAIL_OPEN, OWN, List.of(site(1, 2))));
    kill(run, site(1, 2));

    run.operator.rollBack(new Command.Selection.Endpoints(List.of(name("n1"))));

    assertThat(run.addresses("n1")).containsExactlyElementsOf(site(1, 2));
  }

  @Test
  public void anEditMovesNoClientOnAnOldVerdict() {
    Script run = startWith(1, pooled(FAIL_OPEN, OWN, List.of(site(1, 2), site(2, 2))));
    run.write("n1", pooled(FAIL_OPEN, OWN, List.of(site(2, 2), site(1, 2))));
    run.agents.plan(0, true);
    run.agents.planner(0).pause();
    run.world.pass(Reports.MINUTE);
    run.agents.rest();
    assertThat(run.addresses("n1")).containsExactlyElementsOf(site(1, 2));

    run.agents.repairPlanners();
    run.agents.rest();

    assertThat(run.addresses("n1")).containsExactlyElementsOf(site(2, 2));
  }

  @Test
  public void anOverrideOfNeverEmptyLetsNoPlanEmptyAHealthyNameThatMayFailClosed() {
    Script run = startWith(1, pooled(FAIL_CLOSED, OWN, List.of(site(1, 2))));
    run.operator.grant(List.of("never-empty"), List.of(name("n1")), 1000);
    kill(run, site(1, 2));
    assertThat(run.addresses("n1")).isEmpty();
    run.world.dead().clear();
    run.agents.rest();

    run.write("n1", Map.of(RecordType.TXT, Stated.Fixed.of(60, List.of("token"))));
    run.agents.rest();

    assertThat(run.addresses("n1")).containsExactlyElementsOf(site(1, 2));
  }

  @Test
  public void aScheduleThatNobodyHasReportedKeepsADeadBackendOut() {
    Stated.Pooled record = pooled(FAIL_OPEN, OWN, List.of(site(1, 3)));
    Script run = startWith(1, record);
    kill(run, site(1, 1));
    run.agents.planner(0).pause();

    run.write("n1", record.withOtherSchedule());
    run.operator.submit(run.files(), name("n1")::equals);
    run.agents.rest();
    run.agents.keepChecking(5, RENEWAL);

    assertThat(run.waiting()).isEmpty();
    assertThat(run.addresses("n1")).containsExactly("127.9.1.2", "127.9.1.3");
  }

  /// Enactors get to the plan before the first planner does.
  private static void submitAhead(Script run) {
    run.operator.submit(run.files(), name("n1")::equals);
    run.agents.planner(0).pause();
    run.agents.round();
    run.agents.planner(0).wake();
    run.agents.rest();
  }

  @Test
  public void aNewRuleOfAPersonWaitsForItsChecks() {
    Script run = startWith(1, pooled(FAIL_OPEN, OWN, List.of(site(1, 2))));
    run.write("n1", Catalogue.record(List.of(site(1, 2)), site(3, 2), OWN, FAIL_OPEN, false));

    submitAhead(run);

    assertThat(run.waiting()).isEmpty();
    assertThat(run.addresses("n1")).containsAll(site(3, 2));
  }

  /// The order of seed 106002348.
  @Test
  public void aNewRuleOfAPersonWaitsForPlannersThatAreJustBackFromAPause() {
    Script run = startWith(2, pooled(FAIL_OPEN, OWN, List.of(site(1, 2))));
    run.world.pass(Duration.ofMinutes(2));
    run.agents.planner(0).check();
    run.agents.plan(1, false);
    run.agents.planner(1).pause();
    run.write("n1", Catalogue.record(List.of(site(1, 2)), site(3, 2), OWN, FAIL_OPEN, false));

    submitAhead(run);

    assertThat(run.addresses("n1")).containsAll(site(3, 2));
  }

  @Test
  public void anEditedScheduleKeepsItsVotesIfAnotherZoneRunsItAlready() {
    Script run = new Script(3);
    Stated.Pooled record = pooled(FAIL_OPEN, OWN, List.of(site(2, 2)));
    run.agents.enableAccess();
    for (int number = 0; number < 3; number++) {
      run.agents.planner(number).toggleRole(new Scope.OneZone(number < 2 ? SHOP : Catalogue.BRAND));
      run.agents.planner(number).toggleRole(Scope.STORE);
    }
    DomainName other = DomainName.of("b1." + Catalogue.BRAND);
    run.write(List.of(other), Map.of(RecordType.A, record));
    run.operator.submit(run.files(), other::equals);
    run.agents.rest();
    run.write("n1", record.withOtherSchedule());
    submitAhead(run);

    run.write("n1", record);
    submitAhead(run);

    assertThat(run.waiting()).isEmpty();
    assertThat(run.addresses("n1")).containsExactlyElementsOf(site(2, 2));
  }

  /// The planner of `brand` stops before it has run the check with the schedule that `shop` has.
  @Test
  public void aZoneKeepsTheHealthStatesOfAnEarlierScheduleUntilItHasItsOwn() {
    Script run = new Script(2);
    Stated.Pooled record = pooled(FAIL_OPEN, OWN, List.of(site(2, 2)));
    DomainName other = DomainName.of("b1." + Catalogue.BRAND);
    run.write(List.of(other), Map.of(RecordType.A, record));
    run.write("n1", record);
    kill(run, site(2, 1));
    run.agents.planner(1).pause();
    run.write(List.of(other), Map.of(RecordType.A, record.withOtherSchedule()));
    run.write("n1", record.withOtherSchedule());
    run.agents.round();
    run.agents.round();
    assertThat(run.waiting()).isEmpty();
    run.agents.enableAccess();
    run.agents.planner(0).toggleRole(Scope.STORE);
    run.agents.planner(1).toggleRole(Scope.STORE);
    run.agents.planner(0).toggleRole(new Scope.OneZone(SHOP));
    run.agents.planner(1).toggleRole(new Scope.OneZone(Catalogue.BRAND));

    run.world.pass(Reports.MINUTE);
    run.agents.rest();

    assertThat(run.world.ballots().verdict(other, record.probe(site(2, 1).getFirst())))
        .contains(BackendResult.DOWN);
  }

  @Test
  public void clientsDoNotMoveToAPoolBecauseOfItsFirstSuccess() {
    Script run = startWith(1, pooled(FAIL_OPEN, OWN, List.of(site(1, 4), site(2, 1))));
    run.agents.enableAccess();
    kill(run, site(1, 3));
    // The health states go with the role of the only planner.
    run.agents.planner(0).toggleRole(Scope.STORE);
    run.world.pass(Reports.MINUTE);
    run.agents.planner(0).toggleRole(Scope.STORE);

    run.agents.planner(0).restart(false).startSlowly();
    run.agents.round();

    assertThat(run.store.state().verdicts().byCheck()).hasSize(2);
    assertThat(run.addresses("n1")).containsExactlyElementsOf(site(2, 1));
  }

  @Test
  public void theEditOfAnAliasPassesIfAnOverrideLetsItsEarlierTargetDie() {
    Script run = startWith(1, pooled(FAIL_OPEN, OWN, List.of(site(1, 2), site(2, 2))));
    run.writeAlias("n2", "n1");
    run.writeAlias("n3", "n2");
    kill(run, site(1, 2));
    run.operator.grant(List.of(Guards.DEAD_ANSWER), List.of(name("n1")), 1);

    run.write("n1", pooled(FAIL_OPEN, OWN, List.of(site(1, 2))));
    run.writeAlias("n3", "n1");
    run.agents.rest();

    assertThat(run.waiting()).isEmpty();
    assertThat(run.addresses("n3")).containsExactlyElementsOf(site(1, 2));
  }

  /// The result of the new check is older than the failure, but that of the old check is not.
  @Test
  public void anEditedScheduleInheritsAStateThatTheSameReportHasChanged() {
    Stated.Pooled record = pooled(FAIL_OPEN, OWN, List.of(site(2, 2)));
    Script run = startWith(1, record);
    Probe old = record.probe(site(2, 1).getFirst());
    run.write("n2", record.withOtherSchedule());
    run.agents.planner(0).plan(true);
    long early = run.store.state().revision();
    Checks.Result failure = new Checks.Result(BackendResult.DOWN, early, false);
    Checks.send(
        run.judges,
        new Reports.Part(new Reporter("planner-1", "planner-1"), Map.of(old, failure), List.of()));

    Map<Probe, Checks.Result> results = new LinkedHashMap<>();
    results.put(old, new Checks.Result(BackendResult.UP, run.store.state().revision(), false));
    results.put(old.sibling(), new Checks.Result(BackendResult.UP, early, false));
    Checks.send(run.judges, new Reports.Part(new Reporter("late", "late"), results, List.of()));

    assertThat(run.world.ballots().at(SHOP).get(old.sibling()).verdict())
        .isEqualTo(BackendResult.UP);
  }

  /// The checks of `n1` show that the static answer of `front` has not worked.
  @Test
  public void aDeadStaticAnswerMayBecomeAnAliasOfAPoolThatShrinksInTheSamePlan() {
    Script run = startWith(1, pooled(KEEP_LAST, OWN, List.of(site(1, 2))));
    DomainName alias = DomainName.of("front." + Catalogue.BRAND);
    run.write(List.of(alias), aliasOf("front"));
    kill(run, site(1, 2));

    run.write("n1", pooled(KEEP_LAST, OWN, List.of(site(1, 1))));
    run.write(List.of(alias), aliasOf("n1"));
    run.agents.rest();

    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void clientsReturnToTheirPoolIfAllBackendsAreDrainedWhileThePlannerIsSilent() {
    Script run = startWith(1, pooled(KEEP_LAST, OWN, List.of(site(1, 2), site(2, 1))));
    kill(run, site(1, 2));
    drain(run, "127.9.1.1", false);
    run.world.dead().remove("127.9.1.1");
    run.agents.rest();
    run.agents.planner(0).pause();
    run.world.pass(Reports.MINUTE);
    run.agents.rest();

    drain(run, "127.9.2.1", false);
    run.agents.rest();

    assertThat(run.addresses("n1")).containsExactly("127.9.1.1");
  }

  /// The default answer is dead, so the drain spares the last working backend of the pool.
  @Test
  public void theMinimumKeepsABorrowedAddressBesideOneThatADrainSpares() {
    Script run =
        startWith(
            1,
            new Stated.Pooled(
                30,
                List.of(site(1, 2)),
                site(3, 2),
                "127.9.1.1",
                Stated.Policy.FALLBACK,
                "/health",
                Catalogue.RISE,
                new TreeMap<>()));
    requireTwoAddresses(run);
    drain(run, "127.9.1.2", false);
    drain(run, "127.9.1.1", false);
    kill(run, site(1, 1));

    run.operator.send(new Command.Undrain(run.world.drains().getLast()));
    run.agents.rest();

    assertThat(run.judges.view().at(name("n1")).answer(RecordType.A, Stated.Client.ELSEWHERE))
        .containsExactly("127.9.1.2", "127.9.3.1");
  }
}
