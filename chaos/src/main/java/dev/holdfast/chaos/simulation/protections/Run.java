package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.chaos.simulation.Scenario;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.RunContext;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The run of one seed: random actions with a few rests, and then the check of progress.
final class Run implements Scenario.Play<Situation> {

  private static final int PERIODS = 2;
  private static final int MAX_ACTIONS = 14;
  private static final int MAX_ACTIONS_WITH_RETIREMENT = 50;
  private static final int MAX_GATES = 20;
  private static final int MAX_READINGS_OF_DRIFT = 10;
  private static final double LATE_WRITES = 0.1;

  private final SeededRandom random;
  private final World world;
  private final Store store;
  private final Judges judges;
  private final Fleet agents;
  private final Operator operator;

  /// In a random mix, a put seldom meets a name whose edit waits or is being rolled out.
  private final boolean hasOneEdit;

  /// In a random mix, a name seldom stays out of the files for long enough to be retired.
  private final boolean retiresNames;

  /// In a random mix, the reports of several planners seldom span a minute.
  private final boolean disturbsPlanners;

  /// In a random mix, a rollback seldom meets a plan that has reached only some of its names.
  private final boolean undoes;

  /// Only these runs have the names of the [WideCatalogue].
  private final boolean isWide;

  private boolean isDisturbed;
  private int readingsOfDrift;

  /// @param isLogged whether to keep a log of events
  Run(long seed, boolean isLogged) {
    this.random = new SeededRandom(seed);
    this.undoes = seed % Protections.UNDO_EVERY == 0;
    this.isWide = !undoes && seed % Protections.RESOLVERS_EVERY == 0;
    boolean isOther = !undoes && !isWide;
    this.hasOneEdit = isOther && seed % 7 == 0;
    this.retiresNames = isOther && !hasOneEdit && seed % 3 == 0;
    this.disturbsPlanners = isOther && !hasOneEdit && seed % 3 == 2;
    this.world = new World(isWide ? Namespace.WIDE : Namespace.NARROW, seed, isLogged);
    this.store = world.newStore(State.EMPTY);
    this.judges = Judges.of(world, store);
    SeededRandom ofAgents = random.fork("agents");
    int planners =
        1
            + (retiresNames || disturbsPlanners
                ? ofAgents.below(3)
                : ofAgents.pick(List.of(0, 0, 1)));
    int sliceSize = ofAgents.pick(List.of(3, 1000, 1000));
    this.agents = new Fleet(world, store, judges, planners, sliceSize, ofAgents, this::beforeWrite);
    this.operator =
        new Operator(world, store, judges, agents, random.fork("operator"), world.eventLog());
  }

  @Override
  public RunContext<Situation> context() {
    return world;
  }

  Store store() {
    return store;
  }

  @Override
  public void play() {
    if (disturbsPlanners || isWide) {
      agents.numberFiles();
    }
    operator.createZones();
    if (retiresNames) {
      operator.addPair();
    }
    agents.rest();
    judges.enacted().clear();
    // The guards on removals keep names from failing closed, and the budget leaves little to undo.
    if (!(disturbsPlanners || undoes || isWide) || random.happens(undoes ? 0.3 : 0.5)) {
      operator.protectZones();
    }
    if (hasOneEdit) {
      operator.concentrateOnOneEdit();
    } else if (retiresNames) {
      operator.concentrateOnRetirement();
    } else if (disturbsPlanners) {
      operator.concentrateOnPlanners();
    } else if (undoes) {
      operator.concentrateOnUndo();
    } else if (isWide) {
      operator.concentrateOnResolvers();
    }
    int mostActions =
        retiresNames
            ? MAX_ACTIONS_WITH_RETIREMENT
            : disturbsPlanners || undoes ? 2 * MAX_ACTIONS : MAX_ACTIONS;
    for (int period = 0; period < PERIODS; period++) {
      isDisturbed = true;
      for (int left = random.below(mostActions); left >= 0; left--) {
        act();
      }
      isDisturbed = false;
      agents.rest();
      if (random.happens(0.2)) {
        agents.drainWithPreview(operator.someDrain());
      }
    }
    if (retiresNames) {
      operator.restoreNames();
      judgeProgress();
      judgeRetirementOfPair();
      judgeRevert();
    } else if (isWide) {
      operator.restoreNames();
      judgeProgress();
      if (random.happens(0.5)) {
        judgeRetirementInWideZones();
      }
    } else {
      judgeProgress();
    }
  }

