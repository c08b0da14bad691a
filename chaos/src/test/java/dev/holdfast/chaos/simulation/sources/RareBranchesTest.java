package dev.holdfast.chaos.simulation.sources;

import static dev.holdfast.chaos.simulation.sources.Layout.IN_LAB;
import static dev.holdfast.chaos.simulation.sources.Layout.RED;
import static dev.holdfast.chaos.simulation.sources.Layout.address;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.simulation.QuietAgents;
import dev.holdfast.chaos.simulation.actor.SimulatedNames;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// As [RareDeliveriesTest], for a source with the production branch `main`.
@ExtendWith(QuietAgents.class)
public class RareBranchesTest {
  private static final DomainName API = RED.name("api");

  private final SeededRandom random = new SeededRandom(0);
  private final World world = new World(1, false);
  private final Store store = world.newStore(State.begunIn(Formats.NEWEST));
  private final Judges judges = Judges.withBranches(world, store);
  private final Fleet agents = new Fleet(world, store, judges, 1000, random);
  private final Operator operator = new Operator(world, store, judges);
  private final Repository red =
      new Repository(new Team(RED, Team.Order.GIT, "red"), world, random);
  private Machine first;
  private Machine second;

  @Test
  public void aHalfWrittenFileDoesNotPassWhenTheOtherPlannerStops() {
    begin();
    second.checkOut(red.halfWritten(red.tip(), Layout.SHOP), Repository.MAIN);
    restFor(Duration.ofMinutes(3));
    agents.machines.remove(first);
    restFor(Duration.ofMinutes(2));
    assertThat(live(API)).isEqualTo(address(1));
  }

  @Test
  public void aSideBranchNeedsThePlannersThatLackItsZoneToo() {
    begin();
    deployLabThroughFirst();
    first.checkOut(red.commitAside(red.tip(), "idea"), "idea");
    agents.rest();
    assertThat(headOf(Layout.LAB)).isEqualTo(red.tip().checkout.key());
  }

  /// The order of seed 974869393.
  @Test
  public void aPlannerThatHasLeftASideBranchNoLongerAgreesInTheZoneOfThatBranch() {
    begin();
    Snapshot withoutLab = red.tip();
    Snapshot idea = red.commitAside(deployLabThroughFirst(), "idea");
    second.checkOut(idea, "idea");
    second.step();
    second.checkOut(withoutLab, Repository.MAIN);
    second.step();
    agents.rest();
    first.checkOut(idea, "idea");
    agents.rest();
    assertThat(headOf(Layout.LAB)).isEqualTo(red.tip().checkout.key());
  }

  @Test
  public void onePlannerDoesNotTakeBackAZoneThatTheOthersLack() {
    begin();
    Snapshot older = deployLabThroughFirst();
    red.commit(files -> files.put(IN_LAB, address(2)));
    deliver(first);
    first.checkOut(older, "");
    agents.rest();
    assertThat(live(IN_LAB)).isEqualTo(address(2));
  }

  @Test
  public void aStrayCheckoutDuringAnOutageDoesNotLockMainOut() {
    begin();
    agents.machines.remove(first);
    restFor(Duration.ofMinutes(2));
    second.checkOut(red.commitAside(red.tip(), "idea"), "idea");
    agents.rest();
    agents.machines.add(first);
    commit(2);
    deliver(first);
    assertThat(live(API)).isEqualTo(address(2));
  }

  @Test
  public void aDroppedCommitDoesNotReturnThroughALatePlanner() {
    begin();
    Snapshot dropped = deployAndDrop();
    agents.addCloneOfMain(red, false).checkOut(dropped, Repository.MAIN);
    agents.rest();
    assertThat(live(API)).isEqualTo(address(1));
  }

  @Test
  public void mainContinuesFromTheCommitThatPeopleWentBackTo() {
    begin();
    deployAndDrop();
    agents.job(red.commitAside(red.tip(), "idea")).step();
    commit(3);
    deliver(first);
    assertThat(live(API)).isEqualTo(address(3));
  }

