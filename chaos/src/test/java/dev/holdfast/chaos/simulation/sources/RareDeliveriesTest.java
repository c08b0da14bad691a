package dev.holdfast.chaos.simulation.sources;

import static dev.holdfast.chaos.simulation.sources.Layout.RED;
import static dev.holdfast.chaos.simulation.sources.Layout.address;
import static dev.holdfast.chaos.simulation.sources.Team.Order.GIT;
import static dev.holdfast.chaos.simulation.sources.Team.Order.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.simulation.QuietAgents;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.source.HeadProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Orders of events that few random runs have. The judges check every command, and `MutantsIT` runs
/// each script with the bug that it must find.
@ExtendWith(QuietAgents.class)
public class RareDeliveriesTest {
  /// The exemptions that few random runs use. Each has a script at the end of this class or of
  /// [RareBranchesTest], and no bug belongs to those scripts.
  public static final Set<Situation> EXEMPTIONS =
      Set.of(
          Situation.BACK_TO_DROPPED,
          Situation.BACK_AFTER_EARLIER_PLANNER,
          Situation.OLDER_THAN_ABANDONED_HEAD,
          Situation.OUTDATED_IN_OTHER_ZONE,
          Situation.RETIRED_BY_VOTES,
          Situation.LEFT_WHILE_UNCERTAIN);

  private final SeededRandom random = new SeededRandom(0);
  private final World world = new World(1, false);
  private final Store store = world.newStore(State.begunIn(Formats.NEWEST));
  private final Judges judges = Judges.of(world, store);
  private final Fleet agents = new Fleet(world, store, judges, 1000, random);
  private final Operator operator = new Operator(world, store, judges);
  private Repository red;

  @Test
  public void unknownFilesWaitWhileAnotherPlannerHasTheHead() {
    contestUnknownFiles();
    assertThat(live("n1")).isEqualTo(address(3));
  }

  @Test
  public void outvotedFilesDoNotPassWhenTheOtherPlannerFallsSilent() {
    contestUnknownFiles();
    restFor(Duration.ofMinutes(3));
    agents.machines.removeFirst();
    restFor(Duration.ofMinutes(2));
    assertThat(live("n1")).isEqualTo(address(3));
  }

  @Test
  public void aForcedPushPassesOnceAllPlannersHaveIt() {
    begin(GIT, 2);
    commit("n1", 2);
    agents.machines.forEach(Machine::pull);
    agents.rest();
    red.forceBack(1);
    deliver(0);
    agents.rest();
    assertThat(live("n1")).isEqualTo(address(2));

    deliver(1);
    agents.rest();
    assertThat(live("n1")).isEqualTo(address(1));
  }

  @Test
  public void aCommitAndItsRevertInOnePullCancelThePlanOfTheCommit() {
    begin(GIT, 2);
    commit("n1", 2);
    deliver(0);
    red.revert();
    deliver(1);
    agents.enact();
    assertThat(live("n1")).isEqualTo(address(1));
  }

  @Test
  public void aRevertTakesANewNameBackBelowItsWildcard() {
    begin(GIT, 1);
    red.commit(RED::swapWildcard);
    deliver(0);
    restFor(Operator.RETIREMENT_DELAY.multipliedBy(2));
    commit("b.w", 3);
    deliver(0);
    agents.rest();
    assertThat(live("b.w")).isEqualTo(address(3));

    red.revert();
    deliver(0);
    agents.rest();

    var last = store.state().zones().at(RED.name("b.w")).endpoint().orElseThrow().live();
    assertThat(last.contents().isEmpty()).isTrue();
    assertThat(last.change().isUndo()).isTrue();
  }

  @Test
  public void theFirstOfTwoSourcesDecidesTheirName() {
    begin(GIT, 1);
    red.commit(files -> files.put(Layout.SHARED, address(1)));
    deliver(0);
    Repository blue = repository(Layout.BLUE, GIT, "blue");
    blue.commit(files -> files.put(Layout.SHARED, address(2)));
    agents.addMachine(blue, false).pull();
    agents.rest();
    assertThat(store.state().zones().contents(Layout.SHARED)).isEqualTo(address(1));
  }

