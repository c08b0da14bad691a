package dev.holdfast.chaos.simulation.protections;

import static dev.holdfast.chaos.simulation.protections.Catalogue.SHOP;
import static dev.holdfast.chaos.simulation.protections.Script.fixed;
import static dev.holdfast.chaos.simulation.protections.Script.name;
import static dev.holdfast.chaos.simulation.protections.Script.pooled;
import static dev.holdfast.chaos.simulation.protections.Script.site;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.simulation.QuietAgents;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.GateAnswer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The rules of undo, each in the shortest order of events that needs it. `MutantsIT` runs each
/// script with the bug that it must find.
@ExtendWith(QuietAgents.class)
public class RareUndosTest {
  private static final Stated.Fixed TEXT = Stated.Fixed.of(60, List.of("\"v1\""));

  private final Script run = new Script(1);

  private void commit(String labels, Stated addresses) {
    run.write(labels, addresses);
    run.agents.rest();
  }

  private void beginWrongRollOut() {
    run.operator.setStages(SHOP);
    commit("n1 n2 n3 n4", fixed(3));
    assertThat(run.waiting()).hasSize(3);
  }

  private long lastPlan() {
    return run.judges.chronicle().plans().lastKey();
  }

  private void rollBack(long plan) {
    run.operator.rollBack(new Command.Selection.LiveFrom(plan));
  }

  private void passAllGates() {
    run.agents.rest();
    for (int gates = 0; gates < 6 && run.operator.advanceRollOuts(); gates++) {
      run.agents.rest();
    }
    run.judges.holds().judgeArrival(run.judges.view(), run.files());
    assertThat(run.operator.rollOut(SHOP)).isEmpty();
  }