  /// The order of seed 111003815. The planner does not know that it had the dropped commit, so
  /// nobody has gone back from it, and a visit to another branch does not change that.
  @Test
  void aDroppedHeadThatNoPlannerHasLeftWaitsForAnOperator() {
    operator.createZones();
    first = agents.addCloneOfMain(red, false);
    agents.rest();
    commit(2);
    first.pull();
    first.caller().takeWithLoss(3, first::work);
    red.forceBack(1);
    deliver(first);
    first.checkOut(red.halfWritten(red.commitAside(red.tip(), "idea"), Layout.SHOP), "idea");
    agents.rest();
    commit(3);
    deliver(first);
    commit(4);
    deliver(first);
    assertThat(live(API)).isEqualTo(address(2));

    operator.accept(red.tip());
    agents.rest();
    assertThat(live(API)).isEqualTo(address(4));
  }

  /// The order of seed 121005731. No planner starts or switches after the old one is silent.
  @Test
  void aPlannerThatStartsBesideItsPredecessorDoesNotChangeTheBranchLater() {
    operator.createZones();
    first = agents.addCloneOfMain(red, false);
    agents.rest();
    Snapshot idea = red.commitAside(red.tip(), "idea");
    first.checkOut(idea, "idea");
    agents.rest();
    first.checkOut(idea, "");
    agents.rest();
    first.restart(true);
    first.pull();
    restFor(Duration.ofMinutes(2));
    commit(2);
    deliver(first);

    assertThat(store.state().sources().byName().get("red").branch().orElseThrow().name())
        .isEqualTo("idea");
  }

  @Test
  public void anOutdatedCommitIsBehindInAZoneWithoutAHead() {
    begin();
    operator.send(SimulatedNames.creation(Layout.LAB));
    red.commit(Layout::addLabFile);
    Snapshot mistake = red.tip();
    red.revert();
    deliver(first);
    second.checkOut(mistake, Repository.MAIN);
    agents.rest();
    assertThat(live(IN_LAB)).isEqualTo(RecordSets.NONE);
    assertThat(JobWithoutSource.refuses(store.state(), mistake, Layout.LAB)).isTrue();
  }

  @Test
  public void anOutdatedCommitIsBehindInAZoneThatLags() {
    begin();
    commit(2);
    Snapshot outdated = red.tip();
    commit(3);
    first.pull();
    // The planner opens, stages and seals the plan of one zone, and pauses before the other zone.
    first.caller().takeUntil(4, false, first::work);
    second.checkOut(outdated, Repository.MAIN);
    agents.rest();
    assertThat(headOf(Layout.BRAND)).isEqualTo(red.at(0).checkout.key());

    first.caller().resume();
    assertThat(headOf(Layout.BRAND)).isEqualTo(red.tip().checkout.key());
  }

  @Test
  public void theLastCommitDoesNotUndoTheEditOfAJob() {
    begin();
    commit(2);
    deliver(first);
    Snapshot edited = red.halfWritten(red.tip(), Layout.SHOP);
    operator.accept(edited);
    agents.job(edited).step();
    agents.rest();
    assertThat(live(API)).isEqualTo(edited.at(API));
  }

  /// Seed 841745715 has found this while its enactors were paused.
  @Test
  public void aWaitingDelegationToAMissingZoneIsNotPlannedAgain() {
    begin();
    operator.freeze(Layout.LAB);
    red.commit(Layout::addLabFile);
    first.pull();
    first.step();
    long plan = store.state().lastGeneration();
    assertThat(store.state().plans().sealedNewestFirst().getFirst().contents().endpoints())
        .containsKey(Layout.LAB.in(Layout.SHOP));

    deliver(second);
    assertThat(store.state().lastGeneration()).isEqualTo(plan);
  }

  /// The order of seed 294178425. The clean file is no later commit, so the other planner has a
  /// say.
  @Test
  void aFileThatWasHalfWrittenWithANewCommitIsCorrectedOnceAllPlannersHaveThatCommit() {
    begin();
    commit(2);
    world.pass(Duration.ofMinutes(2));
    first.checkOut(red.halfWritten(red.tip(), Layout.BRAND), Repository.MAIN);
    first.step();
    second.step();
    deliver(first);
    DomainName edited = DomainName.of("api.red." + Layout.BRAND);
    assertThat(live(edited)).isNotEqualTo(address(1));

    deliver(second);
    assertThat(live(edited)).isEqualTo(address(1));
  }