  @Test
  public void aComparisonFromBeforeAnAbandonmentConfirmsNothing() {
    begin(GIT, 1);
    commit("n1", 2);
    deliver(0);
    red.commit(_ -> {});
    Caller planner = pauseBeforeWrite(1);
    operator.send(new Command.AbandonPlan(store.state().lastGeneration()));
    planner.resume();
    agents.rest();
    assertThat(live("n1")).isEqualTo(address(2));
  }

  /// The order of seed 62505085. The head lacks the new host when its plan is abandoned, so the
  /// store sees no reason to put the head in doubt.
  @Test
  public void aNewNameIsPlannedAgainIfThePlanOfAnotherPlannerIsAbandonedBeforeTheOffer() {
    begin(GIT, 1);
    agents.addMachine(red, true);
    commit("mail2", 2);
    deliver(1);
    long ofEarlierPlanner = store.state().lastGeneration();
    agents.machines.removeLast();
    Caller planner = pauseBeforeWrite(1);
    operator.send(new Command.AbandonPlan(ofEarlierPlanner));
    planner.resume();
    agents.rest();
    assertThat(live("mail2")).isEqualTo(address(2));
  }

  /// The store reads no plans while the delay of a retirement runs.
  @Test
  public void aHeadIsNotFullyAppliedWhileItsNewNameWaitsForThePlanOfAnotherPlanner() {
    begin(GIT, 1);
    red.commit(files -> files.remove(RED.name("o1")));
    deliver(0);
    agents.round();
    agents.addMachine(red, true);
    commit("mail2", 2);
    deliver(1);
    agents.machines.removeLast();
    deliver(0);
    agents.rest();
    assertThat(live("mail2")).isEqualTo(address(2));
  }

  @Test
  public void aHostStaysWhileARecordByHandPointsToIt() {
    begin(GIT, 1);
    operator.put(RED.name("post"), record(RecordType.MX, "10 " + RED.name("o1")));
    red.commit(files -> RED.optional.forEach(files::remove));
    deliver(0);
    restFor(Duration.ofMinutes(1));
    assertThat(live("o1")).isEqualTo(address(1));
    assertThat(live("o2")).isEqualTo(RecordSets.NONE);
  }

  @Test
  public void nothingIsRetiredAfterAPutHasOvertakenAnOpenPlan() {
    begin(GIT, 1);
    red.commit(RED::swapWildcard);
    Caller planner = pauseBeforeWrite(2);
    operator.put(RED.wildcard, record(RecordType.TXT, "token"));
    agents.machines.clear();
    planner.resume();
    restFor(Duration.ofMinutes(1));
    assertThat(live("b.w")).isEqualTo(address(1));
  }

  @Test
  public void nothingIsRetiredAfterAPutHasOvertakenASealedPlan() {
    begin(GIT, 1);
    red.commit(RED::swapWildcard);
    deliver(0);
    operator.put(RED.wildcard, record(RecordType.TXT, "token"));
    agents.machines.clear();
    restFor(Duration.ofMinutes(1));
    assertThat(live("b.w")).isEqualTo(address(1));
  }

  @Test
  public void aNameReturnsThatIsRetiredWhileItsPlannerPauses() {
    begin(GIT, 1);
    red.commit(files -> files.remove(RED.name("o1")));
    deliver(0);
    red.revert();
    Caller planner = pauseBeforeWrite(1);
    restFor(Duration.ofMinutes(1));
    assertThat(live("o1")).isEqualTo(RecordSets.NONE);

    planner.resume();
    agents.rest();
    assertThat(live("o1")).isEqualTo(address(1));
  }

