package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.chaos.simulation.actor.SimulatedNames;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The second run of an odd seed, in which one team works with branches and has accidents with its
/// clones. Each run has its own mix of the actions. At the end, one planner or job gets a new
/// commit of `main`, and must make it live whatever the other clones have.
final class BranchRun {
  private static final int PERIODS = 2;
  private static final int MAX_ACTIONS = 24;

  private final SeededRandom random;
  private final World world;
  private final Store store;
  private final Judges judges;
  private final BranchJudge judge;
  private final Fleet agents;
  private final Operator operator;
  private final Repository repository;

  /// The last commit of each open pull request.
  private final List<Snapshot> pullRequests = new ArrayList<>();

  /// The last commit of each side branch, also of a merged or abandoned one.
  private final List<Snapshot> sideBranches = new ArrayList<>();

  private final List<Runnable> actions = new ArrayList<>();

  /// The probability that a planner or job runs with `--branch main`.
  private final double strictShare;

  BranchRun(World world, SeededRandom random) {
    this.random = random;
    this.world = world;
    this.store = world.newStore(State.begunIn(Formats.NEWEST));
    this.judges = Judges.withBranches(world, store);
    this.judge = judges.branches().orElseThrow();
    this.agents = new Fleet(world, store, judges, 1000, random.fork("agents"));
    this.operator = new Operator(world, store, judges);
    Team.Order order =
        random.pick(
            List.of(
                Team.Order.GIT,
                Team.Order.GIT,
                Team.Order.SHALLOW_GIT,
                Team.Order.GIT_WITH_WRONG_CLOCKS));
    this.repository = new Repository(new Team(Layout.RED, order, "red"), world, random.fork("red"));
    this.strictShare = random.pick(List.of(0.0, 0.0, 0.5, 1.0));
  }

  void play() {
    try {
      begin();
      for (int period = 0; period < PERIODS; period++) {
        for (int left = random.below(MAX_ACTIONS); left >= 0; left--) {
          random.pick(actions).run();
          world.pass(Duration.ofSeconds(random.below(2)));
        }
        agents.rest();
      }
      judgeProgress();
    } finally {
      agents.all().forEach(it -> it.caller().kill());
    }
  }

  private void begin() {
    operator.createZones();
    int planners = random.pick(List.of(0, 1, 2, 2, 2, 3));
    world
        .eventLog()
        .log(
            "red",
            () ->
                "has %d planners, and its order is %s"
                    .formatted(planners, repository.team.order()));
    for (int i = 0; i < planners; i++) {
      agents.addCloneOfMain(repository, random.happens(strictShare));
    }
    if (planners == 0) {
      runJob(repository.tip());
    }
    agents.round();
    agents.round();
    Stream.<Runnable>of(this::commit, this::deliver, this::deliver, agents::round)
        .forEach(action -> actions.addAll(Collections.nCopies(1 + random.below(3), action)));
    Stream.<Runnable>of(this::propose, this::merge, this::stray, this::stepSomeAgent)
        .forEach(action -> actions.addAll(Collections.nCopies(1 + random.below(2), action)));
    Stream.<Runnable>of(
            repository::revert,
            this::forcePush,
            this::failPull,
            this::commitInClone,
            this::deployPullRequest,
            this::repeatJob,
            this::repeatJobWithoutSource,
            this::addLabFile,
            this::restart,
            this::accept,
            () -> operator.freeze(random.pick(Layout.RED.lasting)),
            () -> world.pass(Duration.ofSeconds(random.pick(List.of(21, 61, 121)))))
        .forEach(action ->
            actions.addAll(Collections.nCopies(random.pick(List.of(0, 0, 1, 2)), action)));
  }

  private Optional<Machine> someMachine() {
    return some(agents.machines);
  }

  private <T> Optional<T> some(List<T> all) {
    return all.isEmpty() ? Optional.empty() : Optional.of(random.pick(all));
  }

  /// The tip of `main`, or one of its nearest ancestors.
  private Snapshot recent() {
    return random.pick(repository.tip().history().limit(3).toList());
  }

  private void commit() {
    repository.commit(files -> Layout.RED.edit(files, false, random));
  }

  /// Opens a pull request, or adds a commit to one.
  private void propose() {
    Optional<Snapshot> earlier = some(pullRequests).filter(_ -> random.happens(0.4));
    earlier.ifPresent(pullRequests::remove);
    Snapshot next =
        repository.commitAside(
            earlier.orElseGet(() -> random.happens(0.7) ? repository.tip() : recent()),
            earlier.map(it -> it.branch).orElse("idea-" + sideBranches.size()));
    pullRequests.add(next);
    sideBranches.add(next);
  }

  private void merge() {
    some(pullRequests)
        .ifPresent(last -> {
          pullRequests.remove(last);
          switch (random.below(3)) {
            case 0 -> repository.squash(last);
            case 1 -> repository.rebase(last);
            default -> world.count(Situation.PULL_REQUEST_ABANDONED);
          }
        });
  }

  private void forcePush() {
    if (random.happens(0.5)) {
      repository.forceBack(1);
    }
  }

