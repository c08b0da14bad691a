package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.cluster.ResourceUse;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.report.ResourceSample;
import dev.holdfast.client.HistoryGoneException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.Watch;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.codec.StateWriter;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What a soak run remembers of its segments: the nodes' resources, and the last result of each
/// check. That is a few hundred bytes for each segment.
final class Soak {

  /// A run of this length must reach every limit. The protocol keeps replies for 15 minutes.
  private static final Duration REACHES_LIMITS = Duration.ofHours(1);

  private static final int WATCH_REVISIONS = 500;

  /// The audit log must hold the entries of a whole segment until they are checked, and should be
  /// full after a few segments. On two cores, a segment of ten minutes writes up to 3 MB.
  private static final long AUDIT_LOG_BYTES_PER_SECOND = 10 << 10;

  private static final long MIN_AUDIT_LOG_BYTES = 1 << 20;

  /// What only the running nodes can tell, at the end of a segment.
  ///
  /// @param expiredWatches 1 if a watch from the start of the segment has expired although no node
  ///   was restarted, and otherwise 0
  record Measured(List<Use> nodes, long deletedAuditEntries, long expiredWatches) {}

  record Use(String node, long pid, ResourceUse use) {}

  private final RunOptions options;
  private final Stopwatch stopwatch = Stopwatch.start();
  private final List<ResourceSample> samples = new ArrayList<>();
  private final Map<String, Check> latest = new LinkedHashMap<>();
  private final Map<String, Long> segmentsChecked = new HashMap<>();
  private final Map<String, Long> limitsReached = new LinkedHashMap<>();

  Soak(RunOptions options) {
    this.options = options;
  }

  /// Lowers the limits of the nodes, and lets [ResourceUse] measure them.
  static ClusterOptions configure(ClusterOptions usual, RunOptions run) {
    return usual
        .withSetting("limits: {watch_revisions: %d}".formatted(WATCH_REVISIONS))
        // The traces are emptied after each segment, but a node counts all that it has written.
        .withSetting("trace.max_octets: 1024GiB")
        .withSetting("journal: {max_size: %dKiB}".formatted(auditLogBytes(run) >> 10))
        .withJvm(Stream.concat(usual.jvm().stream(), ResourceUse.JVM_OPTIONS.stream()).toList());
  }

  private static long auditLogBytes(RunOptions run) {
    return Math.max(
        MIN_AUDIT_LOG_BYTES, run.segmentTime().toSeconds() * AUDIT_LOG_BYTES_PER_SECOND);
  }

  /// All clients of the segment must have disconnected.
  static Measured measure(Testbed testbed, Segment segment)
      throws IOException, InterruptedException {
    Cluster cluster = testbed.cluster();
    List<Use> nodes = new ArrayList<>();
    for (NodeProcess node : cluster.nodes()) {
      nodes.add(new Use(node.id(), node.pid(), ResourceUse.of(node)));
    }
    boolean hasExpired =
        !segment.mayEndNodes() && isExpired(cluster, testbed.checkpoint().state().revision());
    return new Measured(nodes, AuditCheck.deletedEntries(cluster), hasExpired ? 1 : 0);
  }

  private static boolean isExpired(Cluster cluster, long revision) throws InterruptedException {
    WatchRecordSetsRequest request =
        WatchRecordSetsRequest.newBuilder().setAfterRevision(revision).build();
    try (HoldfastClient client = cluster.client("watcher");
        Watch<WatchRecordSetsResponse> watch = client.recordSets().watch(request)) {
      var _ = watch.next(ClusterRun.BOUND);
      return false;
    } catch (HistoryGoneException _) {
      return true;
    }
  }

  /// Adds a judged segment.
  ///
  /// @param state at its end
  /// @return the last result of every check so far, and those of growth and limits
  List<Check> add(Segment segment, List<Check> checks, Measured measured, State state)
      throws IOException {
    Duration at = elapsed();
    long storedBytes = encodedBytes(state);
    measured
        .nodes()
        .forEach(it ->
            samples.add(
                new ResourceSample(
                    segment.number(), at, it.node(), it.pid(), storedBytes, it.use())));
    for (Check check : checks) {
      Map<String, Long> counts = new LinkedHashMap<>(check.counts());
      counts.put("segments checked", segmentsChecked.merge(check.name(), 1L, Long::sum));
      latest.put(check.name(), Check.of(check.name(), check.words(), counts, check.window()));
    }
    countLimits(measured, state);
    List<Check> all = new ArrayList<>(latest.values());
    all.add(GrowthJudge.check(samples, auditLogBytes(options), segment.isLast()));
    all.add(
        Check.of(
            "limits reached",
            "The nodes have dropped old versions of names, changes for watches, entries of the audit log, and replies.",
            limitsReached,
            segment.isLast() && mustReachLimits()
                ? unreached().map("there are no %s"::formatted).toList()
                : List.of()));
    return all;
  }

  private static long encodedBytes(State state) throws IOException {
    ByteArrayOutputStream encoded = new ByteArrayOutputStream();
    StateWriter.write(state, encoded);
    return encoded.size();
  }

  private void countLimits(Measured measured, State state) {
    long fullHistories =
        state.zones().all().stream()
            .flatMap(zone ->
                zone.endpoints().values().stream()
                    .filter(it -> it.history().size() == zone.settings().historyLimit()))
            .count();
    limitsReached.put("names with a full history", fullHistories);
    limitsReached.merge("expired watches", measured.expiredWatches(), Long::sum);
    limitsReached.put(
        "audit entries dropped from the state", state.audit().oldest().orElse(1L) - 1);
    limitsReached.put("audit entries deleted from all disks", measured.deletedAuditEntries());
    limitsReached.put(
        "forgotten replies",
        state.requests().nextSequence()
            - RequestTable.EMPTY.nextSequence()
            - state.requests().entriesById().size());
  }

  private boolean mustReachLimits() {
    return options.time().compareTo(REACHES_LIMITS) >= 0;
  }

  private Stream<String> unreached() {
    return limitsReached.keySet().stream().filter(name -> limitsReached.get(name) == 0);
  }

  Duration elapsed() {
    return stopwatch.elapsed();
  }

  List<ResourceSample> samples() {
    return List.copyOf(samples);
  }

  /// What the run has not done up to the end of `segment`.
  List<String> leftOut(Segment segment) {
    List<String> leftOut = new ArrayList<>();
    if (!segment.isLast()) {
      leftOut.add("the segments after number " + segment.number());
    }
    if (!segment.mayEndNodes()) {
      leftOut.add(
          "from segment %d on, the faults that end a node and the restarts between segments, so that a leak can add up"
              .formatted(segment.restarting() + 1));
    }
    if (!segment.beginsWithStart()) {
      leftOut.add(
          "from segment %d on, the check of traces, which samples the commands after the start of a process"
              .formatted(segment.restarting() + 2));
    }
    if (segment.isLast() && !mustReachLimits()) {
      unreached()
          .forEach(name ->
              leftOut.add("a limit that so short a run need not reach: there are no " + name));
    }
    return leftOut;
  }
}
