package dev.holdfast.chaos.simulation.protections;

import static dev.holdfast.chaos.simulation.protections.Catalogue.SHOP;
import static dev.holdfast.chaos.simulation.protections.Script.fixed;
import static dev.holdfast.chaos.simulation.protections.Script.name;
import static dev.holdfast.chaos.simulation.protections.Script.pooled;
import static dev.holdfast.chaos.simulation.protections.Script.site;
import static dev.holdfast.chaos.simulation.protections.Stated.Policy.FAIL_OPEN;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Scope;
import dev.holdfast.chaos.simulation.QuietAgents;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.guard.Velocity;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.GateAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// A script for each exemption that few random runs use. If a script no longer needs its exemption,
/// delete both. `ProtectionsIT` demands that its seeds use all other exemptions.
@ExtendWith(QuietAgents.class)
public class RareExemptionsTest {
  private static final String OWN = "127.9.5.1";
  private static final Stated.Fixed TEXT = Stated.Fixed.of(60, List.of("\"v1\""));

  private static final Map<Situation, Consumer<RareExemptionsTest>> SCRIPTS =
      Map.ofEntries(
          entry(Situation.FORGOTTEN_IN_USE, RareExemptionsTest::forgottenInUse),
          entry(Situation.CHANGED_BY_OVERRIDE, RareExemptionsTest::changedByOverride),
          entry(Situation.CHANGED_BY_FRESH_STATE, RareExemptionsTest::changedByFreshState),
          entry(Situation.NOTHING_CHECKED, RareExemptionsTest::changedByFreshState),
          entry(Situation.KEPT_WITHOUT_STATES, RareExemptionsTest::keptWithoutStates),
          entry(Situation.BAD_CNAME_ADDED, RareExemptionsTest::badCnameAdded),
          entry(Situation.STALE_MOVE_FORCED, RareExemptionsTest::staleMoveForced),
          entry(Situation.STALE_MOVE_WITH_OTHER_CAUSE, RareExemptionsTest::staleMoveWithOtherCause),
          entry(Situation.STALE_MOVE_TO_UNDRAINED, RareExemptionsTest::staleMoveToUndrained),
          entry(Situation.STALE_MOVE_FROM_WEAK_POOL, RareExemptionsTest::staleMoveFromWeakPool),
          entry(Situation.UNCHECKED_PLAN_OF_PERSON, RareExemptionsTest::uncheckedPlanOfPerson),
          entry(Situation.UNCHECKED_UNDO, RareExemptionsTest::uncheckedUndo),
          entry(Situation.DEAD_BEFORE_EDIT, RareExemptionsTest::deadBeforeEdit),
          entry(Situation.DEAD_UNTIL_FAILOVER, RareExemptionsTest::deadUntilFailover),
          entry(Situation.DEAD_STATIC_VALUES, RareExemptionsTest::deadStaticValues),
          entry(Situation.GAP_FILLED, RareExemptionsTest::gapFilled),
          entry(Situation.OTHER_EDIT_REFUNDED, RareExemptionsTest::otherEditRefunded),
          entry(Situation.REMOVAL_OVERRIDDEN, RareExemptionsTest::removalOverridden),
          entry(Situation.REMOVAL_FROM_SEVERAL_POOLS, RareExemptionsTest::removalFromSeveralPools),
          entry(Situation.ALIAS_WITHOUT_TARGET, RareExemptionsTest::aliasWithoutTarget),
          entry(Situation.RETURN_FROZEN, RareExemptionsTest::returnFrozen),
          entry(Situation.RETURN_GIVEN_BACK, RareExemptionsTest::returnGivenBack),
          entry(Situation.RETURN_BEHIND_PERSON, RareExemptionsTest::returnBehindPerson),
          entry(Situation.RETURN_TO_DEAD, RareExemptionsTest::returnToDead),
          entry(Situation.RETURN_TO_SMALL_TARGET, RareExemptionsTest::returnToSmallTarget),
          entry(Situation.RETURN_OF_RETIRED, RareExemptionsTest::returnOfRetired),
          entry(Situation.LOSS_UNCOUNTED, RareExemptionsTest::lossUncounted),
          entry(Situation.ROLLBACK_WOULD_EMPTY, RareExemptionsTest::rollbackWouldEmpty),
          entry(Situation.WAITS_FOR_CLOSED_TARGET, RareExemptionsTest::waitsForClosedTarget),
          entry(Situation.POINTER_OF_MANUAL_ADDRESS, RareExemptionsTest::pointerOfManualAddress),
          entry(Situation.UNDO_FROZEN, RareExemptionsTest::undoFrozen),
          entry(Situation.UNDO_KEEPS_ADDRESS, RareExemptionsTest::undoKeepsAddress),
          entry(Situation.ABORT_KEEPS_WORKING, RareExemptionsTest::abortKeepsWorking),
          entry(Situation.CARRIED_FOR_DELETED_PLAN, RareExemptionsTest::carriedForDeletedPlan),
          entry(Situation.DELETION_FORGOTTEN, RareExemptionsTest::deletionForgotten),
          entry(Situation.CARRIED_FOR_PERSON, RareExemptionsTest::carriedForPerson),
          entry(Situation.REPEAT_WITH_OWN_CHANGE, RareExemptionsTest::repeatWithOwnChange),
          entry(Situation.VALUE_OF_ABANDONED_PLAN, RareExemptionsTest::valueOfAbandonedPlan),
          entry(Situation.VALUE_OF_EARLIER_PLAN, RareExemptionsTest::valueOfEarlierPlan),
          entry(Situation.VALUE_OF_UNNEEDED_PLAN, RareExemptionsTest::valueOfUnneededPlan),
          entry(Situation.VALUE_OF_PERSON, RareExemptionsTest::valueOfPerson),
          entry(Situation.VALUE_AFTER_OTHER_EDIT, RareExemptionsTest::valueAfterOtherEdit),
          entry(Situation.ABORT_RESTORES_UNDONE, RareExemptionsTest::abortRestoresUndone));

