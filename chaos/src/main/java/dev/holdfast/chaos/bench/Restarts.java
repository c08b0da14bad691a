package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.cluster.ProcessStatus;
import dev.holdfast.cli.load.HoldfastTarget;
import dev.holdfast.cli.load.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Measures how long the nodes of a large store take from their start to their first DNS answer:
/// all three at once, and one while the others run. The table includes each node's CPU time, which
/// depends little on other load of the machine. [RestartsUnderLoad] adds the last rows, with a
/// cluster of its own.
public final class Restarts {

  private static final int VALUE_BYTES = 256;
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);

  /// A node counts as idle when it uses less than a tenth of a CPU.
  private static final int SHARE_AT_REST = 10;

  /// All nodes share this machine's CPUs. With a larger store, the node that starts takes them from
  /// the two that serve, which nodes on separate machines cannot do to each other.
  private static final int MAX_UNDER_LOAD = 100_000;

  private static final String LARGE_HEAP = "-Xmx4g";

  private static final Function<List<Duration>, String> ANSWERED =
      taken ->
          "all answer DNS; CPU time: %s s"
              .formatted(
                  taken.stream()
                      .map(one -> "%.1f".formatted(one.toMillis() / 1000.0))
                      .collect(Collectors.joining(", ")));

  private Restarts() {}

  /// Fills a cluster with `recordSets` of 256 bytes, restarts it, and prints a table.
  public static void run(int recordSets, PrintWriter out) throws IOException, InterruptedException {
    ClusterOptions distributed = ClusterOptions.asDistributed("restarts");
    ClusterOptions options =
        distributed.withJvm(
            Stream.concat(distributed.jvm().stream(), Stream.of(LARGE_HEAP)).toList());
    StepTable table = new StepTable(out);
    try (Cluster cluster = Cluster.start(options)) {
      table.weigh(cluster.nodes());
      table.step(
          "put %d record sets".formatted(recordSets), () -> fill(cluster, recordSets), _ -> "");
      table.step(
          "wait until they are idle and have written snapshots",
          () -> rest(cluster.nodes()),
          _ -> "");
      table.step("stop all three nodes", () -> stop(cluster.nodes()), _ -> "");
      table.step("start them again", () -> start(cluster, cluster.nodes()), ANSWERED);
      List<NodeProcess> one = cluster.nodes().subList(0, 1);
      table.step("stop one", () -> stop(one), _ -> "");
      table.step("start it again", () -> start(cluster, one), ANSWERED);
    }
    int underLoad = Math.min(recordSets, MAX_UNDER_LOAD);
    try (Cluster cluster = Cluster.start(options)) {
      table.weigh(cluster.nodes());
      table.step(
          "put %d record sets into a new cluster".formatted(underLoad),
          () -> fill(cluster, underLoad),
          _ -> "");
      RestartsUnderLoad.measure(cluster, underLoad, table);
    }
  }

  private static int fill(Cluster cluster, int recordSets) {
    try (HoldfastTarget target = new HoldfastTarget(List.of(cluster.client("restarts")))) {
      target.prepare(new Values(VALUE_BYTES), recordSets);
      return recordSets;
    }
  }

  /// Waits for compilation, garbage collection and due snapshots after a load.
  private static int rest(List<NodeProcess> nodes) throws InterruptedException {
    List<Duration> before;
    List<Duration> now = cpuTime(nodes);
    do {
      Thread.sleep(SAMPLE_INTERVAL);
      before = now;
      now = cpuTime(nodes);
    } while (!areAtRest(before, now));
    return nodes.size();
  }

  private static boolean areAtRest(List<Duration> before, List<Duration> now) {
    return IntStream.range(0, now.size())
        .allMatch(i ->
            now.get(i).minus(before.get(i)).compareTo(SAMPLE_INTERVAL.dividedBy(SHARE_AT_REST))
                < 0);
  }

  private static int stop(List<NodeProcess> nodes) {
    nodes.parallelStream().forEach(NodeProcess::stop);
    return nodes.size();
  }

  /// @return the CPU time of each node
  private static List<Duration> start(Cluster cluster, List<NodeProcess> nodes)
      throws InterruptedException {
    nodes.forEach(NodeProcess::start);
    cluster.awaitReady();
    return cpuTime(nodes);
  }

  private static List<Duration> cpuTime(List<NodeProcess> nodes) {
    return nodes.stream().map(node -> ProcessStatus.cpuTime(node.pid())).toList();
  }
}