  /// The order of seed 128025265.
  @Test
  void anAcceptedEditStaysIfItReachesItsZoneBeforeItsCommitReachesAnother() {
    begin();
    commit(2);
    Snapshot edited = red.halfWritten(red.tip(), Layout.SHOP);
    first.checkOut(edited, Repository.MAIN);
    operator.accept(edited);
    first.step();
    deliver(second);

    assertThat(live(API)).isEqualTo(edited.at(API));
  }

  /// The order of seed 131004265.
  @Test
  void aShallowCommitFromBeforeAnAbandonedHeadWaitsForTheNextOne() {
    Repository shallow = beginShallow();
    Snapshot start = shallow.tip();
    commit(shallow, 2);
    agents.job(shallow.commitAside(start, "idea")).step();
    operator.accept(start);
    agents.rest();

    deliver(second);

    assertThat(live(API)).isEqualTo(address(1));
    assertThat(world.counts()).containsKey(Situation.OLDER_THAN_ABANDONED_HEAD);
    commit(shallow, 3);
    deliver(second);
    assertThat(live(API)).isEqualTo(address(3));
  }

  /// The order of seed 131014675. The planner's clone is shallow, and the job's clone is a full one
  /// that lacks the later commit.
  @Test
  void aJobWithoutSourceMayAdvanceAZoneThatLagsToACommitThatTheStoreHasNeverHad() {
    Repository shallow = beginShallow();
    commit(shallow, 2);
    Snapshot skipped = shallow.tip();
    commit(shallow, 3);
    second.checkOut(shallow.halfWritten(shallow.tip(), Layout.SHOP), Repository.MAIN);
    agents.rest();
    BranchJudge judge = judges.branches().orElseThrow();

    assertThat(judge.isSuperseded(skipped, Layout.SHOP)).isFalse();
    assertThat(JobWithoutSource.refuses(store.state(), skipped, Layout.SHOP)).isFalse();
    assertThat(judge.isSuperseded(skipped, Layout.BRAND)).isTrue();
    assertThat(JobWithoutSource.refuses(store.state(), skipped, Layout.BRAND)).isTrue();
  }

  /// The order of seed 131029911. Each job has a new clone, which may be shallow or full.
  @Test
  void aFullCloneRestoresACommitThatOnlyAShallowCloneHasPassedOver() {
    Repository shallow = beginShallow();
    Snapshot start = shallow.tip();
    commit(shallow, 2);
    Snapshot skipped = shallow.tip();
    commit(shallow, 3);
    deliver(second);
    agents.machines.remove(second);
    operator.accept(start);
    agents.rest();
    assertThat(live(API)).isEqualTo(address(1));

    for (int job = 0; job < 10; job++) {
      agents.job(skipped).step();
    }

    assertThat(world.counts()).containsKey(Situation.BACK_TO_DROPPED);
  }

  private void begin() {
    begin(red);
  }

  private Repository beginShallow() {
    return begin(new Repository(new Team(RED, Team.Order.SHALLOW_GIT, "red"), world, random));
  }

  private Repository begin(Repository repository) {
    operator.createZones();
    first = agents.addCloneOfMain(repository, false);
    second = agents.addCloneOfMain(repository, false);
    agents.rest();
    return repository;
  }

  private Snapshot deployLabThroughFirst() {
    operator.send(SimulatedNames.creation(Layout.LAB));
    red.commit(Layout::addLabFile);
    deliver(first);
    return red.tip();
  }

  /// Both planners get a commit, and then the force push that drops it.
  private Snapshot deployAndDrop() {
    commit(2);
    Snapshot dropped = red.tip();
    deliver(first);
    deliver(second);
    red.forceBack(1);
    deliver(first);
    deliver(second);
    return dropped;
  }

  private void commit(int address) {
    commit(red, address);
  }

  private void commit(Repository repository, int address) {
    repository.commit(files -> files.put(API, address(address)));
  }

  private void deliver(Machine machine) {
    machine.pull();
    agents.rest();
  }

  private void restFor(Duration time) {
    Instant end = world.now().plus(time);
    while (world.now().isBefore(end)) {
      agents.rest();
    }
  }

  private String headOf(DomainName zone) {
    return judges
        .stored(new Ledger.Part(red, zone))
        .orElseThrow()
        .head()
        .version()
        .checkout()
        .key();
  }

  private RecordSets live(DomainName owner) {
    return store.state().zones().contents(owner);
  }
}
