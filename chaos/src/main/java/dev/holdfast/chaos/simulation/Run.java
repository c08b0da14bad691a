package dev.holdfast.chaos.simulation;

import dev.holdfast.chaos.simulation.actor.Clearance;
import dev.holdfast.chaos.simulation.actor.Environment;
import dev.holdfast.chaos.simulation.actor.PlanSources;
import dev.holdfast.chaos.simulation.actor.Process;
import dev.holdfast.chaos.simulation.actor.ProcessBehaviour;
import dev.holdfast.chaos.simulation.actor.RecoveryCheck;
import dev.holdfast.chaos.simulation.actor.RollOutProgram;
import dev.holdfast.chaos.simulation.actor.SimulatedNames;
import dev.holdfast.chaos.simulation.actor.SimulatedProcesses;
import dev.holdfast.chaos.simulation.cluster.Cluster;
import dev.holdfast.chaos.simulation.cluster.Member;
import dev.holdfast.chaos.simulation.cluster.Network;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.chaos.simulation.engine.Timeline;
import dev.holdfast.chaos.simulation.fault.Fault;
import dev.holdfast.chaos.simulation.fault.Injector;
import dev.holdfast.chaos.simulation.fault.Schedule;
import dev.holdfast.chaos.simulation.follower.FollowersAgree;
import dev.holdfast.chaos.simulation.judge.AsWantedOrListed;
import dev.holdfast.chaos.simulation.judge.BreachException;
import dev.holdfast.chaos.simulation.judge.ReferenceReplica;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Rules;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// One run of one schedule, from an empty store to convergence.
final class Run {

  private static final int NODES = 3;
  private static final long CONVERGENCE_MICROS = 120_000_000;

  /// Planners look at a name again every two seconds while a plan waits there.
  private static final long REST_MICROS = 4_000_000;

  private static final long STARTING_MICROS = 5_000_000;
  private static final long ASKED_EVERY_MICROS = 16_000;
  private static final int FOLLOWERS_EVERY = 11;

  private final Schedule schedule;
  private final Timeline timeline = new Timeline();
  private final Tally tally = new Tally();
  private final FollowersAgree followers;
  private final EventLog eventLog;
  private final SeededRandom random;
  private final ReferenceReplica witness;
  private final Cluster cluster;
  private final Environment environment;
  private final List<Process> processes;
  private final Injector injector;
  private final RollOutProgram rollOuts = new RollOutProgram();
  private final Process stager;
  private final Process refresher;

  private Run(Schedule schedule, boolean logged) {
    this.schedule = schedule;
    this.eventLog = new EventLog(timeline, logged);
    this.random = new SeededRandom(schedule.seed());
    this.followers =
        new FollowersAgree(
            schedule.seed() % FOLLOWERS_EVERY == 0,
            () -> tally.count(CoverageGoal.FOLLOWERS_COMPARED));
    Rules rules = Bounds.draw(random.fork("limits"));
    ProcessBehaviour behaviour = new ProcessBehaviour(random.fork("habits"));
    PlanSources sources = new PlanSources(timeline, behaviour, random.fork("sources"), tally);
    this.witness =
        new ReferenceReplica(
            rules,
            SimulatedNames.all(),
            SimulatedNames.PLANNED,
            tally,
            List.of(
                new CommandLog(eventLog, tally), sources.judge(), sources::carriedOut, followers));
    SeededRandom size = random.fork("cluster");
    this.cluster =
        new Cluster(
            NODES,
            timeline,
            new Network(timeline, tally, random.fork("network")),
            tally,
            eventLog,
            witness,
            rules,
            size.below(4) == 0 ? 15 + size.below(30) : 60 + size.below(200),
            size);
    this.environment =
        new Environment(timeline, cluster, witness, tally, eventLog, behaviour, sources);
    this.processes = SimulatedProcesses.of(environment, random.fork("processes"));
    this.stager = SimulatedProcesses.stager(environment, random, rollOuts);
    this.refresher = SimulatedProcesses.refresher(environment, random);
    this.injector = new Injector(timeline, cluster, processes, tally, eventLog);
  }

  /// The schedule of a seed.
  static Schedule schedule(long seed) {
    return Schedule.of(seed, NODES, SimulatedProcesses.size(), SimulatedProcesses.enactors());
  }

  static String words(Fault fault) {
    return fault.words(
        fault.isOfProcess()
            ? SimulatedProcesses.names().get(fault.where())
            : "node-" + (fault.where() + 1));
  }

  /// Runs a schedule. Call it on a virtual thread; on a platform thread it takes many times as
  /// long.
  ///
  /// @param logged whether to keep a log of events
  static SimulationResult of(Schedule schedule, boolean logged) {
    return new Run(schedule, logged).simulationResult();
  }

  private SimulationResult simulationResult() {
    Optional<SimulationResult.Breach> breach = Optional.empty();
    try {
      play();
    } catch (BreachException broken) {
      breach = Optional.of(breach(broken.promise(), broken.getMessage(), broken));
    } catch (RuntimeException | AssertionError stopped) {
      breach = Optional.of(breach("no node stops", stopped.toString(), stopped));
    }
    processes.forEach(Process::end);
    stager.end();
    refresher.end();
    return new SimulationResult(
        schedule,
        timeline.events(),
        timeline.elapsed(),
        timeline.fingerprint(),
        tally,
        breach,
        eventLog.lines());
  }

  private SimulationResult.Breach breach(String promise, String what, Throwable cause) {
    return new SimulationResult.Breach(promise, what, timeline.nowMicros(), Optional.of(cause));
  }

