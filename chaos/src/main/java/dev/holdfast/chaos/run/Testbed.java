package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeHosts;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.cluster.TemporaryDirectory;
import dev.holdfast.chaos.fault.Clocks;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.StagedChunk;
import dev.holdfast.chaos.judge.log.Checkpoint;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.judge.log.LogArchive;
import dev.holdfast.chaos.net.Network;
import dev.holdfast.chaos.run.client.RecordedClients;
import dev.holdfast.chaos.run.client.Zone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.DeleteZoneRequest;
import dev.holdfast.v1.ForgetSourceRequest;
import dev.holdfast.v1.ForgetTargetRequest;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.ListHeadsRequest;
import dev.holdfast.v1.SourceHead;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The cluster of a run, and all else that outlives a segment.
///
/// The judges need the log and the history from a known state on. So [#conclude] replaces a judged
/// segment by a [Checkpoint], and [#prepareNextSegment] deletes its files. The zone of the writers
/// and planners lasts for the whole run. The other zones, their sources and the external provider
/// are removed, because the next segment creates them anew with its own files and servers.
final class Testbed implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Cluster cluster;
  private final Optional<Network> network;
  private final Optional<Clocks> clocks;
  private final Path directory;
  private final LogArchive archive;
  private final LogArchiver archiver;
  private final OpenTraces openTraces;
  private Checkpoint checkpoint = Checkpoint.BEGINNING;

  /// The contents of plans that are still stored, which an enactor of the next segment may write.
  private List<StagedChunk> storedChunks = List.of();

  private Testbed(
      Cluster cluster,
      Optional<Network> network,
      Optional<Clocks> clocks,
      Path directory,
      LogArchive archive)
      throws IOException {
    this.cluster = cluster;
    this.openTraces = new OpenTraces(cluster, directory);
    this.network = network;
    this.clocks = clocks;
    this.directory = directory;
    this.archive = archive;
    this.archiver = LogArchiver.start(cluster, archive);
  }

  /// @param directory for traces, clocks, archived logs and the files of clients
  /// @throws ClusterException if a node does not start
  static Testbed start(
      RunOptions run, List<Fault> faults, Optional<Network> network, Path directory)
      throws IOException, InterruptedException {
    NodeHosts nodeHosts = network.<NodeHosts>map(it -> it).orElse(NodeHosts.LOOPBACK);
    boolean setsClocks = faults.stream().anyMatch(it -> it.needs().contains(Need.FAKETIME));
    Optional<Clocks> clocks = setsClocks ? Clocks.over(nodeHosts, directory) : Optional.empty();
    ClusterOptions usual =
        ClusterOptions.small("chaos")
            .withSetting("replication.snapshot_changes: 200")
            .withSetting("replication.log_kept: 64KiB")
            .withSetting("replication.log_segment: 64KiB")
            .withTraces(directory);
    ClusterOptions options =
        run.segment().isPresent()
            ? Soak.configure(usual, run)
            : usual.withSetting("limits: {watch_revisions: 100000}");
    LogArchive archive = LogArchive.in(directory.resolve("logs"));
    NodeHosts hosts = clocks.<NodeHosts>map(it -> it).orElse(nodeHosts);
    // The clients take all the CPU time that they get, and would slow down a node that catches up.
    Cluster cluster =
        Cluster.start(
            run.accessControl() ? options.withTls() : options,
            run.segment().isPresent() ? hosts.withCpuPriority() : hosts);
    return new Testbed(cluster, network, clocks, directory, archive);
  }

  Cluster cluster() {
    return cluster;
  }

  Optional<Network> network() {
    return network;
  }

  Optional<Clocks> clocks() {
    return clocks;
  }

  Path directory() {
    return directory;
  }

  /// The directory for the repositories, plan files and servers of one segment.
  Path clientsDirectory() {
    return directory.resolve("clients");
  }

  Checkpoint checkpoint() {
    return checkpoint;
  }

  /// The log after the checkpoint. The nodes have stopped, or have no clients.
  CommittedLog log() throws IOException, InterruptedException {
    Map<String, Path> directories = new TreeMap<>();
    cluster.nodes().forEach(node -> directories.put(node.id(), node.dataDirectory()));
    Stopwatch waiting = Stopwatch.start();
    while (true) {
      try {
        archiver.poll();
        return CommittedLog.after(checkpoint, directories, archive);
      } catch (NoSuchFileException | UncheckedIOException renamed) {
        // A running node has completed or deleted a file since it was listed.
        if (waiting.elapsed().compareTo(ClusterRun.BOUND) > 0) {
          throw renamed;
        }
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  /// The directory with the nodes' records of the consensus in this segment.
  Path consensusRecords(Segment segment) throws IOException {
    return segment.beginsWithStart()
        ? directory
        : openTraces.writeExcerpts(clientsDirectory().resolve("consensus"));
  }

  /// Keeps what the next segment needs of a judged one.
  void conclude(ClusterRun.Recorded recorded) {
    checkpoint = recorded.log().checkpointAt(recorded.stopped().index());
    storedChunks =
        recorded.history().all(StagedChunk.class).stream()
            .filter(chunk -> checkpoint.state().plans().find(chunk.generation()).isPresent())
            .toList();
  }

  /// Deletes the records of the last segment, and moves the checkpoint to the present.
  ///
  /// @param history of the next segment, which is still empty
  void prepareNextSegment(Segment next, History history) throws IOException, InterruptedException {
    new TemporaryDirectory(clientsDirectory()).delete();
    cluster.discardLogs();
    archive.discardUpTo(checkpoint.index());
    network.ifPresent(it -> it.retain(cluster.nodes().stream().map(NodeProcess::id).toList()));
    if (next.beginsWithStart()) {
      Traces.discard(directory);
      cluster.startAll();
    } else {
      openTraces.discard();
    }
    RecordedClients unjudged = new RecordedClients(cluster, new History(), Stopwatch.start());
    try (HoldfastClient operator = unjudged.forSetUp(Cluster.OPERATOR)) {
      removeOtherZones(operator);
    }
    if (!next.beginsWithStart()) {
      var _ = new States(cluster, unjudged).await();
      // A recorded client knows only the calls that make a command.
      try (HoldfastClient operator = cluster.client(Cluster.OPERATOR)) {
        openTraces.beginTerm(operator);
      }
    }
    long index = new States(cluster, unjudged).await().index();
    checkpoint = log().checkpointAt(index);
    // A follower may apply an entry before its own disk has it.
    for (Stopwatch waiting = Stopwatch.start();
        checkpoint.index() != index;
        checkpoint = log().checkpointAt(index)) {
      if (waiting.elapsed().compareTo(ClusterRun.BOUND) > 0) {
        throw new ClusterException(
            "the nodes have applied index %d, but their logs end at %d"
                .formatted(index, checkpoint.index()));
      }
      Thread.sleep(POLL_INTERVAL);
    }
    storedChunks.forEach(history::add);
  }

  private void removeOtherZones(HoldfastClient operator) {
    for (String target : checkpoint.state().targets().byName().keySet()) {
      operator.targets().forget(ForgetTargetRequest.newBuilder().setTarget(target).build());
    }
    operator.sources().list(ListHeadsRequest.getDefaultInstance()).getHeadsList().stream()
        .map(SourceHead::getSource)
        .distinct()
        .forEach(source ->
            operator.sources().forget(ForgetSourceRequest.newBuilder().setSource(source).build()));
    checkpoint.state().zones().all().stream()
        .map(zone -> zone.name().toString())
        .filter(name -> !name.equals(Zone.NAME))
        .forEach(name -> delete(operator, name));
  }

  private static void delete(HoldfastClient operator, String zone) {
    GrantOverrideRequest.Builder override =
        GrantOverrideRequest.newBuilder().addRules("zone-not-empty").addEndpoints(zone).setUses(1);
    override.getHeaderBuilder().setReason("the next segment creates the zone anew");
    override.getExpiresInBuilder().setSeconds(ClusterRun.BOUND.toSeconds());
    long id = operator.overrides().grant(override.build()).getOverride().getId();
    operator
        .zones()
        .delete(DeleteZoneRequest.newBuilder().setName(zone).addOverrideIds(id).build());
  }

  @Override
  public void close() {
    archiver.close();
    cluster.close();
  }
}