  public static final Set<Situation> EXEMPTIONS = EnumSet.copyOf(SCRIPTS.keySet());

  private Script run = new Script(Namespace.WIDE, 1);

  @ParameterizedTest
  @FieldSource("EXEMPTIONS")
  void theScriptNeedsItsExemption(Situation exemption) {
    SCRIPTS.get(exemption).accept(this);

    assertThat(run.world.counts()).containsKey(exemption);
  }

  private void forgottenInUse() {
    commit("n1", pool(site(2, 2)));
    run.write("n1", fixed(2));
    run.agents.planner(0).pause();
    run.operator.put(name("n1"), RecordType.A, fixed(2));
    run.world.pass(Reports.MINUTE.multipliedBy(2));
    run.agents.refresh(() -> rollBack("n1"));
  }

  private void changedByOverride() {
    commit("n1", pool(site(1, 2), site(2, 2)));
    requireTwoAddresses();
    kill(site(1, 2));
    run.world.dead().remove("127.9.1.1");
    run.agents.rest();
    run.operator.grant(List.of(MinAddresses.RULE), List.of(name("n1")), 1);
    run.agents.rest();
  }

  private void changedByFreshState() {
    commit("n1", pool(site(1, 1), site(2, 1)));
    silencePlanner();
    drain("127.9.1.1", false);
    run.agents.rest();
    run.agents.repairPlanners();
    run.agents.rest();
  }

  /// A guard keeps a dead address with a lower weight. The health states then go with the role of
  /// the only planner.
  private void keptWithoutStates() {
    commit(
        "n1",
        new Stated.Pooled(
            30,
            List.of(site(1, 2), site(2, 1)),
            List.of(),
            OWN,
            FAIL_OPEN,
            "/health",
            Catalogue.RISE,
            new TreeMap<>(Map.of("127.9.1.1", 3, "127.9.1.2", 2))));
    requireTwoAddresses();
    run.agents.enableAccess();
    run.world.dead().addAll(site(1, 2));
    run.agents.rest();
    run.agents.planner(0).toggleRole(Scope.STORE);
    run.world.dead().clear();
    run.agents.rest();
  }

  private void badCnameAdded() {
    List<String> first = Catalogue.HOSTS.subList(0, 1);
    List<String> second = Catalogue.HOSTS.subList(1, 2);
    commit("h1 h2", fixed(2));
    run.write(
        "www",
        Map.of(RecordType.CNAME, pooled(FAIL_OPEN, second.getFirst(), List.of(second, first))));
    drain("127.9.2.1", false);
    run.agents.rest();
    run.write(
        "www",
        Map.of(RecordType.CNAME, pooled(FAIL_OPEN, second.getFirst(), List.of(first, second))));
    commit("h1", Stated.Fixed.of(60, site(2, 1)));
  }

