package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.EnactorPass;
import dev.holdfast.agents.folder.FilesHistory;
import dev.holdfast.agents.folder.FolderContents;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.agents.planner.Planner;
import dev.holdfast.chaos.simulation.actor.SimulatedHealth;
import dev.holdfast.chaos.simulation.actor.SimulatedPlannerStore;
import dev.holdfast.chaos.simulation.actor.SimulatedPlans;
import dev.holdfast.chaos.simulation.actor.StoreCalls;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The product's planners and enactors, and the leader's refreshes and retirements. Before any
/// write of an agent, others may act, so that the write is late.
final class Agents {

  static final int MOST_ROUNDS = 30;
  private static final List<String> ENACTORS = List.of("enactor-1", "enactor-2");

  private final World world;
  private final Store store;
  private final SeededRandom chance;

  private final Runnable beforeWrite;
  private final List<PlannerProcess> planners = new ArrayList<>();
  private final List<Runnable> enactors = new ArrayList<>();

  /// The agents that are in the middle of a step.
  private final Set<String> busy = new HashSet<>();

  /// The planners that get no newer files.
  private final Set<String> cutOff = new HashSet<>();

  private PlanFiles files = new PlanFiles(new TreeMap<>());
  private FolderContents parsed = FolderContents.NONE;
  private boolean areFilesBroken;
  private long seenEvents;
  private Instant recheckAt = Instant.MIN;

  private interface Work {
    void run() throws InterruptedException;
  }

  /// @param sliceSize how many names an enactor writes in one command
  Agents(
      World world,
      Store store,
      int plannerCount,
      int sliceSize,
      SeededRandom chance,
      Runnable beforeWrite) {
    this.world = world;
    this.store = store;
    this.chance = chance;
    this.beforeWrite = beforeWrite;
    for (int left = plannerCount; left > 0; left--) {
      planners.add(new PlannerProcess("planner-" + left));
    }
    EnactorOptions options = EnactorOptions.DEFAULT.withSliceSize(sliceSize);
    for (String name : ENACTORS) {
      EnactorPass pass =
          new EnactorPass(
              new SimulatedPlans(store.calls(name, beforeWrite, _ -> {}), Duration.ofHours(1)),
              options,
              _ -> {});
      long[] newest = {0};
      enactors.add(() -> unlessBusy(name, () -> newest[0] = pass.run(newest[0])));
    }
  }

  private void unlessBusy(String agent, Work work) {
    if (busy.add(agent)) {
      try {
        work.run();
      } catch (InterruptedException impossible) {
        throw new IllegalStateException("nobody interrupts an agent here", impossible);
      }
      busy.remove(agent);
    }
  }

  /// Replaces the files. Each planner gets them at one of its next steps.
  void publish(PlanFiles next) {
    files = next;
    parsed = folder(next.contents(), Optional.empty());
    areFilesBroken = false;
  }

  /// Planners keep their last good files, and have none after a restart.
  void breakFiles() {
    areFilesBroken = true;
  }

  private static FolderContents folder(PlannedContents contents, Optional<String> problem) {
    SortedMap<DomainName, FolderContents.Zone> zones = new TreeMap<>();
    Catalogue.ZONES.forEach(
        zone -> zones.put(zone, new FolderContents.Zone(!contents.isEmpty(), problem)));
    return new FolderContents(contents, SortedTable.copyOf(zones), Optional.empty());
  }

  int somePlanner() {
    return chance.below(planners.size());
  }

  void restartPlanner() {
    int index = somePlanner();
    String name = planners.get(index).name;
    unlessBusy(name, () -> planners.set(index, new PlannerProcess(name)));
  }

  /// One planner gets no newer files until the next rest.
  ///
  /// @param losesFiles whether it finds its folder empty meanwhile
  void interruptDelivery(int number, boolean losesFiles) {
    PlannerProcess planner = planners.get(number);
    cutOff.add(planner.name);
    if (losesFiles) {
      planner.loseFiles();
    }
  }