  /// A clone returns to `main` and pulls.
  private void deliver() {
    someMachine()
        .ifPresentOrElse(
            machine -> {
              machine.pull();
              mayStep(machine);
            },
            () -> runJob(repository.tip()));
  }

  /// Somebody checks out a side branch, or an old commit, in a planner's clone.
  private void stray() {
    someMachine()
        .ifPresent(machine -> {
          world.count(Situation.STRAY_CHECKOUT);
          Snapshot files =
              some(sideBranches.reversed().stream().limit(2).toList())
                  .filter(_ -> random.happens(0.75))
                  .orElseGet(this::recent);
          machine.checkOut(files, random.happens(0.8) ? files.branch : "");
          mayStep(machine);
        });
  }

  /// Git writes a part of one file, and leaves `HEAD` where it was.
  private void failPull() {
    someMachine()
        .ifPresent(machine -> {
          machine.checkOut(
              repository.halfWritten(machine.files().commit(), random.pick(Layout.ZONES)),
              machine.branch());
          mayStep(machine);
        });
  }

  /// Somebody commits to `main` in a planner's clone, and does not push.
  private void commitInClone() {
    someMachine()
        .filter(it -> it.branch().equals(Repository.MAIN))
        .ifPresent(machine -> {
          machine.checkOut(repository.commitAside(machine.files().commit(), ""), Repository.MAIN);
          mayStep(machine);
        });
  }

  private void addLabFile() {
    if (!repository.tip().hasFileOf(Layout.LAB)) {
      repository.commit(Layout::addLabFile);
    } else if (random.happens(0.3)) {
      createLab();
    }
  }

  private boolean hasLab() {
    return store.state().zones().find(Layout.LAB).isPresent();
  }

  private void createLab() {
    if (!hasLab()) {
      if (!store.state().zones().contents(Layout.IN_LAB).isEmpty()) {
        throw Property.PROGRESS.broken(
            "a name of a missing zone is live in the zone around it", Layout.IN_LAB);
      }
      Outcome outcome = operator.send(SimulatedNames.creation(Layout.LAB));
      if (!hasLab()) {
        throw Property.PROGRESS.broken("the zone of a file cannot be created", outcome.refusals());
      }
      world.count(Situation.INNER_ZONE_CREATED);
    }
  }

  private void mayStep(Machine machine) {
    if (random.happens(0.7)) {
      new Fleet.Agent(machine.caller(), machine::work).stepAtRandom(random);
    }
  }

  private void stepSomeAgent() {
    random.pick(agents.all()).stepAtRandom(random);
  }

  private void restart() {
    someMachine().ifPresent(it -> it.restart(random.happens(0.3)));
  }

  private void accept() {
    operator.accept(someMachine().map(Machine::files).orElseGet(this::recent));
  }

  private void deployPullRequest() {
    some(pullRequests).ifPresent(this::runJob);
  }

  private void repeatJob() {
    Snapshot files = recent();
    if (!lacksZone(files)) {
      agents.job(files, random.happens(strictShare)).stepAtRandom(random);
    }
  }

  /// `plan submit` refuses files whose inner zone is missing.
  private boolean lacksZone(Snapshot files) {
    return files.hasFileOf(Layout.LAB) && !hasLab();
  }

  private void runJob(Snapshot files) {
    if (lacksZone(files)) {
      createLab();
    }
    agents.job(files, random.happens(strictShare)).step();
    judge.delivered(files, judges.zonesOf(files));
  }

  /// The job submits the file of one zone.
  private void repeatJobWithoutSource() {
    Snapshot files = recent();
    DomainName zone = random.pick(judges.zonesOf(files));
    if (judge.isSuperseded(files, zone)) {
      if (!JobWithoutSource.refuses(store.state().at(world.now()), files, zone)) {
        throw Property.NO_WAY_BACK.broken(
            "a job without --source submits an outdated commit", zone, files);
      }
      world.count(Situation.JOB_WITHOUT_SOURCE_REFUSED);
    }
  }

  private void judgeProgress() {
    world.eventLog().log("operator", () -> "clears the way for a new commit");
    agents.all().forEach(it -> it.caller().resume());
    operator.liftFreezesAndGuard();
    agents.round();
    if (!judge.isMainProduction()) {
      agents.machines.forEach(Machine::pull);
      agents.round();
    }
    commit();
    Snapshot tip = repository.tip();
    // A force push has dropped a head, or people have left another production branch incompletely.
    if (!judge.isNew(tip)) {
      pullAllAndAccept(tip);
    }
    someMachine().ifPresentOrElse(Machine::pull, () -> runJob(tip));
    if (lacksZone(tip)) {
      agents.rest();
      createLab();
    }
    agents.rest();
    // A late planner may have offered a dropped commit just before the new one arrived.
    if (judge.hasTakenDroppedCommit(tip)) {
      pullAllAndAccept(tip);
      agents.rest();
    }
    for (DomainName zone : judges.zonesOf(tip)) {
      List<DomainName> differences = tip.differences(store.state(), zone);
      if (!differences.isEmpty()) {
        throw Property.PROGRESS.broken("the newest files do not arrive", tip, differences);
      }
    }
  }

  private void pullAllAndAccept(Snapshot tip) {
    agents.machines.forEach(Machine::pull);
    operator.accept(tip);
  }
}