  private void staleMoveForced() {
    commit("n1", pool(site(1, 1), site(2, 1)));
    silencePlanner();
    drain("127.9.1.1", true);
    run.agents.rest();
  }

  private void staleMoveWithOtherCause() {
    commit("n1", pool(site(1, 1), site(2, 1)));
    drain("127.9.1.1", false);
    run.agents.rest();
    silencePlanner();
    endDrain();
    drain("127.9.2.1", false);
    run.agents.rest();
  }

  private void staleMoveToUndrained() {
    commit("n1", pool(site(1, 2), site(2, 1)));
    drain("127.9.2.1", false);
    kill(site(1, 1));
    endDrain();
    run.agents.rest();
    silencePlanner();
    drain("127.9.1.2", false);
    run.agents.rest();
  }

  private void staleMoveFromWeakPool() {
    commit("n1", pool(site(1, 3), site(2, 1)));
    drain("127.9.1.1", false);
    kill(List.of("127.9.1.1", "127.9.1.2"));
    silencePlanner();
    drain("127.9.1.3", false);
    run.agents.rest();
  }

  private void uncheckedPlanOfPerson() {
    run.write("n1", pool(site(2, 2)));
    submit("n1");
  }

  private void uncheckedUndo() {
    commit("n1", pool(site(1, 2)));
    commit("n1", pool(site(2, 2)));
    rollBack("n1");
  }

  private void deadBeforeEdit() {
    run.world.dead().addAll(site(1, 2));
    commit("n1", pool(site(1, 2)));
  }

  private void deadUntilFailover() {
    commit("*.w", pool(site(2, 2), site(3, 2)));
    run.operator.setStages(SHOP);
    commit("a.w", fixed(2));
    run.world.dead().addAll(site(2, 2));
    run.agents.planner(0).check();
    failGate();
    run.agents.rest();
    assertThat(run.judges.view().source(name("a.w")).addresses())
        .containsExactlyElementsOf(site(3, 2));
  }

  private void deadStaticValues() {
    commit("*.w", pool(site(1, 2), site(2, 2)));
    kill(site(1, 2));
    commit("a.w", fixed(2));
  }

  private void gapFilled() {
    setBudget();
    run.operator.put(name("n1"), RecordType.TXT, TEXT);
    run.operator.deleteText(name("n1"));
    run.operator.put(name("n1"), RecordType.TXT, TEXT);
  }

  private void otherEditRefunded() {
    setBudget();
    run.operator.put(name("n1"), RecordType.A, fixed(3));
    retire("n2");
    rollBack("n2");
  }

  private void removalOverridden() {
    commit("n1", pool(site(1, 4)));
    run.guardRemovals();
    run.operator.grant(List.of(MaxRemoval.RULE, Velocity.RULE), List.of(name("n1")), 1);
    site(1, 3).forEach(address -> drain(address, false));
    run.agents.rest();
  }

  private void removalFromSeveralPools() {
    commit("n1", pool(site(1, 3), site(2, 1)));
    run.operator.setGuards(SHOP, OptionalInt.of(3), OptionalInt.empty(), Optional.empty());
    kill(site(1, 3));
    run.guardRemovals();
    run.agents.rest();
  }

  private void aliasWithoutTarget() {
    retire("n1");
    run.writeAlias("front", "n1");
    run.agents.rest();
  }

  private void returnFrozen() {
    commit("n1", fixed(3));
    freeze("n1");
    commit("n1", fixed(2));
  }

  private void returnGivenBack() {
    run.operator.setStages(SHOP);
    commit("n1", fixed(3));
    run.operator.send(new Command.GiveBack(List.of(name("n1"))));
    run.write("n1", fixed(2));
    run.agents.plan(0, true);
    submit("n1");
  }

  private void returnBehindPerson() {
    run.operator.setStages(SHOP);
    commit("n1", fixed(3));
    run.write("n1", fixed(2));
    run.agents.plan(0, true);
    submit("n1");
  }

  private void returnToDead() {
    commit("n1", pool(site(1, 2)));
    commit("n1", pool(site(2, 2)));
    run.world.dead().addAll(site(1, 2));
    commit("n1", pool(site(1, 2)));
  }

  /// The order of seed 103001842.
  private void returnToSmallTarget() {
    commit("n1", fixed(1));
    for (String target : List.of("n1", "n2")) {
      run.writeCname("www", target);
      run.agents.rest();
    }
    requireTwoAddresses();
    run.writeCname("www", "n1");
    run.agents.rest();
  }

