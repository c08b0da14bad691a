package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planner.Planner;
import dev.holdfast.agents.planner.PlannerStore;
import dev.holdfast.agents.planner.SourceSubmission;
import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.actor.SimulatedPlans;
import dev.holdfast.chaos.simulation.actor.StoreCalls;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.Agents;
import dev.holdfast.chaos.simulation.single.EnactorView;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.chaos.simulation.single.Work;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The agents of a run, with the files and faults of its planners, and the order of their steps.
/// Before any write of an agent, others may act, so that the write is late.
final class Fleet {

  private static final int MAX_ROUNDS = 30;

  /// A planner looks at some names only every ten seconds.
  private static final Agents.Convergence CONVERGENCE =
      new Agents.Convergence(MAX_ROUNDS, Duration.ofSeconds(3), Duration.ofSeconds(11));

  private static final List<String> ENACTORS = List.of("enactor-1", "enactor-2");

  /// The name of the planners' directory, which their source takes.
  private static final String SOURCE = "plans";

  private static final String JOB = "job";

  private final World world;
  private final Store store;
  private final Judges judges;
  private final SeededRandom random;

  private final Runnable beforeWrite;
  private final List<PlannerProcess> planners = new ArrayList<>();
  private final List<Runnable> enactors = new ArrayList<>();

  /// The agents that are in the middle of a step.
  private final Set<String> busy = new HashSet<>();

  /// The planners that get no newer files.
  private final Set<String> cutOff = new HashSet<>();

  private PlanFiles files;
  private DirectoryContents parsed = DirectoryContents.NONE;
  private boolean areFilesBroken;

  /// Whether a planner has found in this round that it must send its whole drift again.
  private boolean hasLostReport;

  private long seenEvents;
  private Instant recheckAt = Instant.MIN;

  /// The number of the newest files; 0 while they have no order.
  private long version;

  /// @param sliceSize how many names an enactor writes in one command
  Fleet(
      World world,
      Store store,
      Judges judges,
      int plannerCount,
      int sliceSize,
      SeededRandom random,
      Runnable beforeWrite) {
    this.world = world;
    this.store = store;
    this.judges = judges;
    this.random = random;
    this.beforeWrite = beforeWrite;
    this.files = PlanFiles.empty(world.namespace());
    for (int left = plannerCount; left > 0; left--) {
      planners.add(new PlannerProcess(new Reporter("planner-" + left, "planner-" + left)));
    }
    EnactorOptions options = EnactorOptions.DEFAULT.withSliceSize(sliceSize);
    for (String name : ENACTORS) {
      SimulatedPlans plans = Agents.sealedPlans(store.calls(name, beforeWrite, _ -> {}));
      Work enactor = Agents.enactor(new EnactorView(plans, false, _ -> {}), options);
      enactors.add(() -> unlessBusy(name, enactor));
    }
  }

  private void unlessBusy(String agent, Work work) {
    if (busy.add(agent)) {
      work.perform();
      busy.remove(agent);
    }
  }

  /// Gives the files numbers. Without an order, the store takes a revert for outdated files if it
  /// comes from a planner with a new name.
  void numberFiles() {
    version = 1;
  }

  /// Replaces the files. Each planner gets them at one of its next steps.
  void publish(PlanFiles next) {
    files = next;
    judges.published(next);
    version += version > 0 ? 1 : 0;
    parsed = directory(next.contents(), version, Optional.empty());
    areFilesBroken = false;
  }

  /// Planners keep their last good files, and have none after a restart.
  void breakFiles() {
    areFilesBroken = true;
  }

  private DirectoryContents directory(
      PlannedContents contents, long version, Optional<String> problem) {
    SortedMap<DomainName, DirectoryContents.Zone> zones = new TreeMap<>();
    world
        .namespace()
        .zones()
        .forEach(zone ->
            zones.put(
                zone,
                new DirectoryContents.Zone(
                    !contents.isEmpty(), problem, Optional.of(Checkout.of(version)), false)));
    return new DirectoryContents(contents, SortedTable.copyOf(zones), Optional.empty());
  }

  /// Runs `holdfast plan submit --source --atomic` with the newest files.
  void submitAtomically() {
    try {
      SourceSubmission.submit(
          SourceSubmission.Request.ofDirectory(SOURCE, SOURCE).atomicIf(true),
          parsed,
          FilesHistory.NONE,
          Agents.plannerStore(
              JOB,
              store.calls(
                  JOB, () -> {}, outcome -> tellJudges(outcome, files, Act.Author.ATOMIC_JOB)),
              random),
          world::now);
    } catch (PlannerStore.NotAcceptedException refusal) {
      world.eventLog().log(JOB, () -> "fails: " + refusal.getMessage());
    }
  }