  private void play() {
    safety();
    Member left = healQuorum();
    RecoveryCheck recoveryCheck = new RecoveryCheck();
    Process recoveryProcess =
        SimulatedProcesses.recoveryProcess(environment, random, recoveryCheck);
    recoveryProcess.start();
    List<Member> quorum = cluster.members().stream().filter(it -> it != left).toList();
    await(
        () -> quorum.stream().allMatch(it -> it.isUp() && recoveryCheck.isLive(it.state())),
        "a new plan is not live everywhere, with two nodes healed");
    recoveryProcess.end();
    tally.count(CoverageGoal.CONVERGED);
    eventLog.log("judge", () -> "a new plan is live at both nodes");
    reconcile();
    eventLog.log("judge", () -> "the third node is healed too");
    left.start();
    join(left);
    await(
        () -> cluster.members().stream().allMatch(it -> it.applied() == witness.last()),
        "the nodes have not come to the same log");
    witness.compareAll(cluster.members());
    followers.requireNoneStale();
  }

  // While faults happen.

  private void safety() {
    injector.schedule(schedule.faults());
    SeededRandom starting = random.fork("starting");
    for (Process process : processes) {
      long when = starting.between(0, STARTING_MICROS);
      if (!schedule.absent().contains(process.name())) {
        timeline.after(when, "process started", process::start);
      }
    }
    if (isStaged()) {
      stager.start();
    }
    refresher.start();
    ask(random.fork("resolver"));
    while (timeline.nowMicros() < schedule.safetyMicros() && timeline.step()) {}
  }

  /// One seed in five has rollouts. In the others, plans go live at once, and so meet more often.
  private boolean isStaged() {
    return Math.floorMod(schedule.seed(), 5) == 3;
  }

  /// Queries some node for some name, continuously.
  private void ask(SeededRandom resolver) {
    Member node = cluster.member(resolver.below(NODES));
    if (node.isAwake()) {
      witness.asked(node, resolver.pick(SimulatedNames.all()));
    }
    timeline.after(resolver.between(1, ASKED_EVERY_MICROS), "name asked for", () -> ask(resolver));
  }

  // After the last fault.

  /// Ends all faults except those of one node, which stays down. Only enactors and planners
  /// continue.
  ///
  /// @return the node that stays down
  private Member healQuorum() {
    Member left = cluster.withoutVote().orElse(cluster.member(random.fork("left").below(NODES)));
    eventLog.log("judge", () -> "all faults end, but %s stays away".formatted(left.name()));
    injector.stop();
    environment.sources().finish();
    cluster.network().heal();
    for (Member node : cluster.members()) {
      node.heal();
      if (node != left) {
        node.start();
      }
    }
    left.kill();
    for (Process process : processes) {
      process.letGo();
      if (!SimulatedProcesses.isAgent(process)) {
        process.end();
      } else if (schedule.absent().contains(process.name())) {
        process.start();
      }
    }
    return left;
  }

  /// The planners must come to rest twice: with the freezes, guards and limits that the run has
  /// left, and without them.
  private void reconcile() {
    if (isStaged()) {
      rollOuts.finish();
      await(rollOuts::isDone, "the rollout policy is not removed");
    }
    AsWantedOrListed judge = environment.sources().judge();
    awaitRest(judge);
    judge.countDrift(witness.state());
    eventLog.log(
        "judge",
        () ->
            "all names are in their desired state or listed as drift; freezes and guards are lifted");
    Clearance clearance = new Clearance();
    SimulatedProcesses.clearer(environment, random, clearance).start();
    await(clearance::isDone, "freezes and guards are not lifted");
    awaitRest(judge);
  }

  /// Waits until the judge has had no objection for a while, and no planner has opened a plan.
  ///
  /// Enactors clean up only after a new plan. If lost open plans fill a limit, the planners thus
  /// have to wait until the store abandons those plans as idle.
  private void awaitRest(AsWantedOrListed judge) {
    long until = timeline.nowMicros() + CONVERGENCE_MICROS;
    long untilWithFullLimit = until + TimeUnit.MICROSECONDS.convert(Limits.IDLE_PLAN);
    long restsAt = timeline.nowMicros() + REST_MICROS;
    long judged = -1;
    long plans = judge.plansOpened();
    Optional<String> objection = Optional.empty();
    while (timeline.nowMicros() < restsAt) {
      if (timeline.nowMicros() > until && judge.cannotOpenPlans(witness.state())) {
        until = untilWithFullLimit;
      }
      if (timeline.nowMicros() > until || !timeline.step()) {
        throw new BreachException(
            AsWantedOrListed.PROMISE, objection.orElse("the planners do not converge"));
      }
      if (judged != witness.last()) {
        judged = witness.last();
        objection = judge.objection(witness.state());
      }
      if (objection.isPresent() || plans != judge.plansOpened()) {
        plans = judge.plansOpened();
        restsAt = timeline.nowMicros() + REST_MICROS;
      }
    }
  }

  private void join(Member node) {
    cluster.network().heal();
    node.heal();
  }

  private void await(BooleanSupplier goal, String otherwise) {
    long until = timeline.nowMicros() + CONVERGENCE_MICROS;
    while (!goal.getAsBoolean()) {
      if (timeline.nowMicros() > until || !timeline.step()) {
        throw new BreachException(
            "no wedge", "%s after %d s".formatted(otherwise, CONVERGENCE_MICROS / 1_000_000));
      }
    }
  }
}