  private void returnOfRetired() {
    commit("n1", fixed(1));
    retire("n1");
    requireTwoAddresses();
    commit("n1", fixed(1));
  }

  private void lossUncounted() {
    retire("n2");
    run.write("n2", fixed(3));
    run.agents.plan(0, true);
    rollBack("n2");
    run.world.pass(Commands.RETIREMENT_WINDOW.multipliedBy(2));
    retire("n1 n2");
  }

  private void pointerOfManualAddress() {
    commit("m2", WideCatalogue.machine(name("m2"), false));
    commit("m1", WideCatalogue.machine(name("m1"), false));
    commit("m1", WideCatalogue.machine(name("m1"), true));
    run.operator.put(name("m1"), RecordType.A, WideCatalogue.machine(name("m1"), false));
    run.operator.allowRetiring(WideCatalogue.REVERSE, 1);
    run.world.pass(Commands.RETIREMENT_DELAY);
    run.agents.rest();
  }

  private void undoFrozen() {
    commit("n1", fixed(3));
    freeze("n1");
    run.rollBackLastPlan();
  }

  /// The plan gives `n1` its first address after a time with only a text, and also edits `n2`.
  private void rollbackWouldEmpty() {
    failClosed("n1");
    run.write("n1", Map.of(RecordType.TXT, TEXT));
    run.agents.rest();
    commit("n1 n2", fixed(3));
    run.rollBackLastPlan();
    assertThat(run.waiting()).isEmpty();
  }

  private void waitsForClosedTarget() {
    run.writeCname("www", "n1");
    failClosed("n2");
    run.writeCname("www", "n2");
    run.agents.rest();
    run.judges.judgeArrival(run.files());
    run.world.dead().clear();
    run.agents.rest();
    assertThat(run.waiting()).isEmpty();
  }

  private void failClosed(String label) {
    run.operator.allowFailingClosed(List.of(SHOP));
    commit(label, pooled(Stated.Policy.FAIL_CLOSED, OWN, List.of(site(2, 2))));
    kill(site(2, 2));
  }

  private void undoKeepsAddress() {
    commit("a.w", fixed(3));
    run.operator.put(name("a.w"), RecordType.TXT, TEXT);
    run.rollBackLastPlan();
  }

  private void abortKeepsWorking() {
    commit("n1", pool(site(1, 2)));
    run.operator.setStages(SHOP);
    commit("n1", pool(site(2, 2)));
    kill(site(1, 2));
    failGate();
  }

  private void carriedForDeletedPlan() {
    long wrong = waitAtFrozenName();
    carry("n3");
    unfreeze();
    cleanUp();
    rollBack(wrong);
  }

  private void deletionForgotten() {
    run.write("n1", Map.of());
    commit("n2", fixed(3));
    long wrong = lastPlan();
    run.operator.send(
        new Command.GrantOverride(
            List.of(NeverEmpty.RULE), List.of(name("n1")), Commands.HOUR, 1, true, wrong));
    commit("n3", fixed(3));
    run.operator.send(new Command.CleanUp(1, Commands.HOUR, Optional.of(Duration.ZERO)));
    rollBack(wrong);
  }

  private void carriedForPerson() {
    run.write("n1", fixed(3));
    run.operator.submit(run.files(), name("n1")::equals);
    long wrong = lastPlan();
    run.operator.put(name("n1"), RecordType.TXT, TEXT);
    run.agents.rest();
    rollBack(wrong);
  }

  private void repeatWithOwnChange() {
    run.operator.put(name("n1"), RecordType.TXT, TEXT);
    commit("n1", fixed(3));
    run.operator.submit(run.files(), name("n1")::equals);
    rollBack(lastPlan());
  }

  private void valueOfAbandonedPlan() {
    long wrong = waitAtFrozenName();
    run.operator.send(new Command.AbandonPlan(wrong));
    commit("n3", fixed(4));
    rollBack(wrong);
    unfreeze();
  }

  private void valueOfEarlierPlan() {
    waitAtFrozenName();
    carry("n3");
    long carrier = lastPlan();
    carry("n4");
    cleanUp();
    rollBack(carrier);
    unfreeze();
  }

  /// The order of seed 105004870.
  private void valueOfUnneededPlan() {
    run.operator.setGuards(SHOP, OptionalInt.empty(), OptionalInt.of(1), Optional.empty());
    commit("n1 n2", fixed(3));
    long wrong = lastPlan();
    commit("n3", fixed(3));
    long carrier = lastPlan();
    rollBack(carrier);
    commit("n4", fixed(3));
    cleanUp();
    run.operator.send(new Command.GiveBack(List.of(), carrier));
    rollBack(wrong);
    run.operator.setGuards(SHOP, OptionalInt.empty(), OptionalInt.empty(), Optional.empty());
    unfreeze();
  }