  /// Tells the judges from which files an agent has made its last command.
  private void tellJudges(Outcome outcome, PlanFiles own, Act.Author author) {
    if (outcome instanceof Outcome.PlanOpened(long generation)) {
      judges.opened(generation, own, author, own == files);
    } else if (outcome instanceof Outcome.PlanSealed
        || outcome instanceof Outcome.VersionsOffered) {
      judges.movedHeads().forEach(zone -> judges.retirements().accepted(zone, own, judges.view()));
    }
  }

  int somePlanner() {
    return random.below(planners.size());
  }

  /// @param number counted from 0
  PlannerProcess planner(int number) {
    return planners.get(number);
  }

  void restartPlanner() {
    PlannerProcess planner = planner(somePlanner());
    if (!planner.isBusy()) {
      planner.restart(false);
    }
  }

  /// Lets time pass in steps. After each step, the planners report and the leader refreshes.
  void keepChecking(int steps, Duration step) {
    for (int left = steps; left > 0; left--) {
      world.pass(step);
      for (PlannerProcess planner : planners) {
        planner.check();
        refresh();
      }
    }
  }

  /// Ends all faults of planners.
  void repairPlanners() {
    for (PlannerProcess planner : planners) {
      world.unreachable(planner.name).clear();
      if (!world.hasRole(planner.name, Scope.STORE)) {
        planner.toggleRole(Scope.STORE);
      }
      if (planner.isPaused) {
        planner.restart(false);
      }
    }
  }

  /// Switches access control on. Each planner may plan in the whole store.
  void enableAccess() {
    Stream.concat(
            Stream.concat(Stream.of(Commands.CALLER, "leader"), ENACTORS.stream())
                .map(it -> new Grant(new Principal(it), Role.ADMIN, Scope.STORE)),
            planners.stream().map(it -> World.plannerRole(it.name, Scope.STORE)))
        .forEach(grant -> store.apply(Commands.CALLER, new Command.GrantRole(grant)));
    store.apply(Commands.CALLER, new Command.EnableAccess());
  }

  /// Whether no agent is between a read and a write.
  boolean areIdle() {
    return busy.isEmpty();
  }

  /// One planner gets no newer files until the next rest.
  ///
  /// @param losesFiles whether it finds its directory empty meanwhile
  void interruptDelivery(int number, boolean losesFiles) {
    PlannerProcess planner = planners.get(number);
    cutOff.add(planner.name);
    if (losesFiles) {
      planner.loseFiles();
    }
  }

  /// Lets one agent take one step.
  void step() {
    switch (random.below(5)) {
      case 0 -> random.pick(planners).plan(random.happens(0.8));
      case 1 -> random.pick(planners).check();
      case 2 -> enact();
      case 3 -> retire();
      default -> refresh();
    }
  }

  /// Lets one planner, counted from 0, take a step with the newest files or with those that it has.
  void plan(int planner, boolean getsFiles) {
    planners.get(planner).plan(getsFiles);
  }

  /// As in the product, a pass follows an event or a pause. The second enactor works only while the
  /// first is held up, because each new enactor tries all refused names again.
  private void enact() {
    if (seenEvents != judges.events() || !world.now().isBefore(recheckAt)) {
      seenEvents = judges.events();
      recheckAt = world.now().plus(EnactorOptions.DEFAULT.recheck());
      enactors.get(busy.contains(ENACTORS.getFirst()) ? 1 : 0).run();
    }
  }

  private void retire() {
    unlessBusy("retirer", Agents.retirer(store.calls("leader", beforeWrite, _ -> {})));
  }

  private void refresh() {
    unlessBusy("leader", () -> refresh(beforeWrite));
  }

  /// Proposes one slice of refreshes, as the leader does; returns whether there was one.
  boolean refresh(Runnable beforeProposal) {
    Optional<Command.Refresh> refresh = store.nextRefresh();
    judges.leaderHasLooked(refresh.isPresent());
    refresh.ifPresent(command -> {
      beforeProposal.run();
      store.apply("leader", command);
    });
    return refresh.isPresent();
  }

  /// Starts a drain in a state at rest, and has the result compared with the preview.
  void drainWithPreview(Command.Drain command) {
    judges.judgeDrain(
        command,
        () -> {
          long id = ((Outcome.Drained) store.apply("operator", command).outcome()).drain();
          for (int round = 0; round < MAX_ROUNDS && refresh(() -> {}); round++) {}
          return id;
        });
  }

