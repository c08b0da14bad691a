package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.commits.CommitRun;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.schedule.Schedule;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.report.FaultBar;
import dev.holdfast.chaos.report.RunReport;
import dev.holdfast.chaos.rollout.StagedRun;
import dev.holdfast.chaos.run.client.DnsAnswers;
import dev.holdfast.chaos.run.client.DnsChecker;
import dev.holdfast.chaos.run.client.RecordedClients;
import dev.holdfast.chaos.run.client.Samples;
import dev.holdfast.chaos.run.client.WorkloadClients;
import dev.holdfast.chaos.run.client.Zone;
import dev.holdfast.chaos.signed.SignedRun;
import dev.holdfast.client.HoldfastClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;

/// One segment of a run: starts the clients, injects the faults, restores a quorum, restores all
/// nodes, and stops the clients. A node that fails ends the run at once.
final class ClusterRun {

  /// How long a plan may take until it is answered after a quorum, or all nodes, were restored. An
  /// election, a planner's pause and an enactor's interval take seconds; most of the time is for
  /// the start of a node on a busy machine.
  static final Duration BOUND = Duration.ofSeconds(120);

  private static final int MAX_STRETCHES = 400;
  private static final Duration CHECK_NODES_EVERY = Duration.ofMillis(100);

  /// How long an aborted run waits for the faults in progress to be interrupted.
  private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(10);

  private final Schedule schedule;
  private final RunOptions options;
  private final Segment segment;
  private final Testbed testbed;
  private final Path directory;
  private final Consumer<String> output;
  private final History history = new History();
  private final Duration interval;
  private final Set<FaultBar> faults =
      new ConcurrentSkipListSet<>(Comparator.comparing(FaultBar::number));

  /// The clients and servers beside the cluster, which an aborted run has to close.
  private final List<AutoCloseable> started = new CopyOnWriteArrayList<>();

  /// @param output receives progress messages
  ClusterRun(
      RunOptions options,
      Segment segment,
      Schedule schedule,
      Testbed testbed,
      Consumer<String> output) {
    this.options = options;
    this.segment = segment;
    this.schedule = schedule;
    this.testbed = testbed;
    this.directory = testbed.clientsDirectory();
    this.output = output;
    this.interval = Duration.ofSeconds(Math.max(1, schedule.time().toSeconds() / MAX_STRETCHES));
  }

  /// The records of a run.
  ///
  /// @param quorum how a quorum converged, and `all` how all nodes did
  /// @param stopped the nodes' states after all clients had stopped, and `restarted` after a
  ///   restart
  /// @param additions the checks of the commits and the audit log, and those of the optional parts
  ///   of the run
  record Recorded(
      History history,
      CommittedLog log,
      Samples samples,
      DnsAnswers dns,
      List<FaultBar> faults,
      Duration time,
      Duration interval,
      Convergence.Reached quorum,
      Convergence.Reached all,
      States.Held stopped,
      Optional<States.Held> restarted,
      long watched,
      List<Check> additions,
      List<String> broken,
      Optional<Soak.Measured> measured) {}

  /// What is known of a run that a failed node has ended.
  ///
  /// @param error names the node, and has the end of its log
  record Aborted(String error, List<FaultBar> faults, Duration time, Duration interval) {}

  interface Judging {
    RunReport judge(Recorded recorded) throws Exception;
  }

  /// @param judging makes the report of a complete run, and `aborting` that of an aborted one
  RunReport run(Judging judging, Function<Aborted, RunReport> aborting) throws Exception {
    Cluster cluster = testbed.cluster();
    Stopwatch stopwatch = Stopwatch.start();
    boolean hasPassed = false;
    try {
      RunReport report = judging.judge(whileNodesRun(cluster, () -> perform(cluster, stopwatch)));
      hasPassed = report.passed();
      return report;
    } catch (ClusterException failure) {
      cluster.nodes().forEach(NodeProcess::kill);
      return aborting.apply(abort(failure, stopwatch));
    } finally {
      if (!hasPassed && options.keep().isPresent()) {
        // Running nodes would delete files while they are copied.
        cluster.nodes().forEach(NodeProcess::kill);
        new KeptFiles(options.keep().get()).keep(history, cluster, testbed.directory());
      }
    }
  }