  @Test
  public void aRollBackOutsideTheHeadKeepsTheWildcard() {
    begin(GIT, 2);
    long firstPlan = store.state().lastGeneration();
    red.commit(RED::swapWildcard);
    deliver(0);
    agents.enact();
    operator.rollBack(new Command.Selection.LiveFrom(firstPlan));
    red.revert();
    deliver(1);
    restFor(Duration.ofMinutes(1));
    assertThat(live("b.w")).isEqualTo(RecordSets.NONE);
    assertThat(live("*.w")).isEqualTo(address(2));
  }

  /// The order of seed 139219587.
  @Test
  public void theDelayStopsWhenANameReturnsThatWasRolledBackOutsideTheHead() {
    begin(GIT, 1);
    commit("o1", 2);
    deliver(0);
    agents.rest();
    red.commit(files -> files.remove(RED.name("o1")));
    deliver(0);
    agents.round();
    operator.rollBack(new Command.Selection.Endpoints(List.of(RED.name("o1"))));
    red.commit(files -> {
      files.put(RED.name("o1"), address(2));
      files.remove(RED.name("o2"));
    });
    // A planner that has seen the name return would end the rollback with a plan.
    agents.machines.getFirst().restart(false);
    deliver(0);
    restFor(Duration.ofMinutes(1));

    operator.send(new Command.GiveBack(Layout.ALL));
    restFor(Duration.ofMinutes(1));
    assertThat(live("o1")).isEqualTo(address(2));
    assertThat(live("o2")).isEqualTo(RecordSets.NONE);
  }

  /// The order of seed 101001045. After the cleanup, only the rejection tells of the rollback.
  @Test
  public void aHeadIsRolledBackIfARollBackKeepsOutThePlanOfAnotherPlanner() {
    begin(GIT, 1);
    long firstPlan = store.state().lastGeneration();
    red.commit(RED::swapWildcard);
    deliver(0);
    agents.enact();
    operator.rollBack(new Command.Selection.LiveFrom(firstPlan));
    agents.round();
    operator.send(new Command.CleanUp(1, Duration.ofHours(1), Optional.of(Duration.ZERO)));
    assertThat(store.state().zones().at(RED.name("b.w")).endpoint()).isEmpty();

    red.revert();
    agents.addMachine(red, true);
    deliver(1);
    agents.machines.removeLast();
    deliver(0);
    restFor(Duration.ofMinutes(1));
    assertThat(live("b.w")).isEqualTo(RecordSets.NONE);
    assertThat(live("*.w")).isEqualTo(address(2));
  }

  @Test
  public void aPlanOfTheEarlierReleaseEndsTheLivenessOfTheHead() {
    begin(GIT, 1);
    agents.addMachine(red, true);
    agents.rest();
    commit("n1", 2);
    deliver(1);
    agents.enact();
    agents.rest();
    assertThat(live("n1")).isEqualTo(address(2));
  }

  @Test
  public void anEarlierPlannerYieldsToThePlanThatReplacesItsOwn() {
    begin(NONE, 1);
    commit("n1", 2);
    deliver(0);
    agents.rest();
    agents.addMachine(red, true);
    agents.rest();
    operator.accept(red.tip());
    agents.rest();
    assertThat(live("n1")).isEqualTo(address(2));
  }

  /// The order of seed 120003892 in the simulation of the cluster.
  @Test
  public void aLatePlannerKeepsAManualChangeFromAfterTheReturnOfItsName() {
    begin(GIT, 2);
    red.commit(files -> files.remove(RED.name("o1")));
    deliver(0);
    deliver(1);
    commit("o1", 1);
    Snapshot returned = red.tip();
    commit("n1", 2);
    deliver(0);
    agents.machines.get(1).checkOut(returned.number);
    agents.rest();
    operator.send(put("o1", 2));
    deliver(1);
    agents.rest();
    assertThat(live("o1")).isEqualTo(address(2));
  }

  /// The order of seed 123003294.
  @Test
  public void aNameThatOnlyALatePlannerCouldRepairIsListed() {
    begin(GIT, 1);
    Machine machine = agents.machines.getFirst();
    red.commit(_ -> {});
    deliver(0);
    machine.checkOut(0);
    machine.restart(false);
    operator.send(put("n1", 2));
    agents.rest();
    operator.send(new Command.GiveBack(List.of(RED.name("n1"))));
    agents.rest();
    assertThat(live("n1")).isEqualTo(address(2));

    deliver(0);
    agents.rest();
    assertThat(live("n1")).isEqualTo(address(1));
  }

