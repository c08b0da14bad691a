package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.planner.PlannerStore;
import dev.holdfast.agents.planner.SourceSubmission;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.Agents;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.chaos.simulation.single.Work;
import dev.holdfast.protocol.state.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The agents of a run: the planners, the jobs that submit files, the enactors and the leader's
/// retirements.
final class Fleet {

  /// A planner reports after 15 seconds that it is behind, and looks at some names only every 10.
  private static final Agents.Convergence CONVERGENCE =
      new Agents.Convergence(40, Duration.ofSeconds(2), Duration.ofSeconds(16));

  /// @param work one step of the process
  record Agent(Caller caller, Work work) {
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
  private final Judges judges;
  private final SeededRandom random;
  private final List<Agent> enactors = new ArrayList<>();
  private final List<Agent> jobs = new ArrayList<>();
  private final Agent leader;

  /// @param sliceSize how many names an enactor writes in one command
  Fleet(World world, Store store, Judges judges, int sliceSize, SeededRandom random) {
    this.world = world;
    this.store = store;
    this.judges = judges;
    this.random = random;
    for (String name : List.of("enactor-1", "enactor-2")) {
      Caller caller = caller(name);
      EnactorOptions options = EnactorOptions.DEFAULT.withSliceSize(sliceSize).withKeepPlans(1);
      enactors.add(new Agent(caller, Agents.enactor(caller, options)));
    }
    Caller caller = caller("leader");
    this.leader = new Agent(caller, Agents.retirer(caller));
  }

  private Caller caller(String name) {
    return new Caller(name, world, store, judges, _ -> {});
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
            judges,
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
    return job(files, isStrict, false);
  }

  /// A job that runs with `--atomic`.
  Agent atomicJob(Snapshot files) {
    return job(files, false, true);
  }

  private Agent job(Snapshot files, boolean isStrict, boolean isAtomic) {
    Caller caller = caller("job-" + (jobs.size() + 1));
    if (isStrict) {
      judges.branches().orElseThrow().startedStrictly(caller.name);
    }
    caller.workFrom(files);
    jobs.add(
        new Agent(
            caller,
            () -> {
              try {
                SourceSubmission.submit(
                        SourceSubmission.Request.ofDirectory(files.team().source(), "plans")
                            .onBranch(isStrict ? Repository.MAIN : "")
                            .atomicIf(isAtomic),
                        files.directory,
                        files.repository.newClone(
                            () -> judges.branches().isPresent() ? files.branch : ""),
                        Agents.plannerStore(caller.name, caller, random),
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
    return machines.stream().anyMatch(Machine::hasWork)
        || Agents.haveProgressed(before, store.state());
  }

  /// Runs the agents until nothing changes any more, and has that state judged. Paused ones stay
  /// paused, and no clone pulls.
  void rest() {
    world.eventLog().log("judge", () -> "lets the agents converge");
    Agents.converge(world, CONVERGENCE, this::round);
    new RestJudge(world, store, judges).judge(machines);
  }
}