  /// Runs `work` in another thread, because most of its steps would wait minutes for a failed node.
  ///
  /// @throws ClusterException as soon as a node has failed
  private static Recorded whileNodesRun(Cluster cluster, Callable<Recorded> work) throws Exception {
    FutureTask<Recorded> task = new FutureTask<>(work);
    Thread thread = Thread.ofPlatform().daemon().name("chaos-run").start(task);
    try {
      boolean isDone;
      do {
        isDone = thread.join(CHECK_NODES_EVERY);
        cluster.requireNoFailure();
      } while (!isDone);
      return task.get();
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof Exception cause ? cause : failed;
    } finally {
      thread.interrupt();
      thread.join(ABORT_TIMEOUT);
    }
  }

  private Aborted abort(ClusterException failure, Stopwatch stopwatch) {
    Aborted aborted =
        new Aborted(failure.getMessage(), List.copyOf(faults), stopwatch.elapsed(), interval);
    output.accept("a node has failed, so the run ends here");
    for (AutoCloseable each : started.reversed()) {
      try {
        each.close();
      } catch (Exception problem) {
        output.accept("a client of the run did not close: " + problem);
      }
    }
    return aborted;
  }

  /// Creates the zone in the first segment, and renumbers it in the later ones.
  ///
  /// @return the offset of the generations
  private long prepare(Cluster cluster, RecordedClients callers)
      throws IOException, InterruptedException {
    if (!segment.isFirst()) {
      testbed.prepareNextSegment(segment, history);
    }
    Files.createDirectory(directory);
    try (HoldfastClient operator = callers.forSetUp(Cluster.OPERATOR)) {
      if (segment.isFirst()) {
        if (options.accessControl()) {
          AccessControl.enable(operator);
        }
        Zone.create(operator);
        return 0;
      }
      long offset = Zone.renumber(operator);
      Convergence.awaitRenumbering(cluster.nodes(), BOUND);
      return offset;
    }
  }