  /// The order of seed 121004230.
  @Test
  void anAcceptedVersionAlsoReplacesWhatAnEarlierPlannerWritesBeforeItArrives() {
    begin(GIT, 1);
    Machine upgraded = agents.machines.getFirst();
    agents.addMachine(red, true);
    commit("n2", 2);
    Snapshot accepted = red.tip();
    operator.accept(accepted);
    commit("n1", 2);
    deliver(1);
    agents.enact();
    assertThat(live("n1")).isEqualTo(address(2));

    upgraded.checkOut(accepted.number);
    upgraded.step();
    agents.rest();
    assertThat(live("n1")).isEqualTo(address(1));
  }

  @Test
  public void aTeamKeepsItsOwnSourceAfterAnotherHasListedItsNames() {
    beginWithTwoEarlierTeams();

    // The report of the first planner replaces that of the silent one.
    world.pass(Duration.ofMinutes(2));
    deliver(0);
    agents.machines.forEach(Machine::upgrade);
    agents.rest();
    assertThat(store.state().sources().byName()).hasSize(2);
  }

  @Test
  public void aSourceDoesNotRetireTheOrphansOfAnotherTeam() {
    Repository blue = beginWithTwoEarlierTeams();
    operator.freeze(Layout.BLUE.wildcard);
    blue.commit(Layout.BLUE::swapWildcard);
    deliver(1);
    deliver(0);
    agents.machines.forEach(Machine::upgrade);
    restFor(Duration.ofMinutes(1));
    assertThat(store.state().zones().contents(Layout.BLUE.name("b.w"))).isEqualTo(address(1));
  }

  /// Seed 636887120 has paused a job between its first version and the reading of that head.
  @ParameterizedTest
  @MethodSource("firstCalls")
  void aJobGoesOnIfARestoreTakesAwayTheFirstHeadOfItsSource(int call) {
    operator.createZones();
    red = repository(RED, GIT, "red");
    agents.addMachine(red, true);
    agents.round();
    agents.machines.clear();
    judges.backUp();
    Fleet.Agent job = agents.job(red.tip());
    job.caller().takeUntil(call, true, job.work());
    judges.restore();
    job.caller().resume();

    agents.job(red.tip()).step();
    agents.rest();
    assertThat(live("n1")).isEqualTo(address(1));
  }

  /// The order of seed 126026055.
  @Test
  public void aFirstHeadIsNotFullyAppliedIfAnEarlierPlannerHasRetiredOneOfItsNames() {
    operator.createZones();
    red = repository(RED, NONE, "red");
    agents.addMachine(red, true);
    agents.rest();
    Fleet.Agent job = agents.job(red.tip());
    job.caller().takeUntil(2, false, job.work());
    red.commit(files -> files.remove(RED.name("o2")));
    deliver(0);
    restFor(Operator.RETIREMENT_DELAY.multipliedBy(2));
    assertThat(live("o2").isEmpty()).isTrue();

    job.caller().resume();

    assertThat(judges.stored(new Ledger.Part(red, Layout.SHOP)).orElseThrow().extent())
        .isEqualTo(HeadProgress.Extent.PARTLY_PLANNED);
  }

  /// The order of seed 131034255. Only one zone gets the dropped commit as its head.
  @Test
  public void anAcceptedFirstHeadReplacesWhatAnEarlierPlannerHasWritten() {
    begin(GIT, 0);
    Machine machine = agents.addMachine(red, true);
    agents.rest();
    commit("n1", 2);
    deliver(0);
    agents.rest();
    commit("n1", 3);
    machine.upgrade();
    pauseBeforeWrite(2);
    red.forceBack(2);
    machine.pull();
    machine.caller().resume();
    agents.rest();

    operator.accept(red.tip());
    agents.rest();

    new RestJudge(world, store, judges).judgeArrival(red.tip());
  }

