package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeHosts;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.commits.CommitRun;
import dev.holdfast.chaos.fault.Clocks;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.schedule.Schedule;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.judge.log.LogArchive;
import dev.holdfast.chaos.net.Network;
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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;

/// One run: starts a cluster and its clients, injects the faults, restores a quorum, restores all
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
  private final Optional<Network> network;
  private final boolean withRegion;
  private final boolean isSigned;
  private final boolean isStaged;
  private final Path directory;
  private final Consumer<String> output;
  private final History history = new History();
  private final Duration interval;
  private final Set<FaultBar> faults =
      new ConcurrentSkipListSet<>(Comparator.comparing(FaultBar::number));

  /// The clients and servers beside the cluster, which an aborted run has to close.
  private final List<AutoCloseable> started = new CopyOnWriteArrayList<>();

  /// @param withRegion whether to add the load of a region
  /// @param directory for traces and clocks
  /// @param output receives progress messages
  ClusterRun(
      Schedule schedule,
      Optional<Network> network,
      boolean withRegion,
      boolean isSigned,
      boolean isStaged,
      Path directory,
      Consumer<String> output) {
    this.schedule = schedule;
    this.network = network;
    this.withRegion = withRegion;
    this.isSigned = isSigned;
    this.isStaged = isStaged;
    this.directory = directory;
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
      States.Held restarted,
      long watched,
      List<Check> additions,
      List<String> broken) {}

  /// What is known of a run that a failed node has ended.
  ///
  /// @param error names the node, and has the end of its log
  record Aborted(String error, List<FaultBar> faults, Duration time, Duration interval) {}

  interface Judging {
    RunReport judge(Recorded recorded) throws Exception;
  }

  /// @param judging makes the report of a complete run, and `aborting` that of an aborted one
  /// @param kept receives the records if the run has not passed
  RunReport run(Judging judging, Function<Aborted, RunReport> aborting, Optional<KeptFiles> kept)
      throws Exception {
    NodeHosts nodeHosts = network.<NodeHosts>map(it -> it).orElse(NodeHosts.LOOPBACK);
    boolean set =
        schedule.faults().stream().anyMatch(it -> it.fault().needs().contains(Need.FAKETIME));
    Optional<Clocks> clocks = set ? Clocks.over(nodeHosts, directory) : Optional.empty();
    ClusterOptions options =
        ClusterOptions.small("chaos")
            .withSetting("limits: {watch_revisions: 100000}")
            .withSetting("replication.snapshot_changes: 200")
            .withSetting("replication.log_kept: 64KiB")
            .withSetting("replication.log_segment: 64KiB")
            .withTraces(directory);
    output.accept("starting three nodes");
    Stopwatch starting = Stopwatch.start();
    Cluster cluster;
    try {
      cluster = Cluster.start(options, clocks.<NodeHosts>map(it -> it).orElse(nodeHosts));
    } catch (ClusterException failure) {
      return aborting.apply(abort(failure, starting));
    }
    try (cluster) {
      Stopwatch stopwatch = Stopwatch.start();
      RunReport report;
      try {
        report = judging.judge(whileNodesRun(cluster, () -> perform(cluster, clocks, stopwatch)));
      } catch (ClusterException failure) {
        cluster.nodes().forEach(NodeProcess::kill);
        report = aborting.apply(abort(failure, stopwatch));
      }
      if (!report.passed() && kept.isPresent()) {
        kept.get().keep(history, cluster, directory);
      }
      return report;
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

  private Recorded perform(Cluster cluster, Optional<Clocks> clocks, Stopwatch stopwatch)
      throws Exception {
    LogArchive archive = LogArchive.in(directory.resolve("logs"));
    Samples samples = new Samples(stopwatch, interval);
    RecordedClients callers = new RecordedClients(cluster, history, stopwatch);
    try (HoldfastClient operator = callers.forSetUp("operator")) {
      Zone.create(operator);
    }
    WorkloadClients crowd = new WorkloadClients(callers, samples, schedule.seed());
    DnsChecker dns = new DnsChecker(stopwatch, interval);
    started.add(dns);
    started.add(crowd::abort);
    try (CommitRun commits =
            new CommitRun(cluster, callers::through, directory.resolve("git"), BOUND, stopwatch);
        RunFaultContext stage =
            new RunFaultContext(cluster, network, clocks, crowd, commits, dns, stopwatch, output);
        LogArchiver archiver = LogArchiver.start(cluster, archive)) {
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
      away.kill();
      output.accept("all faults have ended; node %s stays down".formatted(away.id()));
      Convergence.Reached quorum =
          convergence.await(
              cluster.nodes().stream().filter(node -> !node.equals(away)).toList(), BOUND);
      away.start();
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
      cluster.stopAll();
      archiver.poll();
      CommittedLog log = log(cluster, archive);
      cluster.startAll();
      States.Held restarted = states.await();
      additions.add(AuditCheck.of(cluster, history));
      cluster.stopAll();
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
          List.copyOf(broken));
    }
  }

  private Optional<RegionRun> startRegion(Cluster cluster, RecordedClients callers)
      throws IOException, InterruptedException {
    if (!withRegion) {
      return Optional.empty();
    }
    output.accept("starting the planners of a region");
    return Optional.of(RegionRun.start(cluster, callers, directory));
  }

  private Optional<StagedRun> startStaged(Cluster cluster, RecordedClients callers)
      throws IOException, InterruptedException {
    if (!isStaged) {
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
    if (!isSigned) {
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

  private static CommittedLog log(Cluster cluster, LogArchive archive) throws IOException {
    Map<String, Path> directories = new TreeMap<>();
    cluster.nodes().forEach(node -> directories.put(node.id(), node.dataDirectory()));
    return CommittedLog.of(directories, archive);
  }
}