  /// Lets one agent take one step.
  void step() {
    switch (chance.below(5)) {
      case 0 -> chance.pick(planners).plan(chance.happens(0.8));
      case 1 -> chance.pick(planners).check();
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
    if (seenEvents != store.events() || !world.now().isBefore(recheckAt)) {
      seenEvents = store.events();
      recheckAt = world.now().plus(EnactorOptions.DEFAULT.recheck());
      enactors.get(busy.contains(ENACTORS.getFirst()) ? 1 : 0).run();
    }
  }

  private void retire() {
    unlessBusy("retirer", () -> store.retire(beforeWrite));
  }

  private void refresh() {
    unlessBusy("leader", () -> store.refresh(beforeWrite));
  }

  /// Lets every agent take one step; returns whether a plan, a head or a name has changed.
  boolean round() {
    State before = store.state();

    for (PlannerProcess planner : planners) {
      planner.plan(true);
      planner.check();
    }
    retire();
    refresh();
    enact();
    return before.zones() != store.state().zones()
        || before.plans() != store.state().plans()
        || before.sources() != store.state().sources();
  }

  /// Runs the agents until nothing changes any more, and has that state judged.
  void rest() {
    cutOff.clear();
    for (int rounds = 0, quiet = 0; quiet < 2; rounds++) {
      if (rounds > MOST_ROUNDS) {
        throw Property.PROGRESS.broken("the agents do not come to rest", rounds + " rounds");
      }
      // A planner looks at some names only every ten seconds.
      world.pass(Duration.ofSeconds(quiet == 0 ? 3 : 11));
      quiet = round() ? 0 : quiet + 1;
    }
    store.judgeRest(areFilesBroken ? Optional.empty() : Optional.of(files));
  }

  /// A planner from one start to the next.
  private final class PlannerProcess {
    private final String name;
    private final Checks checks;
    private final Planner planner;

    private RetirementJudge.Folder found = RetirementJudge.Folder.GONE;
    private PlanFiles own = new PlanFiles(new TreeMap<>());
    private FolderContents folder = FolderContents.NONE;

    PlannerProcess(String name) {
      this.name = name;
      this.checks = new Checks(name, world, store);
      StoreCalls calls = store.calls(name, beforeWrite, this::wrote);
      this.planner =
          new Planner(
              new Planner.Identity(name, "plans", ""),
              () -> folder,
              FilesHistory.NONE,
              new SimulatedHealth(name, calls, checks::run),
              new SimulatedPlannerStore(name, chance, EventLog.OFF, calls, () -> {}),
              world::now);
    }

    private void wrote(Outcome outcome) {
      if (outcome instanceof Outcome.PlanOpened(long generation)) {
        store.opened(generation, own, false, own == files);
      } else if (outcome instanceof Outcome.BackendsReported) {
        checks.reported();
      } else if (outcome instanceof Outcome.PlannerReported) {
        store.retirements().reported(name, found);
      } else if (outcome instanceof Outcome.PlanSealed
          || outcome instanceof Outcome.VersionsOffered) {
        store.movedHeads().forEach(zone -> store.retirements().accepted(zone, own, store.view()));
      }
    }

    void plan(boolean getsFiles) {
      unlessBusy(
          name,
          () -> {
            if (areFilesBroken) {
              folder = folder(folder.contents(), Optional.of("a syntax error"));
              found = RetirementJudge.Folder.BROKEN;
            } else if (!cutOff.contains(name) && (getsFiles || own.entries().isEmpty())) {
              own = files;
              folder = parsed;
              found = RetirementJudge.Folder.GOOD;
            }
            planner.followFiles();
            planner.report();
          });
    }

    void loseFiles() {
      unlessBusy(
          name,
          () -> {
            own = new PlanFiles(new TreeMap<>());
            folder = FolderContents.NONE;
            found = RetirementJudge.Folder.GONE;
            planner.followFiles();
            planner.report();
          });
    }

    void check() {
      unlessBusy(name, planner::followHealth);
    }
  }
}