  private void judgeRetirementOfPair() {
    operator.retirePair();
    agents.round();
    judgeRetirement(Catalogue.PAIR);
    world.count(Situation.PAIR_RETIRED);
  }

  private void judgeRetirementInWideZones() {
    List<DomainName> leaving = operator.retireParentRecordAndPointer();
    deliverNewestFiles(true);
    judgeRetirement(leaving);
    world.count(Situation.PARENT_RECORD_RETIRED);
  }

  private void judgeRetirement(List<DomainName> owners) {
    // The second window is for the budget, which the store adds up in steps.
    world.pass(Commands.RETIREMENT_WINDOW.multipliedBy(2));
    agents.rest();
    world.pass(Commands.RETIREMENT_DELAY);
    agents.rest();
    for (DomainName owner : owners) {
      if (!judges.view().at(owner).wanted().isEmpty()) {
        throw Property.PROGRESS.broken("a name that has left the files is not retired", owner);
      }
    }
  }

  /// A random mix seldom adds a name below the wildcard and removes it within the hour. Some runs
  /// edit the name in between, and [RetirementJudge] then demands that it stays.
  private void judgeRevert() {
    Optional<DomainName> unused =
        Catalogue.BELOW_WILDCARD.stream()
            .filter(owner -> judges.view().at(owner).wanted().isEmpty())
            .findFirst();
    if (unused.isEmpty()) {
      return;
    }
    DomainName owner = unused.get();
    boolean isEdited = random.happens(0.3);
    for (int site = 1; site <= (isEdited ? 2 : 1); site++) {
      operator.commitAddress(owner, site);
      deliverNewestFiles(true);
    }
    operator.revertName(owner);
    agents.rest();
    if (!isEdited
        && judges.view().names().values().stream().noneMatch(it -> pointsTo(it, owner))
        && !judges.view().at(Catalogue.WILDCARD).addresses().isEmpty()
        && !judges.view().at(owner).wanted().isEmpty()) {
      throw Property.PROGRESS.broken("a revert does not take a new name back", owner);
    }
  }

  /// A revert spares the target of a live record.
  private static boolean pointsTo(View.Name name, DomainName target) {
    return name.wanted().values().stream()
        .anyMatch(stated ->
            stated.values().contains(target.toString())
                || stated instanceof Stated.Alias alias
                    && alias.target().equals(target.toString()));
  }

  private void act() {
    operator.act();
    world.pass(Duration.ofSeconds(1));
    if (random.happens(0.4)) {
      agents.round();
    } else {
      while (random.happens(0.6)) {
        agents.step();
      }
    }
  }

  private void beforeWrite() {
    if (isDisturbed && random.happens(LATE_WRITES)) {
      act();
    }
  }

  private void deliverNewestFiles(boolean givesBack) {
    operator.clearTheWay(givesBack);
    agents.rest();
    // A plan from older files may have used up the first override.
    operator.allowOneLargeChange();
    agents.round();
    for (int gates = 0; operator.advanceRollOuts(); gates++) {
      if (gates > MAX_GATES) {
        throw Property.PROGRESS.broken("a rollout does not end", gates + " gates");
      }
      // A stage does not end while a guard refuses the names that it has room for.
      if (isWide) {
        operator.followAllAdvice();
      }
      operator.giveBackRejectedAddresses();
      agents.round();
    }
    agents.rest();
    // Only printed commands lift never-empty and keep-variants.
    if (operator.repairClosedRecords() || isWide && followsAdvice()) {
      deliverNewestFiles(givesBack);
    }
  }

  private boolean followsAdvice() {
    if (++readingsOfDrift > MAX_READINGS_OF_DRIFT) {
      throw Property.ADVICE.broken(
          "the printed commands do not let the files through", judges.drift());
    }
    return operator.followAllAdvice();
  }

  private void judgeProgress() {
    if (undoes) {
      deliverNewestFiles(false);
      judges.holds().judgeArrival(judges.view(), operator.files());
    }
    deliverNewestFiles(true);
    judges.judgeArrival(operator.files());
    world.count(Situation.ARRIVED);
  }
}
