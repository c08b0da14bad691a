package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.EnactorPass;
import dev.holdfast.agents.planner.PlannerStore;
import dev.holdfast.agents.planner.SourceSubmission;
import dev.holdfast.chaos.simulation.actor.SimulatedPlannerStore;
import dev.holdfast.chaos.simulation.actor.SimulatedPlans;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.protocol.sources.RetirementTransitions;
import dev.holdfast.protocol.state.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The planners, the jobs that submit files, the enactors and the leader's retirements.
final class Agents {
  private static final int MAX_ROUNDS = 40;

  /// A planner reports after 15 seconds that it is behind, and looks at some names only every 10.
  private static final Duration QUIET_TIME = Duration.ofSeconds(16);

  /// @param work one step of the process
  record Agent(Caller caller, Caller.Work work) {
    void step() {
      caller.take(work);
    }

    /// Takes or continues a step, which may pause or lose a reply.
    void stepAtRandom(SeededRandom random) {
      switch (random.below(10)) {
        case 0, 1 -> caller.takeUntil(1 + random.below(10), true, work);
        case 2, 3 -> caller.takeUntil(1 + random.below(3), false, work);
        case 4 -> caller.takeWithLoss(1 + random.below(4), work);
        default -> {
          if (caller.isPaused()) {
            caller.resume();
          } else {
            step();
          }
        }
      }
    }
  }

  final List<Machine> machines = new ArrayList<>();
  private final World world;
  private final Store store;
  private final SeededRandom random;
  private final List<Agent> enactors = new ArrayList<>();
  private final List<Agent> jobs = new ArrayList<>();
  private final Agent leader;

  /// @param sliceSize how many names an enactor writes in one command
  Agents(World world, Store store, int sliceSize, SeededRandom random) {
    this.world = world;
    this.store = store;
    this.random = random;
    for (String name : List.of("enactor-1", "enactor-2")) {
      Caller caller = caller(name);
      EnactorPass pass =
          new EnactorPass(
              new SimulatedPlans(caller, Duration.ofHours(1)),
              EnactorOptions.DEFAULT.withSliceSize(sliceSize).withKeepPlans(1),
              _ -> {});
      long[] newest = {0};
      enactors.add(new Agent(caller, () -> newest[0] = pass.run(newest[0])));
    }
    Caller caller = caller("leader");
    this.leader =
        new Agent(
            caller,
            () ->
                RetirementTransitions.due(caller.read(), world.now())
                    .forEach(it -> caller.call(it, "")));
  }

  private Caller caller(String name) {
    return new Caller(name, world, store, _ -> {});
  }

  Machine addMachine(Repository repository, boolean isOfEarlierRelease) {
    return add(repository, isOfEarlierRelease, Machine.Setup.DETACHED);
  }

  /// @param isStrict whether its planner runs with `--branch main`
  Machine addCloneOfMain(Repository repository, boolean isStrict) {
    return add(repository, false, isStrict ? Machine.Setup.STRICT : Machine.Setup.ON_MAIN);
  }

  private Machine add(Repository repository, boolean isOfEarlierRelease, Machine.Setup setup) {
    machines.add(
        new Machine(
            repository.team + "-" + (machines.size() + 1),
            repository,
            isOfEarlierRelease,
            setup,
            world,
            store,
            random));
    return machines.getLast();
  }

  List<Machine> machinesOf(Repository repository) {
    return machines.stream().filter(it -> it.repository.equals(repository)).toList();
  }

  /// A job that runs `holdfast plan submit --source` with these files.
  Agent job(Snapshot files) {
    return job(files, false);
  }

  /// @param isStrict whether the job runs with `--branch main`
  Agent job(Snapshot files, boolean isStrict) {
    Caller caller = caller("job-" + (jobs.size() + 1));
    if (isStrict) {
      store.branches().orElseThrow().startedStrictly(caller.name);
    }
    caller.workFrom(files);
    jobs.add(
        new Agent(
            caller,
            () -> {
              try {
                SourceSubmission.submit(
                        SourceSubmission.Request.ofDirectory(files.team().source(), "plans")
                            .onBranch(isStrict ? Repository.MAIN : ""),
                        files.directory,
                        files.repository.newClone(
                            () -> store.branches().isPresent() ? files.branch : ""),
                        new SimulatedPlannerStore(
                            caller.name, random, EventLog.OFF, caller, () -> {}),
                        world::now)
                    .refused()
                    .forEach(_ -> world.count(Situation.JOB_REFUSED));
              } catch (PlannerStore.NotAcceptedException failure) {
                world.eventLog().log(caller.name, () -> "fails: " + failure.getMessage());
              }
            }));
    return jobs.getLast();
  }

  /// All processes that are running or paused.
  List<Agent> all() {
    return Stream.of(
            machines.stream().map(it -> new Agent(it.caller(), it::work)),
            enactors.stream(),
            Stream.of(leader),
            jobs.stream().filter(it -> it.caller.isPaused()))
        .flatMap(it -> it)
        .toList();
  }

  void enact() {
    enactors.stream().filter(it -> !it.caller.isPaused()).findFirst().ifPresent(Agent::step);
  }

  /// Lets all that are not paused take one step; returns whether work is left, or a plan, a head or
  /// a name has changed.
  boolean round() {
    State before = store.state();
    machines.forEach(Machine::step);
    enact();
    leader.step();
    State after = store.state();
    return machines.stream().anyMatch(Machine::hasWork)
        || before.zones() != after.zones()
        || before.plans() != after.plans()
        || before.sources() != after.sources();
  }

  /// Runs the agents until nothing changes any more, and has that state judged. Paused ones stay
  /// paused, and no clone pulls.
  void rest() {
    world.eventLog().log("judge", () -> "lets the agents converge");
    for (int rounds = 0, quiet = 0; quiet < 2; rounds++) {
      if (rounds > MAX_ROUNDS) {
        throw Property.PROGRESS.broken("the agents do not converge", rounds + " rounds");
      }
      world.pass(quiet == 0 ? Duration.ofSeconds(2) : QUIET_TIME);
      quiet = round() ? 0 : quiet + 1;
    }
    new RestJudge(world, store).judge(machines);
  }
}