  /// The order of seed 128033943.
  @Test
  public void noPermissionCoversTheDeletionOfANameOfAnUncertainPlanner() {
    publishMail2WhileUncertain();

    operator.delete(RED.name("mail2"));

    assertThat(live("mail2")).isEqualTo(address(1));
  }

  /// The order of seed 129008605.
  @Test
  public void aFirstHeadIsNotFullyAppliedAfterAnAbortThatItsPlannerHasNotSeen() {
    operator.createZones();
    red = repository(RED, GIT, "red");
    Machine machine = agents.addMachine(red, true);
    agents.rest();
    operator.setStages();
    commit("n1", 2);
    deliver(0);
    agents.rest();
    machine.upgrade();
    pauseBeforeWrite(2);
    operator.moveRollOut(GateAnswer.Verdict.FAILED);
    operator.moveRollOut(GateAnswer.Verdict.PASSED);
    assertThat(live("n1")).isEqualTo(address(1));

    machine.caller().resume();
    agents.rest();

    assertThat(live("n1")).isEqualTo(address(2));
  }

  /// The order of seed 120000514. The offer has no names, because the planner has read a head.
  @Test
  public void anOfferFromBeforeARestoreDoesNotBeginTheHeadThatTheRestoreHasTakenAway() {
    operator.createZones();
    red = repository(RED, GIT, "red");
    Machine machine = agents.addMachine(red, false);
    machine.caller().takeUntil(2, false, machine::work);
    judges.backUp();
    machine.caller().resume();
    agents.rest();
    red.commit(_ -> {});
    machine.pull();
    machine.caller().takeUntil(1, false, machine::work);
    judges.restore();
    machine.caller().resume();

    agents.rest();
    assertThat(live("n1")).isEqualTo(address(1));
  }

  static IntStream firstCalls() {
    return IntStream.rangeClosed(1, 12);
  }

  @Test
  void aDroppedCommitThatTheStoreNeverSawCountsAsNewer() {
    begin(GIT, 1);
    commit("n1", 2);
    deliver(0);
    commit("n1", 3);
    Snapshot dropped = red.tip();
    red.forceBack(2);
    deliver(0);
    agents.rest();
    agents.addMachine(red, false).checkOut(dropped.number);
    agents.rest();
    assertThat(world.counts()).containsKey(Situation.BACK_TO_DROPPED);
  }

  @Test
  void numberedFilesDoNotYieldToWhatAnEarlierPlannerHasWritten() {
    begin(Team.Order.NUMBERS, 0);
    agents.addMachine(red, true);
    commit("n1", 2);
    deliver(0);
    agents.rest();
    agents.machines.removeFirst();
    agents.addMachine(red, false).checkOut(0);
    restFor(Duration.ofMinutes(2));
    assertThat(world.counts()).containsKey(Situation.BACK_AFTER_EARLIER_PLANNER);
  }

  @Test
  void aCommitThatIsOutdatedInOneZoneWaitsInTheOther() {
    begin(GIT, 2);
    commit("n1", 2);
    red.commit(files -> {
      files.put(RED.name("n1"), address(1));
      files.put(DomainName.of("api.red." + Layout.BRAND), address(2));
    });
    // The planner has sealed the plan of one zone, and has not yet offered its commit in the other.
    Caller paused = pauseBeforeWrite(4);
    agents.machines.get(1).checkOut(1);
    agents.rest();
    paused.kill();
    assertThat(world.counts()).containsKey(Situation.OUTDATED_IN_OTHER_ZONE);
  }

  @Test
  void anEarlierPlannerRetiresNamesWhoseWildcardStillWaits() {
    begin(GIT, 0);
    agents.addMachine(red, true);
    agents.rest();
    operator.freeze(RED.wildcard);
    red.commit(RED::swapWildcard);
    deliver(0);
    restFor(Operator.RETIREMENT_DELAY.multipliedBy(2));
    assertThat(world.counts()).containsKey(Situation.RETIRED_BY_VOTES);
  }

