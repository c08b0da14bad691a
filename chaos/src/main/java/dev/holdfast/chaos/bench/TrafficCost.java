package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.cluster.ProcessStatus;
import dev.holdfast.chaos.measure.Comparison;
import dev.holdfast.chaos.measure.Rounds;
import dev.holdfast.client.HoldfastClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// Measures what the statistics of `holdfast traffic` cost, with one node that keeps them and one
/// that does not.
///
/// The difference is smaller than the noise of most machines. So the nodes take several turns in
/// each round, in alternating order. Turns of much less than a second overstate the cost, because a
/// node counts the first queries of each second exactly.
public final class TrafficCost {
  private static final int TURNS = 4;
  private static final Comparison.Quantity RATE = new Comparison.Quantity("answers", "/s");
  private static final Comparison.Quantity TIME = new Comparison.Quantity("CPU time", "µs");

  private final DnsComparison.Options options;
  private final byte[][] queries;
  private final Rounds rounds;

  private TrafficCost(DnsComparison.Options options, PrintWriter progress) {
    this.options = options;
    this.queries = DnsComparison.queries(options, false);
    this.rounds = new Rounds(progress);
  }

  /// Starts the nodes, measures them, and returns a Markdown table.
  public static String run(DnsComparison.Options options, PrintWriter progress)
      throws IOException, InterruptedException {
    try (Cluster on = start(true);
        Cluster off = start(false)) {
      TrafficCost cost = new TrafficCost(options, progress);
      CpuAffinity.bind(ProcessHandle.current().pid(), Integer.toString(CpuAffinity.CLIENT));
      return cost.compare(cost.prepare(on), cost.prepare(off));
    }
  }

  private static Cluster start(boolean lists) throws IOException, InterruptedException {
    return Cluster.start(
        ClusterOptions.asDistributed("lists-" + lists)
            .withNodes("a")
            .withSetting("traffic: {lists: %b}".formatted(lists)));
  }

  private NodeProcess prepare(Cluster cluster) throws IOException, InterruptedException {
    try (HoldfastClient client = cluster.client("dns")) {
      LargeZone zone = LargeZone.generate(options.endpoints(), 1);
      LargeZoneSteps steps = new LargeZoneSteps(client);
      steps.importZone(zone, steps.submit(zone));
      SignedLoad.awaitDns(client);
    }
    NodeProcess node = cluster.nodes().getFirst();
    CpuAffinity.bind(node.pid(), Integer.toString(CpuAffinity.SERVER));
    rounds.log("warming up");
    DnsComparison.load(options, queries, node.dnsAddress(), options.warmUp());
    return node;
  }

  private String compare(NodeProcess withLists, NodeProcess without) throws InterruptedException {
    Comparison comparison = new Comparison("statistics on", "statistics off", rounds);
    rounds.repeat(
        "round",
        options.rounds(),
        _ -> {
          Turns on = new Turns(withLists);
          Turns off = new Turns(without);
          for (int turn = 0; turn < TURNS; turn++) {
            (turn % 2 == 0 ? List.of(on, off) : List.of(off, on)).forEach(Turns::take);
          }
          comparison.add(RATE, on.perSecond(), off.perSecond());
          comparison.add(TIME, on.micros(), off.micros());
        });
    return comparison.markdown()
        + String.format(
            Locale.ROOT,
            "%nWith traffic statistics: %.1f %% of the throughput without them%n",
            100 * comparison.rows().getFirst().ratios().median());
  }

  /// The turns of one node in a round.
  private final class Turns {
    private final NodeProcess node;
    private final Duration cpuTimeBefore;
    private long answered;
    private double seconds;

    Turns(NodeProcess node) {
      this.node = node;
      this.cpuTimeBefore = ProcessStatus.cpuTime(node.pid());
    }

    void take() {
      QueryLoad.Result result =
          DnsComparison.load(
              options, queries, node.dnsAddress(), options.measured().dividedBy(TURNS));
      answered += result.answered();
      seconds += result.seconds();
    }

    double perSecond() {
      return answered / seconds;
    }

    double micros() {
      return ProcessStatus.cpuTime(node.pid()).minus(cpuTimeBefore).toNanos() / 1e3 / answered;
    }
  }
}