  private Recorded perform(Cluster cluster, Stopwatch stopwatch) throws Exception {
    Samples samples = new Samples(stopwatch, interval);
    RecordedClients callers = new RecordedClients(cluster, history, stopwatch);
    WorkloadClients crowd =
        new WorkloadClients(callers, samples, schedule.seed(), prepare(cluster, callers));
    DnsChecker dns = new DnsChecker(stopwatch, interval);
    started.add(dns);
    started.add(crowd::abort);
    try (CommitRun commits =
            new CommitRun(cluster, callers::through, directory.resolve("git"), BOUND, stopwatch);
        RunFaultContext stage =
            new RunFaultContext(
                cluster,
                testbed.network(),
                testbed.clocks(),
                crowd,
                commits,
                dns,
                stopwatch,
                output)) {
      crowd.start(cluster.nodes());
      cluster.nodes().forEach(dns::addNode);
      output.accept("starting planners with clones of a git repository");
      try (HoldfastClient operator = callers.forSetUp("git-operator")) {
        commits.start(operator);
      }
      Optional<RegionRun> region = startRegion(cluster, callers);
      region.ifPresent(stage::add);
      region.ifPresent(started::add);
      Optional<ProviderRun> provider = startProvider(cluster, stopwatch);
      provider.ifPresent(stage::add);
      provider.ifPresent(started::add);
      Optional<SignedRun> signed = startSigning(cluster, schedule.seed());
      signed.ifPresent(stage::add);
      signed.ifPresent(started::add);
      Optional<StagedRun> staged = startStaged(cluster, callers);
      staged.ifPresent(started::add);
      new Injector(stage, stopwatch, output, faults::add).run(schedule);
      Convergence convergence = new Convergence(dns, stopwatch);
      NodeProcess away = cluster.nodes().getLast();
      Runnable comeBack = takeAway(away);
      output.accept("all faults have ended; node %s stays down".formatted(away.id()));
      Convergence.Reached quorum =
          convergence.await(
              cluster.nodes().stream().filter(node -> !node.equals(away)).toList(), BOUND);
      comeBack.run();
      output.accept("all nodes run again");
      Convergence.Reached all = convergence.await(cluster.nodes(), BOUND);
      List<Check> additions = new ArrayList<>(List.of(commits.stop()));
      region.map(RegionRun::stop).ifPresent(additions::add);
      if (provider.isPresent()) {
        additions.add(provider.get().stop());
      }
      if (signed.isPresent()) {
        additions.add(signed.get().stop());
      }
      if (staged.isPresent()) {
        additions.add(staged.get().stop());
      }
      List<String> broken = crowd.stop();
      Duration time = stopwatch.elapsed();
      dns.close();
      started.clear();
      States states = new States(cluster, callers);
      States.Held stopped = states.await();
      Optional<Soak.Measured> measured =
          options.segment().isPresent()
              ? Optional.of(Soak.measure(testbed, segment))
              : Optional.empty();
      Optional<States.Held> restarted = Optional.empty();
      if (segment.endsWithRestart()) {
        cluster.stopAll();
      }
      CommittedLog log = testbed.log();
      if (segment.endsWithRestart()) {
        cluster.startAll();
        restarted = Optional.of(states.await());
      }
      additions.add(AuditCheck.of(cluster, history, testbed.checkpoint().state()));
      if (options.accessControl()) {
        additions.add(AccessControl.check(cluster));
      }
      endNodes(cluster);
      return new Recorded(
          history,
          log,
          samples,
          dns.answers(),
          List.copyOf(faults),
          time,
          interval,
          quorum,
          all,
          stopped,
          restarted,
          crowd.watched(),
          List.copyOf(additions),
          List.copyOf(broken),
          measured);
    }
  }

  /// @return what brings the node back
  private Runnable takeAway(NodeProcess node) {
    if (segment.mayEndNodes()) {
      node.kill();
      return node::start;
    }
    node.hold();
    return node::release;
  }

  private Optional<RegionRun> startRegion(Cluster cluster, RecordedClients callers)
      throws IOException, InterruptedException {
    if (!options.region()) {
      return Optional.empty();
    }
    output.accept("starting the planners of a region");
    return Optional.of(RegionRun.start(cluster, callers, directory));
  }

  private Optional<StagedRun> startStaged(Cluster cluster, RecordedClients callers)
      throws IOException, InterruptedException {
    if (!options.staged()) {
      return Optional.empty();
    }
    output.accept("starting the planner and the gate of a staged zone");
    return Optional.of(
        new StagedRun(
            cluster.client("stager"),
            // The run's enactors make its plans live, so the checks need their contents.
            callers.anywhere("staged-planner"),
            Files.createDirectory(directory.resolve("staged")),
            schedule.seed()));
  }

  private Optional<SignedRun> startSigning(Cluster cluster, long seed) throws IOException {
    if (!options.signed()) {
      return Optional.empty();
    }
    output.accept("signing the zone");
    return Optional.of(new SignedRun(cluster, Zone.NAME, Zone.PLANNED, seed));
  }

  private Optional<ProviderRun> startProvider(Cluster cluster, Stopwatch stopwatch)
      throws IOException, InterruptedException {
    if (schedule.faults().stream().noneMatch(it -> it.fault().needs().contains(Need.BIND))) {
      return Optional.empty();
    }
    output.accept("starting BIND and enactors that copy the zone to it");
    return Optional.of(ProviderRun.start(cluster, directory, stopwatch));
  }

  private void endNodes(Cluster cluster) {
    if (segment.isLast()) {
      cluster.stopAll();
    } else if (segment.endsWithRestart()) {
      // A node that outlived its leader could begin an election, whose cause the next traces lack.
      cluster.nodes().parallelStream().forEach(NodeProcess::kill);
    }
  }
}