  /// Lets every agent take one step; returns whether a plan, a head, a vote or a name has changed.
  boolean round() {
    State before = store.state();
    hasLostReport = false;

    for (PlannerProcess planner : planners) {
      planner.plan(true);
      planner.check();
    }
    retire();
    refresh();
    enact();
    return hasLostReport
        || planners.stream().anyMatch(it -> !it.isPaused && it.checks.haveNewProbes())
        || Agents.haveProgressed(before, store.state())
        || before.verdicts().byCheck() != store.state().verdicts().byCheck();
  }

  /// Runs the agents until nothing changes any more, and has that state judged.
  void rest() {
    cutOff.clear();
    Agents.converge(world, CONVERGENCE, this::round);
    boolean areFilesKnown = !areFilesBroken && planners.stream().anyMatch(PlannerProcess::plans);
    judges.judgeRest(
        areFilesKnown ? Optional.of(files) : Optional.empty(),
        planners.stream()
            .filter(it -> !it.isPaused && it.hasZones)
            .map(it -> it.reporter)
            .toList());
  }

  /// A planner from one start to the next.
  final class PlannerProcess {
    private final Reporter reporter;

    /// The name of the caller, which stays when the planner gets another name.
    private final String name;

    private final Checks checks;
    private final Planner planner;

    private RetirementJudge.Directory found = RetirementJudge.Directory.GONE;
    private PlanFiles own = PlanFiles.empty(world.namespace());
    private DirectoryContents directory = DirectoryContents.NONE;

    private boolean isPaused;
    private boolean hasZones;
    private long ownVersion;

    PlannerProcess(Reporter reporter) {
      this.reporter = reporter;
      this.name = reporter.caller();
      this.checks = new Checks(reporter, world, store, judges, beforeWrite);
      StoreCalls calls = store.calls(name, beforeWrite, this::wrote);
      this.planner =
          Agents.planner(
              name,
              new Planner.Identity(reporter.planner(), SOURCE, ""),
              () -> directory,
              FilesHistory.NONE,
              checks,
              calls,
              random);
    }

    String caller() {
      return name;
    }

    boolean isBusy() {
      return busy.contains(name);
    }

    boolean isPaused() {
      return isPaused;
    }

    /// The planner takes no more steps. It is gone, unless it is woken or restarted.
    void pause() {
      isPaused = true;
    }

    void wake() {
      isPaused = false;
      checks.wake();
    }

    /// Replaces this process, and returns the checks of the next one.
    Checks restart(boolean isRenamed) {
      PlannerProcess next =
          new PlannerProcess(isRenamed ? new Reporter(reporter.planner() + "b", name) : reporter);
      planners.set(planners.indexOf(this), next);

      return next.checks;
    }

    private void ifRunning(Work work) {
      if (!isPaused) {
        unlessBusy(name, work);
      }
    }

    private void wrote(Outcome outcome) {
      hasLostReport |=
          outcome.refusals().stream().anyMatch(Refusal.NoSuchPlanner.class::isInstance);
      if (outcome instanceof Outcome.PlannerReported) {
        judges.retirements().reported(name, found);
      }
      tellJudges(outcome, own, Act.Author.PLANNER);
    }

    /// The files have both zones, so a planner with a role in only one of them only checks
    /// backends.
    private boolean plans() {
      return !isPaused && world.hasRole(name, Scope.STORE);
    }

    /// Grants this planner's caller the role in a scope, or revokes it.
    void toggleRole(Scope scope) {
      Grant grant = World.plannerRole(name, scope);
      store.apply(
          Commands.CALLER,
          world.hasRole(name, scope)
              ? new Command.RevokeRole(grant)
              : new Command.GrantRole(grant));
    }

    void plan(boolean getsFiles) {
      if (!plans()) {
        return;
      }
      ifRunning(() -> {
        hasZones = true;
        if (areFilesBroken) {
          directory = directory(directory.contents(), ownVersion, Optional.of("a syntax error"));
          found = RetirementJudge.Directory.BROKEN;
        } else if (!cutOff.contains(name) && (getsFiles || own.entries().isEmpty())) {
          own = files;
          ownVersion = version;
          directory = parsed;
          found = RetirementJudge.Directory.GOOD;
        }
        planner.followFiles();
        planner.report();
      });
    }

    void loseFiles() {
      ifRunning(() -> {
        own = PlanFiles.empty(world.namespace());
        directory = DirectoryContents.NONE;
        found = RetirementJudge.Directory.GONE;
        planner.followFiles();
        planner.report();
      });
    }

    void check() {
      ifRunning(planner::followHealth);
    }
  }
}
