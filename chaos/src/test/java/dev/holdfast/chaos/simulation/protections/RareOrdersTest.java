package dev.holdfast.chaos.simulation.protections;

import static dev.holdfast.chaos.simulation.protections.Catalogue.SHOP;
import static dev.holdfast.chaos.simulation.protections.Script.fixed;
import static dev.holdfast.chaos.simulation.protections.Script.name;
import static dev.holdfast.chaos.simulation.protections.Script.pooled;
import static dev.holdfast.chaos.simulation.protections.Script.site;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.holdfast.chaos.simulation.QuietAgents;
import dev.holdfast.mapping.DriftSteps;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Orders of events that only one random run in thousands has. `MutantsIT` runs each script with
/// the bug that it must find.
@ExtendWith(QuietAgents.class)
public class RareOrdersTest {

  @Test
  public void filesThatDifferOnlyInAKeptTypeBeginAtTheFirstStage() {
    Script run = new Script(1);
    run.operator.setStages(SHOP);
    run.write("n1 n2 n3 n4", fixed(3));
    run.write("n5", Map.of(RecordType.A, fixed(3), RecordType.TXT, new Stated.Kept()));
    run.agents.rest();
    assertThat(run.waiting()).hasSize(4);

    run.write("n5", fixed(3));
    run.operator.submit(run.files(), name("n5")::equals);
    run.agents.rest();
    run.operator.advanceRollOuts();
    run.agents.rest();

    assertThat(run.waiting()).hasSize(3);
  }

