package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.planner.Planner;
import dev.holdfast.chaos.simulation.actor.SimulatedHealth;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.Agents;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.chaos.simulation.single.Work;
import dev.holdfast.protocol.state.Command;
import java.util.List;

/// A clone of a repository, and the planner that reads it.
final class Machine {

  /// How the clone and its planner were installed.
  enum Setup {
    /// The clone has no local branch.
    DETACHED,
    ON_MAIN,

    /// The planner runs with `--branch main`.
    STRICT
  }

  final Repository repository;
  private final Setup setup;
  private final World world;
  private final Store store;
  private final Judges judges;
  private final SeededRandom random;
  private final FilesHistory history;
  private Caller caller;
  private Work planning;
  private int position;

  /// The local branch that is checked out; empty if there is none.
  private String branch;

  private boolean hasWork;
  private boolean isOfEarlierRelease;

  /// After it has opened a plan, a planner looks at its directory only to see whether that has
  /// changed.
  private boolean hasOpenedPlan;

  Machine(
      String name,
      Repository repository,
      boolean isOfEarlierRelease,
      Setup setup,
      World world,
      Store store,
      Judges judges,
      SeededRandom random) {
    this.repository = repository;
    this.setup = setup;
    this.branch = usualBranch();
    this.world = world;
    this.store = store;
    this.judges = judges;
    this.random = random;
    this.history = repository.newClone(() -> branch);
    this.isOfEarlierRelease = isOfEarlierRelease;
    start(name);
  }

  private String usualBranch() {
    return setup == Setup.DETACHED ? "" : Repository.MAIN;
  }

  private void start(String name) {
    if (setup == Setup.STRICT) {
      world.eventLog().log(name, () -> "starts with --branch main");
      judges.branches().orElseThrow().startedStrictly(name);
    }
    caller =
        new Caller(
            name,
            world,
            store,
            judges,
            command -> hasOpenedPlan |= command instanceof Command.OpenPlan);
    judges.readings().started(name);
    if (isOfEarlierRelease) {
      planning = new EarlierPlanner(caller, this::poll, random)::step;
      return;
    }
    Planner planner =
        Agents.planner(
            name,
            new Planner.Identity(
                name,
                "plans",
                repository.team.source(),
                setup == Setup.STRICT ? Repository.MAIN : ""),
            () -> poll().directory,
            history,
            new SimulatedHealth(name, caller, _ -> List.of()),
            caller,
            random);
    planner.followHealth();
    planning =
        () -> {
          hasWork = planner.followFiles();
          while (planner.report()) {}
        };
  }

  private Snapshot poll() {
    if (!hasOpenedPlan) {
      caller.workFrom(files());
      judges.readings().read(caller.name, files());
    }
    return files();
  }

  /// The planner's step, which only its [#caller] may take.
  void work() throws InterruptedException {
    hasOpenedPlan = false;
    planning.run();
  }

  void step() {
    caller.take(this::work);
  }

  boolean hasWork() {
    return hasWork && !caller.isPaused();
  }

  Caller caller() {
    return caller;
  }

  int position() {
    return position;
  }

  Snapshot files() {
    return repository.at(position);
  }

  boolean isOfEarlierRelease() {
    return isOfEarlierRelease;
  }

  boolean isUncertain() {
    return NameJudge.isUncertain(store.state(), caller.name);
  }

  String branch() {
    return branch;
  }

  void pull() {
    switchTo(usualBranch());
    checkOut(repository.tipPosition());
  }

  /// @param localBranch empty for a detached checkout
  void checkOut(Snapshot files, String localBranch) {
    switchTo(localBranch);
    checkOut(files.number);
  }

  private void switchTo(String next) {
    if (!next.equals(branch)) {
      branch = next;
      world.eventLog().log(caller.name, () -> "is on " + (next.isEmpty() ? "no branch" : next));
    }
  }

  void checkOut(int next) {
    if (next != position) {
      position = next;
      world.eventLog().log(caller.name, () -> "gets " + files());
    }
  }

  /// @param isRenamed whether the planner gets a new name, as in a container
  void restart(boolean isRenamed) {
    String name = caller.name + (isRenamed ? "x" : "");
    world.eventLog().log(caller.name, () -> "restarts as " + name);
    caller.kill();
    start(name);
  }

  void upgrade() {
    if (isOfEarlierRelease) {
      isOfEarlierRelease = false;
      world.count(Situation.UPGRADE);
      world.eventLog().log(caller.name, () -> "is upgraded");
      restart(false);
    }
  }
}
