package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.chaos.simulation.Scenario;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.RunContext;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.rollout.GateAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The run of one seed: random actions with a few rests, and then the check of progress. Its clones
/// name no branch, as those of git-sync. With an odd seed, a [BranchRun] with a new store follows.
final class Run implements Scenario.Play<Situation> {
  private static final int PERIODS = 3;
  private static final int MAX_ACTIONS = 30;
  private static final int MAX_GATES = 20;

  private final SeededRandom random;
  private final World world;
  private final Store store;
  private final Judges judges;
  private final Fleet agents;
  private final Operator operator;
  private final List<Repository> repositories = new ArrayList<>();
  private final boolean isUpgrade;
  private final boolean hasBranchRun;

  Run(long seed, boolean isLogged) {
    this.random = new SeededRandom(seed);
    this.isUpgrade = seed % 5 == 0;
    this.hasBranchRun = seed % 2 != 0;
    this.world = new World(seed, isLogged);
    this.store =
        world.newStore(State.begunIn(isUpgrade ? Feature.SOURCES.format() - 1 : Formats.NEWEST));
    this.judges = Judges.of(world, store);
    this.agents =
        new Fleet(world, store, judges, random.pick(List.of(2, 1000, 1000)), random.fork("agents"));
    this.operator = new Operator(world, store, judges);
  }

  @Override
  public RunContext<Situation> context() {
    return world;
  }

  @Override
  public void play() {
    try {
      begin();
      disturb();
      judgeProgress();
    } finally {
      agents.all().forEach(it -> it.caller().kill());
    }
    if (hasBranchRun) {
      world.beginNextRun();
      new BranchRun(world, random.fork("branches")).play();
    }
  }

  private void begin() {
    operator.createZones();
    boolean namesSources = random.happens(0.5);
    addTeam(Layout.RED, namesSources);
    if (random.happens(0.3)) {
      addTeam(Layout.BLUE, namesSources);
    }
    if (isUpgrade || random.happens(0.8)) {
      deliverAll();
      agents.round();
    }
  }

  private void addTeam(Layout layout, boolean namesSource) {
    Team team =
        new Team(layout, random.pick(List.of(Team.Order.values())), namesSource ? layout.team : "");
    Repository repository = new Repository(team, world, random.fork(layout.team));
    repositories.add(repository);
    int planners = (int) random.between(namesSource && !isUpgrade ? 0 : 1, 3);
    world
        .eventLog()
        .log(
            layout.team,
            () -> "has %d planners, and its order is %s".formatted(planners, team.order()));
    for (int i = 0; i < planners; i++) {
      agents.addMachine(repository, isUpgrade);
    }
  }

  private void disturb() {
    People people = new People(world, store, judges, agents, repositories, random.fork("people"));
    if (random.happens(0.15)) {
      people.useStages();
    }
    for (int period = 0; period < PERIODS; period++) {
      for (int left = random.below(MAX_ACTIONS); left >= 0; left--) {
        people.act();
        world.pass(Duration.ofSeconds(random.below(2)));
      }
      agents.rest();
    }
  }

  /// Every clone pulls, and each team without planners submits its files.
  private void deliverAll() {
    agents.machines.forEach(Machine::pull);
    repositories.stream()
        .filter(it -> agents.machinesOf(it).isEmpty())
        .forEach(it -> agents.job(it.tip()).step());
  }

  private void judgeProgress() {
    RestJudge judge = new RestJudge(world, store, judges);
    clearTheWay();
    for (Repository repository : repositories) {
      if (isUpgrade || needsOperator(repository.tip(), judge)) {
        operator.accept(repository.tip());
      }
    }
    deliverAll();
    // A job gets the shared name only after the other team has given it up.
    agents.rest();
    deliverAll();
    agents.rest();
    for (int gates = 0; operator.moveRollOut(GateAnswer.Verdict.PASSED); gates++) {
      if (gates > MAX_GATES) {
        throw Property.PROGRESS.broken("a rollout does not end", gates + " gates");
      }
      deliverAll();
      agents.rest();
    }
    repositories.forEach(it -> judge.judgeArrival(it.tip()));
    restartUncertainPlanners();
    world.pass(Operator.RETIREMENT_DELAY);
    agents.round();
    judge.judgeRetirements(isUpgrade);
    world.count(Situation.ARRIVED);
  }

  /// A planner that has shared only a few names with its source at its start reports trouble, and
  /// holds all retirements. Its files are the head by now, so it finds its source when it restarts.
  private void restartUncertainPlanners() {
    List<Machine> uncertain = agents.machines.stream().filter(Machine::isUncertain).toList();
    if (!uncertain.isEmpty()) {
      uncertain.forEach(it -> it.restart(false));
      agents.rest();
    }
  }

  private void clearTheWay() {
    world.eventLog().log("operator", () -> "clears the way for the newest files");
    agents.all().forEach(it -> it.caller().resume());
    judges.upgrade();
    agents.machines.forEach(Machine::upgrade);
    repositories.stream()
        .skip(1)
        .filter(it -> it.tip().entries.containsKey(Layout.SHARED))
        .forEach(it -> it.commit(files -> files.remove(Layout.SHARED)));
    operator.liftFreezesAndGuard();
    operator.send(new Command.GiveBack(Layout.ALL));
    deliverAll();
    agents.rest();
  }

  private boolean needsOperator(Snapshot tip, RestJudge judge) {
    return tip.team().layout().zones.stream().anyMatch(zone -> judge.mayWait(tip, zone));
  }
}