  private void valueOfPerson() {
    run.write("n1", fixed(3));
    run.operator.submit(run.files(), name("n1")::equals);
    long wrong = lastPlan();
    run.operator.put(name("n1"), RecordType.TXT, TEXT);
    rollBack(wrong);
    run.agents.rest();
  }

  private void valueAfterOtherEdit() {
    long wrong = waitAtFrozenName();
    run.operator.unfreezeNames();
    run.operator.put(name("n2"), RecordType.A, fixed(4));
    rollBack(wrong);
    submit("n2");
  }

  private void abortRestoresUndone() {
    run.operator.setStages(SHOP);
    commit("n1", fixed(3));
    run.write("n1", fixed(2));
    run.operator.submit(run.files(), name("n1")::equals);
    rollBack(lastPlan());
    failGate();
  }

  /// Returns a plan that is live at `n1`, and waits at the frozen name `n2`. In a zone with a
  /// budget, each later plan carries that value.
  private long waitAtFrozenName() {
    setBudget();
    freeze("n2");
    commit("n1 n2", fixed(3));
    return lastPlan();
  }

  /// Edits a name while the budget holds the waiting plan, so that the new plan repeats its names.
  private void carry(String label) {
    run.operator.setGuards(
        SHOP, OptionalInt.empty(), OptionalInt.of(1), Optional.of(Commands.HOUR));
    commit(label, fixed(4));
    setBudget();
    run.agents.rest();
  }

  @SafeVarargs
  private static Stated.Pooled pool(List<String>... chain) {
    List<List<String>> pools = new ArrayList<>();
    for (List<String> pool : chain) {
      pools.add(pool);
    }
    return pooled(FAIL_OPEN, OWN, pools);
  }

  private void commit(String labels, Stated addresses) {
    run.write(labels, addresses);
    run.agents.rest();
  }

  private void submit(String labels) {
    run.operator.submit(
        run.files(), Stream.of(labels.split(" ")).map(Script::name).toList()::contains);
    run.agents.planner(0).pause();
    run.agents.round();
    run.agents.planner(0).wake();
    run.agents.rest();
  }

  private void retire(String labels) {
    run.operator.allowRetiring(SHOP, 1);
    run.remove(labels);
    run.agents.rest();
    run.world.pass(Commands.RETIREMENT_DELAY);
    run.agents.rest();
  }

  private long lastPlan() {
    return run.judges.chronicle().plans().lastKey();
  }

  private void rollBack(long plan) {
    run.operator.rollBack(new Command.Selection.LiveFrom(plan));
  }

  private void rollBack(String label) {
    run.operator.rollBack(new Command.Selection.Endpoints(List.of(name(label))));
  }

  private void failGate() {
    run.operator.reportGate(
        SHOP, run.operator.rollOut(SHOP).orElseThrow(), GateAnswer.Verdict.FAILED);
  }

  private void cleanUp() {
    run.operator.send(new Command.CleanUp(1, Commands.HOUR, Optional.empty()));
  }

  private void freeze(String label) {
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name(label)))));
  }

  private void unfreeze() {
    run.operator.unfreezeNames();
    run.agents.rest();
  }

  private void kill(List<String> servers) {
    run.world.dead().addAll(servers);
    run.agents.rest();
  }

  /// Makes all health states stale.
  private void silencePlanner() {
    run.agents.planner(0).pause();
    run.world.pass(Reports.MINUTE);
    run.agents.rest();
  }

  private void drain(String address, boolean isForced) {
    run.operator.send(
        new Command.Drain(
            List.of(new Network(Catalogue.bytes(address), 32)),
            List.of(Scope.STORE),
            Optional.empty(),
            isForced));
  }

  private void endDrain() {
    run.operator.send(new Command.Undrain(run.world.drains().getFirst()));
  }

  private void requireTwoAddresses() {
    run.operator.setGuards(SHOP, OptionalInt.of(2), OptionalInt.empty(), Optional.empty());
  }

  private void setBudget() {
    run.operator.setGuards(
        SHOP, OptionalInt.empty(), OptionalInt.of(50), Optional.of(Commands.HOUR));
  }
}