  /// The order of seed 131021395.
  @Test
  void aNewSourceTakesOverTheVotesAgainstATeamWhoseReportARestoreHasRemoved() {
    beginWithTwoEarlierTeams();
    agents.rest();
    agents.machines.removeLast();
    judges.backUp();
    judges.restore();
    agents.rest();

    agents.machines.getFirst().upgrade();
    restFor(Operator.RETIREMENT_DELAY.multipliedBy(2));

    assertThat(world.counts()).containsKeys(Situation.RETIRED, Situation.RETIRED_BY_VOTES);
  }

  @Test
  void aNameStaysThatOnlyAnUncertainPlannerHasOffered() {
    Machine machine = publishMail2WhileUncertain();

    red.commit(files -> {
      files.clear();
      files.putAll(red.at(0).entries);
    });
    machine.pull();
    machine.restart(false);
    restFor(Operator.RETIREMENT_DELAY.multipliedBy(2));
    new RestJudge(world, store, judges).judgeRetirements(false);

    assertThat(machine.isUncertain()).isFalse();
    assertThat(live("mail2")).isEqualTo(address(1));
    assertThat(world.counts()).containsKey(Situation.LEFT_WHILE_UNCERTAIN);
  }

  private Machine publishMail2WhileUncertain() {
    begin(Team.Order.NUMBERS, 1);
    Machine machine = agents.machines.getFirst();
    red.commit(files -> {
      Stream.of("n1", "n2", "n3", "o1", "o2").map(RED::name).forEach(files::remove);
      RED.swapWildcard(files);
      files.put(RED.name("mail2"), address(1));
    });
    machine.pull();
    machine.restart(true);
    agents.rest();
    assertThat(machine.isUncertain()).isTrue();
    return machine;
  }

  private Repository repository(Layout layout, Team.Order order, String source) {
    return new Repository(new Team(layout, order, source), world, random);
  }

  private void begin(Team.Order order, int planners) {
    operator.createZones();
    red = repository(RED, order, "");
    for (int i = 0; i < planners; i++) {
      agents.addMachine(red, false);
    }
    agents.rest();
  }

  /// Returns the repository of the second team.
  private Repository beginWithTwoEarlierTeams() {
    begin(GIT, 0);
    Repository blue = repository(Layout.BLUE, GIT, "");
    agents.addMachine(red, true);
    agents.addMachine(blue, true);
    agents.round();
    return blue;
  }

  /// The second planner gets files without an order that the first one has skipped.
  private void contestUnknownFiles() {
    begin(NONE, 2);
    commit("n1", 2);
    commit("n1", 3);
    deliver(0);
    agents.rest();
    agents.machines.get(1).checkOut(1);
    agents.rest();
  }

  private void commit(String label, int address) {
    red.commit(files -> files.put(RED.name(label), address(address)));
  }

  /// One clone pulls, and its planner takes a step.
  private void deliver(int machine) {
    agents.machines.get(machine).pull();
    agents.machines.get(machine).step();
  }

  private Caller pauseBeforeWrite(int write) {
    Machine machine = agents.machines.getFirst();
    machine.pull();
    machine.caller().takeUntil(write, false, machine::work);
    assertThat(machine.caller().isPaused()).isTrue();
    return machine.caller();
  }

  private void restFor(Duration time) {
    Instant end = world.now().plus(time);
    while (world.now().isBefore(end)) {
      agents.rest();
    }
  }

  private static Command put(String label, int address) {
    Command.Put put = new Command.Put(RED.name(label), address(address).asList().getFirst());
    return new Command.PutRecordSets(List.of(put), List.of(), List.of());
  }

  private RecordSets live(String label) {
    return store.state().zones().contents(RED.name(label));
  }

  private static RecordSets record(RecordType type, String value) {
    return RecordSets.of(RecordSet.of(type, Layout.TTL_SECONDS, RdataText.parse(type, value)));
  }
}