  @Test
  public void anAtomicPlanStaysWholeIfOneOfItsNamesHasReturnedToTheFiles() {
    Script run = new Script(1);
    run.agents.numberFiles();
    run.operator.put(name("n1"), RecordType.A, fixed(1));
    run.remove("n1");
    run.agents.rest();
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("n2")))));
    run.write("n1 n2", fixed(3));
    run.agents.submitAtomically();

    run.agents.rest();
    assertThat(run.waiting()).containsExactly(name("n1"), name("n2"));

    run.operator.unfreezeNames();
    run.agents.rest();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void anAtomicPlanStaysWholeIfTheOneThatTookItOverComesApart() {
    Script run = new Script(1);
    run.agents.numberFiles();
    run.write("n9", fixed(3));
    run.agents.rest();
    run.operator.setStages(SHOP);
    run.write("n1 n2 n3", fixed(3));
    run.agents.submitAtomically();
    run.write("n4", fixed(3));
    run.agents.submitAtomically();

    run.write("n4", fixed(4));
    run.agents.rest();

    assertThat(run.waiting()).containsExactly(name("n1"), name("n2"), name("n3"));
  }

  @Test
  public void aSmallPlanWaitsApartAgainWhenThePlanThatRepeatedItIsAbandoned() {
    Script run = new Script(1);
    run.agents.numberFiles();
    run.operator.setGuards(SHOP, OptionalInt.empty(), OptionalInt.of(20), Optional.empty());
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("n1")))));
    run.write("n1", fixed(3));
    run.agents.rest();
    run.write("n2 n3", fixed(3));
    run.agents.submitAtomically();

    run.operator.send(new Command.AbandonPlan(run.judges.chronicle().plans().lastKey()));
    run.write("n3", fixed(4));
    run.agents.rest();

    assertThat(run.waiting()).containsExactly(name("n1"));
  }

  /// The order of seed 104008000.
  @Test
  public void theRollbackOfAPutKeepsNoPoolOutThatCouldAnswerLikeThatPut() {
    Script run = new Script(1);
    run.operator.put(name("n1"), RecordType.A, Stated.Fixed.of(30, site(1, 2)));
    run.operator.send(new Command.GiveBack(List.of(name("n1"))));
    run.write("n1", pooled(Stated.Policy.KEEP_LAST, site(1, 1).getFirst(), List.of(site(1, 2))));
    run.agents.plan(0, true);

    run.operator.rollBack(new Command.Selection.Endpoints(List.of(name("n1"))));
    run.operator.unfreezeNames();
    run.agents.rest();

    run.judges.judgeArrival(run.files());
    assertThat(run.waiting()).isEmpty();
  }

  /// The order of seed 104004510.
  @Test
  public void namesAtWhichAPlanHasKeptManualChangesNeverCountForIt() {
    Script run = new Script(1);
    run.agents.numberFiles();
    Command.Held changed = new Command.Held.Endpoints(List.of(name("n1"), name("n2")));
    run.operator.put(name("n1"), RecordType.A, fixed(1));
    run.operator.put(name("n2"), RecordType.A, fixed(1));
    run.operator.setGuards(SHOP, OptionalInt.empty(), OptionalInt.of(20), Optional.empty());
    run.operator.send(new Command.Freeze(changed));
    run.operator.send(new Command.Freeze(new Command.Held.Endpoints(List.of(name("n9")))));
    run.write("n1 n2", fixed(3));
    run.agents.rest();
    run.write("n1 n2", fixed(2));
    run.write("n9", fixed(3));
    run.agents.rest();
    run.operator.send(new Command.Unfreeze(changed));
    run.agents.rest();
    run.write("n1 n2", fixed(4));
    run.agents.rest();
    assertThat(run.waiting()).containsExactly(name("n9"));

    run.operator.unfreezeNames();
    run.agents.rest();

    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void theDriftShowsAllRefusalsOfAnAtomicPlanAtACnameThatItDoesNotEdit() {
    Script run = new Script(1);
    run.agents.numberFiles();
    run.writeCname("front", "n1");
    run.agents.rest();
    run.guardRemovals();
    run.write("n1 n2", Stated.Fixed.of(60, site(2, 2)));
    run.agents.submitAtomically();
    PrintedCommands printed = new PrintedCommands(run.world, run.store, run.judges, run.operator);

    printed.steps().forEach(printed::run);
    run.agents.rest();

    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void theCommandForADeletionDoesNotAllowTheDeletionOfAnotherName() {
    Script run = new Script(1);
    run.guardRemovals();
    run.write("n1", Stated.Fixed.of(60, site(2, 2)));
    run.write("n2", Map.of());
    run.agents.rest();
    PrintedCommands printed = new PrintedCommands(run.world, run.store, run.judges, run.operator);

    assertThat(printed.steps())
        .map(DriftSteps.Step::text)
        .filteredOn(step -> step.contains("never-empty"))
        .singleElement(STRING)
        .contains("--at n2.shop.test. ");
  }

  @Test
  public void theCommandForAnEditLiftsNoGuardThatRefusesOnlyAnotherEdit() {
    Script run = new Script(1);
    run.write("n1 n3", fixed(7));
    run.agents.rest();
    run.guardRemovals();
    run.write("n1 n3", fixed(3));
    run.write("n2", Stated.Fixed.of(60, site(2, 2)));
    run.agents.rest();
    PrintedCommands printed = new PrintedCommands(run.world, run.store, run.judges, run.operator);

    assertThat(printed.steps())
        .map(DriftSteps.Step::text)
        .satisfiesExactly(
            step -> assertThat(step).contains("max-removal --at n1.shop.test.,n3.shop.test. "),
            step -> assertThat(step).contains("max-removal,velocity --at n2.shop.test. "));

    printed.steps().forEach(printed::run);
    run.agents.rest();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void aRollOutLastsWhileAnEarlierPlanOfItsFilesWaits() {
    Script run = new Script(1);
    Stated.Fixed text = Stated.Fixed.of(60, List.of("\"v1\""));
    run.operator.setStages(SHOP);
    run.write("n1 n2 n3", fixed(3));
    run.agents.rest();
    run.operator.advanceRollOuts();

    run.operator.put(name("n3"), RecordType.TXT, text);
    run.agents.plan(0, true);
    run.operator.deleteText(name("n3"));
    run.operator.advanceRollOuts();

    assertThat(run.operator.rollOut(SHOP)).isPresent();
  }

  @Test
  public void anAliasBesideAStaticFamilyLosesWhatItsTargetLoses() {
    Script run = new Script(1);
    run.write(
        "n1",
        Map.of(RecordType.A, fixed(2), RecordType.AAAA, Stated.Fixed.of(60, List.of("fd00::1:1"))));
    run.agents.rest();
    run.writeAlias("front", "n1");
    run.agents.rest();
    run.operator.put(name("front"), RecordType.A, fixed(3));
    assertThat(run.addresses("front")).contains("fd00::1:1");

    run.write("n1", fixed(2));
    run.agents.rest();

    assertThat(run.addresses("front")).containsExactlyElementsOf(site(1, 3));
  }

  @Test
  public void velocityMayKeepAnAddressBesideADeadLastResort() {
    Script run = new Script(1);
    run.write("n1", pooled(Stated.Policy.FALLBACK, "127.9.1.1", List.of(site(1, 4))));
    run.agents.rest();
    run.guardRemovals();

    run.world.dead().addAll(List.of("127.9.1.3", "127.9.1.4"));
    run.agents.rest();

    run.world.dead().addAll(site(1, 2));
    run.world.dead().remove("127.9.1.3");
    run.agents.rest();

    assertThat(run.addresses("n1")).containsExactlyElementsOf(site(1, 2));
  }

  @Test
  public void minAddressesMayKeepAnAddressBesideADeadLastResort() {
    Script run = new Script(1);
    run.write(
        "n1",
        new Stated.Pooled(
            30,
            List.of(site(1, 2)),
            site(3, 2),
            "127.9.1.1",
            Stated.Policy.FALLBACK,
            "/health",
            Catalogue.RISE,
            new TreeMap<>()));
    run.agents.rest();
    run.operator.setGuards(SHOP, OptionalInt.of(2), OptionalInt.empty(), Optional.empty());

    run.world.dead().addAll(site(1, 2));
    run.agents.rest();

    assertThat(run.addresses("n1")).containsAll(site(1, 2));
  }

  @Test
  public void aPlannerWithdrawsTwoPlansInOneStep() {
    Script run = new Script(1);
    run.write("a.w", fixed(3));
    run.agents.plan(0, true);
    run.write("a.w", fixed(4));
    run.write("c.w", fixed(3));
    run.agents.plan(0, true);

    // The withdrawal of the second plan uncovers the first, while a third plan becomes outdated.
    run.remove("a.w");
    run.write("c.w", fixed(4));
    run.agents.plan(0, true);
    run.remove("c.w");
    run.agents.plan(0, true);
    run.agents.plan(0, true);
    run.agents.rest();

    assertThat(run.addresses("a.w")).isEmpty();
    assertThat(run.addresses("c.w")).isEmpty();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void aNameBelowAWildcardIsRolledBackAfterATextHasComeAndGone() {
    Script run = new Script(1);
    run.write("a.w", fixed(3));
    run.agents.rest();
    run.operator.put(name("a.w"), RecordType.TXT, Stated.Fixed.of(60, List.of("token")));
    run.operator.deleteText(name("a.w"));
    assertThat(run.addresses("a.w")).hasSize(3);

    run.rollBackLastPlan();

    assertThat(run.addresses("a.w")).isEmpty();
  }

  @Test
  public void aNewAliasBesideStaticAddressesCountsAsAnEdit() {
    Script run = new Script(2);
    run.operator.setStages(SHOP);
    run.write("n2", fixed(3));
    run.agents.rest();

    // The first stage is full. The put leaves only the IPv6 half of the ALIAS to the planners.
    run.writeAlias("front", "n1");
    run.agents.plan(0, true);
    run.operator.put(name("front"), RecordType.A, fixed(3));
    run.agents.rest();
    assertThat(run.judges.view().at(name("front")).wanted()).containsOnlyKeys(RecordType.A);

    run.operator.advanceRollOuts();
    run.agents.rest();
    assertThat(run.judges.view().at(name("front")).wanted())
        .containsEntry(RecordType.A, fixed(3))
        .containsKey(RecordType.AAAA);
  }

  @Test
  public void aReturnMayWaitBehindThePlanOfAPerson() {
    Script run = new Script(1);
    run.operator.setStages(SHOP);
    run.write("n1", fixed(3));
    run.agents.rest();

    run.write("n1", fixed(2));
    run.agents.plan(0, true);
    run.operator.submit(run.files(), name("n1")::equals);
    run.agents.rest();
    assertThat(run.waiting()).containsExactly(name("n1"));

    run.operator.advanceRollOuts();
    run.agents.rest();
    assertThat(run.waiting()).isEmpty();
  }

  @Test
  public void anAnswerFromTwoPoolsKeepsNoDeadAddressOfThePoolThatItLeaves() {
    Script run = new Script(1);
    Stated pools = pooled(Stated.Policy.FALLBACK, "127.9.5.1", List.of(site(1, 4), site(2, 1)));
    // The second name keeps the checks running.
    run.write("n1 n2", pools);
    run.agents.rest();
    run.guardRemovals();
    run.write("n1", Stated.Fixed.of(60, List.of("127.9.1.1", "127.9.1.2", "127.9.2.1")));
    run.agents.rest();
    run.world.dead().addAll(site(1, 4));
    run.agents.rest();

    run.rollBackLastPlan();
    run.agents.rest();

    assertThat(run.addresses("n1")).containsExactly("127.9.2.1");
  }

  @Test
  public void anEditStaysWholeAfterAPeerHadNewerFiles() {
    Script run = new Script(2);
    run.operator.setGuards(SHOP, OptionalInt.empty(), OptionalInt.of(20), Optional.empty());
    run.operator.setStages(SHOP);
    run.write("n1", fixed(3));
    run.agents.rest();
    run.write("n2 n3", fixed(3));
    run.agents.rest();

    // Only the second planner gets the files in between.
    run.write("n3", fixed(4));
    run.agents.plan(1, true);
    run.world.pass(Duration.ofSeconds(11));
    run.agents.plan(0, false);
    run.write("n3", fixed(3));
    run.agents.plan(1, true);

    // After the abort, the edit has three names, and the guard allows two.
    run.operator.send(
        new Command.AbortRollOut(SHOP, run.operator.rollOut(SHOP).orElseThrow().id()));
    run.agents.rest();
    run.operator.advanceRollOuts();
    run.agents.rest();

    assertThat(run.waiting()).containsExactly(name("n1"), name("n2"), name("n3"));
  }

  @Test
  public void aLatePlannerNeitherKeepsNorRestoresARetiredName() {
    Script run = new Script(2);
    run.operator.allowRetiring(SHOP, 1);
    run.agents.interruptDelivery(1, false);
    run.remove("n1");
    run.agents.round();
    run.world.pass(Commands.RETIREMENT_DELAY);
    run.agents.round();

    run.agents.round();
    assertThat(run.addresses("n1")).isEmpty();
  }

  @Test
  public void aPlanForANameThatHasLeftTheFilesIsWithdrawn() {
    Script run = new Script(1);
    List<Long> before = List.copyOf(run.judges.enacted());
    run.write("a.w", fixed(3));
    run.agents.plan(0, true);
    run.remove("a.w");
    run.agents.plan(0, true);
    run.agents.rest();
    assertThat(run.addresses("a.w")).isEmpty();
    // A revert would delete the name again, so its absence does not show that it never was live.
    assertThat(run.judges.enacted()).hasSameSizeAs(before);
  }

  @Test
  public void noNameIsRetiredWhileAPlannerHasBrokenFiles() {
    Script run = new Script(1);
    run.operator.allowRetiring(SHOP, 1);
    run.remove("n1");
    run.agents.round();
    run.agents.breakFiles();
    run.world.pass(Commands.RETIREMENT_DELAY);
    run.agents.rest();
    assertThat(run.addresses("n1")).isNotEmpty();
  }

  @Test
  public void theDelayBeginsAnewWithAPermission() {
    Script run = new Script(1);
    run.remove("n1");
    run.agents.rest();
    run.world.pass(Commands.RETIREMENT_DELAY);
    run.operator.allowRetiring(SHOP, 1);
    run.agents.round();
    assertThat(run.addresses("n1")).isNotEmpty();

    run.world.pass(Commands.RETIREMENT_DELAY);
    run.agents.round();
    assertThat(run.addresses("n1")).isEmpty();
  }
}