  @Test
  public void theRollBackOfAFirstStageHoldsUntilItIsGivenBack() {
    beginWrongRollOut();
    long wrong = lastPlan();
    rollBack(wrong);
    passAllGates();
    assertThat(run.waiting()).hasSize(4);

    run.operator.send(new Command.GiveBack(List.of(), wrong));
    passAllGates();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void theRollBackOfOneNameKeepsItsValueFromTheRestOfTheRollOut() {
    beginWrongRollOut();
    run.operator.rollBack(new Command.Selection.Endpoints(List.of(name("n1"))));
    passAllGates();
    assertThat(run.waiting()).hasSize(4);
  }

  @Test
  public void theRollBackOfOneNameKeepsItsValueFromANameThatAPutHasOvertaken() {
    beginWrongRollOut();
    run.operator.put(name("n2"), RecordType.TXT, TEXT);
    run.operator.rollBack(new Command.Selection.Endpoints(List.of(name("n1"))));
    passAllGates();
    assertThat(run.addresses("n2")).hasSize(2);
  }

  /// The next plan after a give-back counts, whether the operator has given names or a plan.
  @Test
  public void aReturnWaitsForItsStageAtANameWhosePlanWasGivenBack() {
    run.operator.setStages(SHOP);
    commit("n1", fixed(3));
    commit("n1 n2", fixed(4));
    long wrong = lastPlan();
    rollBack(wrong);
    run.operator.send(new Command.GiveBack(List.of(), wrong));
    run.write("n2", fixed(2));
    commit("n1", fixed(2));
    assertThat(run.waiting()).containsExactly(name("n1"));

    passAllGates();
    assertThat(run.waiting()).isEmpty();
  }

  /// The name leaves the files and comes back, so its plan replaces the put and counts as a return.
  @Test
  public void anAbortRestoresAPutThatAReturnHasTakenFromANameOfItsRollOut() {
    run.operator.setStages(SHOP);
    commit("n1", fixed(3));
    run.remove("n1");
    run.operator.put(name("n1"), RecordType.TXT, TEXT);
    run.agents.rest();
    run.write("n2", fixed(3));
    commit("n1", fixed(3));
    assertThat(run.judges.view().at(name("n1")).wanted()).containsOnlyKeys(RecordType.A);

    failGate();

    assertThat(run.judges.view().at(name("n1")).wanted())
        .isEqualTo(Map.of(RecordType.A, fixed(2), RecordType.TXT, TEXT));
  }

  @Test
  public void aRollBackRestoresWhatPrecededItsPlanAfterARevertToItsFiles() {
    Map<RecordType, Stated> entry = Map.of(RecordType.A, fixed(3), RecordType.TXT, TEXT);
    run.write("n1", entry);
    run.agents.rest();
    long wrong = lastPlan();
    run.write("n1", Map.of(RecordType.A, fixed(4), RecordType.TXT, TEXT));
    run.agents.rest();
    run.write("n1", entry);
    run.agents.rest();

    rollBack(wrong);

    assertThat(run.judges.view().at(name("n1")).wanted()).isEqualTo(Map.of(RecordType.A, fixed(2)));
  }

  @Test
  public void aRollOutEndsOnceThePlanWithItsLastNameIsAbandoned() {
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("n2")))));
    commit("n2", fixed(3));
    run.write("n1", fixed(3));
    run.agents.plan(0, true);
    run.operator.setStages(SHOP);
    run.agents.rest();
    run.operator.advanceRollOuts();
    run.remove("n2");
    run.agents.rest();
    // These are the files of the rollout again.
    commit("n2", fixed(3));
    run.remove("n2");

    passAllGates();
  }

  @Test
  public void aPutInTheFirstStageOpensNoLargerStage() {
    beginWrongRollOut();
    run.operator.put(name("n1"), RecordType.A, fixed(2));
    run.operator.advanceRollOuts();
    run.agents.rest();
    assertThat(run.waiting()).containsExactly(name("n1"), name("n3"), name("n4"));
  }

  @Test
  public void aRepeatedPlanStandsForTheFirst() {
    commit("n1", fixed(3));
    run.operator.submit(run.files(), name("n1")::equals);
    run.agents.rest();
    rollBack(lastPlan());
    assertThat(run.addresses("n1")).hasSize(2);
  }

  @Test
  public void aValueThatALaterPlanHasCarriedIsRolledBack() {
    beginWrongRollOut();
    long wrong = lastPlan();
    commit("n5", fixed(4));
    passAllGates();
    rollBack(wrong);
    assertThat(run.waiting()).containsExactly(name("n1"), name("n2"), name("n3"), name("n4"));
  }

  @Test
  public void aNewNameThatALaterPlanHasCarriedIsRolledBack() {
    run.operator.setStages(SHOP);
    commit("n1 a.w", fixed(3));
    long wrong = lastPlan();
    commit("n5", fixed(4));
    passAllGates();
    rollBack(wrong);
    assertThat(run.waiting()).containsExactlyInAnyOrder(name("n1"), name("a.w"));
  }

  @Test
  public void aNewNameThatHasToStayKeepsNoOtherNewName() {
    commit("n1 a.w b.w c.w", fixed(3));
    long wrong = lastPlan();
    run.operator.put(name("a.w"), RecordType.TXT, TEXT);
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("b.w")))));
    rollBack(wrong);
    assertThat(run.addresses("a.w")).hasSize(3);
    assertThat(run.addresses("b.w")).hasSize(3);
    assertThat(run.addresses("c.w")).isEmpty();
  }

  @Test
  public void theFilesOfACleanedPlanAreRefusedWhenTheyComeAgain() {
    commit("n1", fixed(3));
    Act.Submitted wrong = run.judges.chronicle().plans().get(lastPlan()).plan();
    commit("n2", fixed(4));
    run.operator.send(new Command.CleanUp(1, Commands.HOUR, Optional.empty()));
    assertThat(run.judges.chronicle().isDeleted(wrong)).isTrue();

    rollBack(wrong.generation());
    run.operator.submit(wrong.files(), name("n1")::equals);
    run.agents.rest();
    assertThat(run.addresses("n1")).hasSize(2);
  }

  @Test
  public void poolsCorrectStaticRecordsThatAreOneOfTheirAnswers() {
    commit("n1", Stated.Fixed.of(30, site(1, 3)));
    run.rollBackLastPlan();
    commit("n1", pooled(Stated.Policy.FAIL_OPEN, "127.9.5.1", List.of(site(1, 4))));
    passAllGates();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void aValueMayBeCommittedAgainAfterItsRevert() {
    commit("n1", fixed(3));
    run.rollBackLastPlan();
    commit("n1", fixed(2));
    commit("n1", fixed(3));
    passAllGates();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void otherRecordSetsGoOnAtANameThatWasFrozenDuringTheRollBack() {
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("n2")))));
    commit("n1 n2", fixed(3));
    run.rollBackLastPlan();
    run.agents.rest();
    run.operator.unfreezeNames();

    run.write("n2", Map.of(RecordType.A, fixed(3), RecordType.TXT, TEXT));
    passAllGates();
    assertThat(run.judges.view().at(name("n2")).wanted())
        .isEqualTo(Map.of(RecordType.A, fixed(2), RecordType.TXT, TEXT));
  }

  @Test
  public void theAbortOfACorrectionBringsNoRolledBackValue() {
    commit("n1 n2", fixed(3));
    long wrong = lastPlan();
    run.operator.setStages(SHOP);
    commit("n1 n2", fixed(4));
    rollBack(wrong);

    failGate();
    assertThat(run.addresses("n1")).hasSize(2);

    passAllGates();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void aNameFailsOverUnderTheFreezeOfItsRollBack() {
    // The second name keeps the checks running.
    commit("n1 n2", pooled(Stated.Policy.FAIL_OPEN, "127.9.5.1", List.of(site(1, 2))));
    commit("n1", fixed(3));
    run.operator.rollBack(new Command.Selection.LiveFrom(lastPlan()), Optional.empty(), true);

    run.world.dead().add("127.9.1.1");
    run.agents.rest();
    assertThat(run.addresses("n1")).containsExactly("127.9.1.2");
  }

  private void failGate() {
    run.operator.reportGate(
        SHOP, run.operator.rollOut(SHOP).orElseThrow(), GateAnswer.Verdict.FAILED);
  }

  @Test
  public void aFailingGateRestoresNoDeadBackends() {
    commit("n1", pooled(Stated.Policy.FAIL_OPEN, "127.9.5.1", List.of(site(1, 2))));
    run.operator.setStages(SHOP);
    commit("n1", pooled(Stated.Policy.FAIL_OPEN, "127.9.5.1", List.of(site(2, 2))));
    run.world.dead().addAll(site(1, 2));
    run.agents.rest();

    failGate();

    assertThat(run.addresses("n1")).containsExactlyElementsOf(site(2, 2));
  }

  @Test
  public void aFailingGateSendsNoClientToADeadWildcard() {
    commit("*.w", pooled(Stated.Policy.FAIL_OPEN, "127.9.5.1", List.of(site(2, 2))));
    run.operator.setStages(SHOP);
    commit("a.w", fixed(2));
    run.world.dead().addAll(site(2, 2));
    run.agents.rest();

    failGate();

    assertThat(run.addresses("a.w")).containsExactlyElementsOf(site(1, 2));
  }

  @Test
  public void aRollBackLeavesANewSubtreeWhileOneOfItsNamesStays() {
    Script wide = new Script(Namespace.WIDE, 1);
    wide.write("s.w www.s.w n1", fixed(3));
    wide.agents.rest();
    long first = wide.judges.enacted().getLast();
    wide.write("s.w", fixed(4));
    wide.agents.rest();

    wide.operator.rollBack(new Command.Selection.LiveFrom(first));

    assertThat(wide.waiting()).containsExactly(name("n1"));
  }

  @Test
  public void anAbortDeletesANewSubtreeBesideAFrozenName() {
    Script wide = new Script(Namespace.WIDE, 1);
    wide.operator.setStages(SHOP);
    wide.write("n1", fixed(3));
    wide.write("s.w www.s.w", fixed(3));
    wide.agents.rest();
    wide.operator.advanceRollOuts();
    wide.agents.rest();
    assertThat(wide.waiting()).isEmpty();
    wide.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("n1")))));

    wide.operator.send(
        new Command.AbortRollOut(SHOP, wide.operator.rollOut(SHOP).orElseThrow().id()));

    assertThat(wide.waiting()).containsExactly(name("s.w"), name("www.s.w"));
  }

  @Test
  public void aRolledBackValueIsNoEditOfTheAtomicPlanThatListsIt() {
    run.agents.numberFiles();
    commit("n1", fixed(3));
    run.operator.rollBack(
        new Command.Selection.Endpoints(List.of(name("n1"))), Optional.empty(), false);
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("n1")))));
    commit("n1", fixed(2));
    run.write("n1 n2", fixed(3));
    run.agents.submitAtomically();

    run.write("n3", fixed(3));
    run.agents.submitAtomically();
    run.agents.rest();

    assertThat(run.waiting()).containsExactly(name("n1"));
  }

  @Test
  public void aRollBackAfterCleanUpKeepsOutWhatLaterPlansCarry() {
    run.operator.setGuards(SHOP, OptionalInt.empty(), OptionalInt.of(50), Optional.empty());
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("n2")))));
    commit("n1 n2", fixed(3));
    long wrong = lastPlan();
    // While this guard holds the frozen name too, the next plan repeats it.
    run.operator.setGuards(SHOP, OptionalInt.empty(), OptionalInt.of(1), Optional.empty());
    commit("n3", fixed(4));
    run.operator.setGuards(SHOP, OptionalInt.empty(), OptionalInt.of(50), Optional.empty());
    run.agents.rest();
    run.operator.send(new Command.CleanUp(1, Commands.HOUR, Optional.empty()));

    rollBack(wrong);
    run.operator.unfreezeNames();
    run.agents.rest();

    assertThat(run.waiting()).containsExactly(name("n1"), name("n2"));
  }

  @Test
  public void aRollBackLeavesANewNameWhoseWildcardHasFailedClosed() {
    letWildcardFailClosed();
    commit("a.w n1", fixed(3));
    killWildcard();
    rollBack(lastPlan());
    assertThat(run.waiting()).containsExactly(name("n1"));
  }

  @Test
  public void anAbortLeavesANewNameWhoseWildcardHasFailedClosed() {
    letWildcardFailClosed();
    run.operator.setStages(SHOP);
    commit("a.w", fixed(3));
    killWildcard();
    run.operator.send(
        new Command.AbortRollOut(SHOP, run.operator.rollOut(SHOP).orElseThrow().id()));
    assertThat(run.operator.rollOut(SHOP)).isPresent();
    assertThat(run.addresses("a.w")).hasSize(3);
  }

  /// The frozen name keeps the first plan unfinished, so the second one stands for both.
  @Test
  public void theRollBackOfARepeatRestoresAPutThatOnlyTheRepeatHasOverwritten() {
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("n2")))));
    run.agents.planner(0).pause();
    run.write("n1 n2", fixed(3));
    List<DomainName> names = List.of(name("n1"), name("n2"));
    run.operator.submit(run.files(), names::contains);
    run.agents.rest();
    run.operator.put(name("n1"), RecordType.TXT, TEXT);
    run.operator.submit(run.files(), names::contains);
    run.agents.rest();

    rollBack(lastPlan());

    assertThat(run.judges.view().at(name("n1")).wanted())
        .isEqualTo(Map.of(RecordType.A, fixed(2), RecordType.TXT, TEXT));
  }

  @Test
  public void aRollBackRejectsNoValueThatARevertHasReplacedWhileItWaited() {
    Command.Held held = new Command.Held.Endpoints(List.of(name("n1")));
    run.operator.send(new Command.Freeze(held));
    commit("n1", fixed(3));
    long wrong = lastPlan();
    PlanFiles wrongFiles = run.files();
    commit("n1", fixed(2));
    run.operator.send(new Command.Unfreeze(held));
    run.agents.rest();
    rollBack(wrong);

    run.operator.submit(wrongFiles, name("n1")::equals);
    run.agents.round();

    assertThat(run.addresses("n1")).hasSize(3);
  }

  /// The order of seed 84007310.
  @Test
  public void aNewNameWaitsWithAllItsRecordsWhileItsAddressesAreRejected() {
    Command.Held held = new Command.Held.Endpoints(List.of(name("a.w")));
    run.operator.send(new Command.Freeze(held));
    run.write("a.w", Map.of(RecordType.A, fixed(3), RecordType.TXT, TEXT));
    run.agents.rest();
    run.operator.rollBack(
        new Command.Selection.LiveFrom(lastPlan()), Optional.of(RecordType.A), false);
    run.operator.send(new Command.Unfreeze(held));
    run.agents.rest();
    assertThat(run.judges.view().at(name("a.w")).wanted()).isEmpty();
    run.judges.holds().judgeArrival(run.judges.view(), run.files());

    run.write("a.w", Map.of(RecordType.A, fixed(1), RecordType.TXT, TEXT));
    run.agents.rest();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void aRollOutWaitsForANewNameUntilItsRejectedAddressesAreGivenBack() {
    run.operator.setStages(SHOP);
    run.write("n1", Map.of(RecordType.A, fixed(2), RecordType.TXT, TEXT));
    run.write("a.w", Map.of(RecordType.A, fixed(3), RecordType.TXT, TEXT));
    run.agents.rest();
    run.operator.rollBack(
        new Command.Selection.LiveFrom(lastPlan()), Optional.of(RecordType.A), false);
    for (int gates = 0; gates < 4; gates++) {
      run.agents.rest();
      assertThat(run.operator.advanceRollOuts()).isTrue();
    }
    assertThat(run.waiting()).containsExactly(name("a.w"));

    run.operator.giveBackRejectedAddresses(run.files());
    passAllGates();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void aLaterTextDoesNotHideTheWildcardFromANewNameThatWasRolledBack() {
    commit("a.w", fixed(3));
    rollBack(lastPlan());
    run.write("a.w", Map.of(RecordType.A, fixed(3), RecordType.TXT, TEXT));
    run.agents.rest();
    assertThat(run.judges.view().at(name("a.w")).wanted()).isEmpty();

    run.write("a.w", Map.of(RecordType.A, fixed(1), RecordType.TXT, TEXT));
    run.agents.rest();
    assertThat(run.waiting()).isEmpty();
  }

  /// The order of seeds 86000376 and 86001230. The frozen name keeps the first plan unfinished.
  @Test
  public void aRollBackLeavesTheLaterDeletionOfARecordSetThatItsPlanKeeps() {
    run.write("n1", Map.of(RecordType.A, fixed(2), RecordType.TXT, TEXT));
    run.agents.rest();
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("n2")))));
    run.write("n1 n2", Map.of(RecordType.A, fixed(3), RecordType.TXT, new Stated.Kept()));
    run.agents.rest();
    long keeping = lastPlan();
    commit("n1", fixed(4));

    rollBack(keeping);

    assertThat(run.judges.view().at(name("n1")).wanted()).isEqualTo(Map.of(RecordType.A, fixed(4)));
  }

  /// The order of seed 86002000.
  @Test
  public void thePlanOfAPersonCarriesNothingForAPlanThatWasOvertaken() {
    Command.Held held = new Command.Held.Endpoints(List.of(name("n1")));
    run.operator.send(new Command.Freeze(held));
    run.write("n1", Map.of(RecordType.A, fixed(3), RecordType.TXT, TEXT));
    run.agents.rest();
    long overtaken = lastPlan();
    run.agents.planner(0).pause();
    run.operator.send(new Command.Unfreeze(held));
    run.operator.rollBack(
        new Command.Selection.LiveFrom(overtaken), Optional.of(RecordType.A), false);
    run.write("n1", Map.of(RecordType.A, fixed(4), RecordType.TXT, TEXT));
    run.operator.submit(run.files(), name("n1")::equals);
    run.agents.rest();

    rollBack(overtaken);

    assertThat(run.judges.view().at(name("n1")).wanted())
        .isEqualTo(Map.of(RecordType.A, fixed(4), RecordType.TXT, TEXT));
  }

  /// The order of seed 86006680.
  @Test
  public void aRollBackInARollOutRejectsNothingOfAPlanThatNewerFilesHaveReplaced() {
    run.operator.setStages(SHOP);
    commit("n1 n2", fixed(3));
    PlanFiles wrong = run.files();
    commit("n2", fixed(4));
    rollBack(lastPlan());
    run.operator.rollBack(new Command.Selection.Endpoints(List.of(name("n1"))));
    run.operator.submit(wrong, name("n2")::equals);
    run.agents.rest();
    run.operator.advanceRollOuts();
    run.agents.rest();

    assertThat(run.addresses("n2")).hasSize(3);
  }

  /// The order of seed 107005090.
  @Test
  public void aPersonMayBringAValueThatNewerFilesHadReplacedBeforeItsPlanWasRolledBack() {
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("n2")))));
    commit("n1 n2", fixed(3));
    long wrong = lastPlan();
    PlanFiles oldFiles = run.files();
    commit("n2", fixed(4));
    run.operator.send(new Command.CleanUp(1, Commands.HOUR, Optional.empty()));
    rollBack(wrong);

    run.operator.submit(oldFiles, name("n2")::equals);
    run.operator.unfreezeNames();
    run.operator.send(
        new Command.EnactPlan(
            lastPlan(),
            new Command.Scope.Named(List.of(name("n2"))),
            Command.Mode.INDEPENDENT,
            List.of()));

    assertThat(run.addresses("n2")).containsExactlyElementsOf(fixed(3).values());
  }

  /// The order of seed 86008752.
  @Test
  public void aNewNameWaitsForItsParentWhoseAddressesAreRejected() {
    Script wide = new Script(Namespace.WIDE, 1);
    wide.write("s.w www.s.w", fixed(3));
    wide.agents.rest();
    wide.rollBackLastPlan();
    wide.remove("s.w www.s.w");
    wide.agents.rest();
    wide.write("s.w", fixed(3));
    wide.write("www.s.w", fixed(4));
    wide.agents.rest();
    assertThat(wide.addresses("www.s.w")).isEmpty();

    wide.write("s.w", fixed(4));
    wide.agents.rest();
    assertThat(wide.waiting()).isEmpty();
  }

  /// The order of seed 86009588.
  @Test
  public void theRollBackOfARetirementDoesNotKeepThePointerOfItsHost() {
    Script wide = new Script(Namespace.WIDE, 1);
    wide.write("m2", WideCatalogue.machine(name("m2"), false));
    Stated.Fixed address = WideCatalogue.machine(name("m1"), false);
    wide.write("m1", address);
    wide.agents.rest();
    wide.operator.allowRetiring(SHOP, 1);
    wide.remove("m1");
    wide.agents.rest();
    wide.world.pass(Commands.RETIREMENT_DELAY);
    wide.agents.rest();
    wide.operator.rollBack(new Command.Selection.Endpoints(List.of(name("m1"))));
    wide.operator.allowRetiring(WideCatalogue.REVERSE, 1);
    wide.world.pass(Commands.RETIREMENT_DELAY);
    wide.agents.rest();

    assertThat(wide.addresses("m1")).isEqualTo(address.values());
    DomainName pointer = WideCatalogue.pointerOf(address.values().first()).orElseThrow();
    assertThat(wide.judges.view().at(pointer).wanted()).isEmpty();
  }

  /// The order of seed 86003910. The first plan is done with `n3`, whose value was rejected then.
  @Test
  public void aStagePassesAlthoughAFinishedPlanOfItsFilesHasANameThatWasGivenBack() {
    run.operator.setStages(SHOP);
    run.write("n1", fixed(3));
    run.write("n3", Map.of(RecordType.A, fixed(3), RecordType.TXT, TEXT));
    run.agents.rest();
    run.operator.rollBack(
        new Command.Selection.LiveFrom(lastPlan()), Optional.of(RecordType.A), false);
    run.agents.rest();
    run.operator.advanceRollOuts();
    run.agents.rest();
    run.operator.send(new Command.GiveBack(List.of(name("n1"))));
    run.agents.rest();
    run.operator.advanceRollOuts();
    run.operator.send(new Command.GiveBack(List.of(name("n3"))));
    run.operator.advanceRollOuts();

    passAllGates();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void aFailingGateSendsNoClientToAFrozenWildcardWhoseAnswerIsDead() {
    commit("*.w", pooled(Stated.Policy.FAIL_OPEN, "127.9.5.1", List.of(site(2, 2), site(3, 2))));
    run.operator.setStages(SHOP);
    commit("a.w", fixed(2));
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("*.w")))));
    run.world.dead().addAll(site(2, 2));
    run.agents.rest();

    failGate();

    assertThat(run.addresses("a.w")).containsExactlyElementsOf(site(1, 2));
  }

  private void letWildcardFailClosed() {
    run.operator.allowFailingClosed(List.of(SHOP));
    commit("*.w", pooled(Stated.Policy.FAIL_CLOSED, site(2, 1).getFirst(), List.of(site(2, 2))));
  }

  private void killWildcard() {
    run.world.dead().addAll(site(2, 2));
    run.agents.rest();
  }
}
