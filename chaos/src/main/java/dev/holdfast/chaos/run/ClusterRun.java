package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeHosts;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.Clocks;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.schedule.Schedule;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.judge.log.LogArchive;
import dev.holdfast.chaos.net.Network;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.report.FaultBar;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// One run: starts a cluster and its clients, injects the faults, restores a quorum, restores all
/// nodes, and stops the clients.
final class ClusterRun {

  /// How long a plan may take until it is answered after a quorum, or all nodes, were restored. An
  /// election, a planner's pause and an enactor's interval take seconds; most of the time is for
  /// the start of a node on a busy machine.
  static final Duration BOUND = Duration.ofSeconds(120);

  private static final int MOST_STRETCHES = 400;

  private final Schedule schedule;
  private final Optional<Network> network;
  private final boolean withRegion;
  private final boolean isSigned;
  private final boolean isStaged;
  private final Path folder;
  private final Consumer<String> output;
  private final History history = new History();
  private final Duration stretch;
  private final List<String> broken = new ArrayList<>();

  /// @param withRegion whether to add the load of a region
  /// @param folder for traces and clocks
  /// @param output receives progress messages
  ClusterRun(
      Schedule schedule,
      Optional<Network> network,
      boolean withRegion,
      boolean isSigned,
      boolean isStaged,
      Path folder,
      Consumer<String> output) {
    this.schedule = schedule;
    this.network = network;
    this.withRegion = withRegion;
    this.isSigned = isSigned;
    this.isStaged = isStaged;
    this.folder = folder;
    this.output = output;
    this.stretch = Duration.ofSeconds(Math.max(1, schedule.time().toSeconds() / MOST_STRETCHES));
  }

  /// The records of a run.
  ///
  /// @param quorum how a quorum converged, and `all` how all nodes did
  /// @param stopped the nodes' states after all clients had stopped, and `restarted` after a
  ///   restart
  /// @param additions the checks of the region and of the outside server, if the run had them
  record Recorded(
      History history,
      CommittedLog log,
      Samples samples,
      DnsAnswers dns,
      List<FaultBar> faults,
      Duration time,
      Duration stretch,
      Convergence.Reached quorum,
      Convergence.Reached all,
      States.Held stopped,
      States.Held restarted,
      long watched,
      List<Check> additions,
      List<String> broken) {}

  interface Judging<T> {
    T judge(Recorded recorded, Cluster cluster) throws Exception;
  }

  /// @param judging receives the records while the nodes are stopped and their folders still exist
  <T> T run(Judging<T> judging) throws Exception {
    NodeHosts ground = network.<NodeHosts>map(it -> it).orElse(NodeHosts.LOOPBACK);
    boolean set =
        schedule.faults().stream().anyMatch(it -> it.fault().needs().contains(Need.FAKETIME));
    Optional<Clocks> clocks = set ? Clocks.over(ground, folder) : Optional.empty();
    ClusterOptions options =
        ClusterOptions.small("chaos")
            .withSetting("limits: {watch_revisions: 100000}")
            .withSetting("replication.snapshot_changes: 200")
            .withSetting("replication.log_kept: 64KiB")
            .withSetting("replication.log_segment: 64KiB")
            .withTraces(folder);
    output.accept("starting three nodes");
    try (Cluster cluster = Cluster.start(options, clocks.<NodeHosts>map(it -> it).orElse(ground))) {
      return judging.judge(
          perform(cluster, clocks, LogArchive.in(folder.resolve("logs"))), cluster);
    }
  }

  private Recorded perform(Cluster cluster, Optional<Clocks> clocks, LogArchive archive)
      throws Exception {
    Stopwatch stopwatch = Stopwatch.start();
    Samples samples = new Samples(stopwatch, stretch);
    RecordedClients callers = new RecordedClients(cluster, history, stopwatch);
    try (HoldfastClient operator = callers.anywhere("operator")) {
      Zone.create(operator);
    }
    WorkloadClients crowd = new WorkloadClients(callers, samples, schedule.seed());
    DnsChecker dns = new DnsChecker(stopwatch, stretch);
    try (RunFaultContext stage =
            new RunFaultContext(cluster, network, clocks, crowd, dns, stopwatch, output);
        LogArchiver archivist = LogArchiver.start(cluster, archive)) {
      crowd.start(cluster.nodes());
      cluster.nodes().forEach(dns::welcome);
      Optional<RegionRun> region = startRegion(cluster, callers);
      region.ifPresent(stage::add);
      Optional<OutsideRun> outside = startOutside(cluster, stopwatch);
      outside.ifPresent(stage::add);
      Optional<SignedRun> signed = startSigning(cluster, schedule.seed());
      signed.ifPresent(stage::add);
      Optional<StagedRun> staged = startStaged(cluster, callers);
      List<FaultBar> faults = new Injector(stage, stopwatch, output).run(schedule);
      findEnded(cluster);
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
      List<Check> additions = new ArrayList<>(region.map(RegionRun::stop).stream().toList());
      if (outside.isPresent()) {
        additions.add(outside.get().stop());
      }
      if (signed.isPresent()) {
        additions.add(signed.get().stop());
      }
      if (staged.isPresent()) {
        additions.add(staged.get().stop());
      }
      broken.addAll(crowd.stop());
      Duration time = stopwatch.elapsed();
      dns.close();
      States states = new States(cluster, callers);
      States.Held stopped = states.await();
      cluster.stopAll();
      archivist.look();
      CommittedLog log = log(cluster, archive);
      cluster.startAll();
      States.Held restarted = states.await();
      cluster.stopAll();
      return new Recorded(
          history,
          log,
          samples,
          dns.answers(),
          faults,
          time,
          stretch,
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
    return Optional.of(RegionRun.start(cluster, callers, folder));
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
            Files.createDirectory(folder.resolve("staged")),
            schedule.seed()));
  }

  private Optional<SignedRun> startSigning(Cluster cluster, long seed) throws IOException {
    if (!isSigned) {
      return Optional.empty();
    }
    output.accept("signing the zone");
    return Optional.of(new SignedRun(cluster, Zone.NAME, Zone.PLANNED, seed));
  }

  private Optional<OutsideRun> startOutside(Cluster cluster, Stopwatch stopwatch)
      throws IOException, InterruptedException {
    if (schedule.faults().stream().noneMatch(it -> it.fault().needs().contains(Need.BIND))) {
      return Optional.empty();
    }
    output.accept("starting BIND and enactors that copy the zone to it");
    return Optional.of(OutsideRun.start(cluster, folder, stopwatch));
  }

  private static CommittedLog log(Cluster cluster, LogArchive archive) throws IOException {
    Map<String, Path> folders = new TreeMap<>();
    cluster.nodes().forEach(node -> folders.put(node.id(), node.dataFolder()));
    return CommittedLog.of(folders, archive);
  }

  private void findEnded(Cluster cluster) {
    for (NodeProcess node : cluster.nodes()) {
      if (!node.isAlive()) {
        broken.add("node %s ended by itself".formatted(node.id()));
        node.start();
      }
    }
  }
}
