package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.measure.Comparison;
import dev.holdfast.chaos.measure.Rounds;
import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.cli.load.HoldfastTarget;
import dev.holdfast.cli.load.Load;
import dev.holdfast.cli.load.LoadOptions;
import dev.holdfast.cli.load.LoadReport;
import dev.holdfast.cli.load.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;

/// Runs the writes of `holdfast bench` in turn on three nodes with a journal and on three without.
public final class JournalCost {
  private static final int ROUNDS = 15;
  private static final Duration WARM_UP = Duration.ofSeconds(150);
  private static final Duration MEASURED = Duration.ofSeconds(5);

  private JournalCost() {}

  public static void main(String... none) throws IOException, InterruptedException {
    Rounds rounds = new Rounds(new PrintWriter(System.err));
    Comparison results = new Comparison("with journal", "without", rounds);
    try (Cluster on = Cluster.start(ClusterOptions.asDistributed("on"));
        Cluster off =
            Cluster.start(
                ClusterOptions.asDistributed("off").withSetting("journal: {max_size: 'off'}"));
        HoldfastTarget with = new HoldfastTarget(List.of(on.client("bench")));
        HoldfastTarget without = new HoldfastTarget(List.of(off.client("bench")))) {
      for (HoldfastTarget each : List.of(with, without)) {
        each.prepare(new Values(LoadOptions.DEFAULT.valueBytes()), LoadOptions.DEFAULT.keys());
        rate(each, WARM_UP);
      }
      long losses = losses(on);
      rounds.repeat(
          "round",
          ROUNDS,
          _ ->
              results.add(
                  new Comparison.Quantity("writes, 256 in flight", "/s"),
                  rate(with, MEASURED),
                  rate(without, MEASURED)));
      if (losses(on) > losses) {
        throw new WrongResultException("a journal has left out entries");
      }
    }
    System.out.print(results.markdown());
  }

  private static long losses(Cluster cluster) throws IOException, InterruptedException {
    long losses = 0;
    for (NodeProcess node : cluster.nodes()) {
      losses += node.meter("holdfast_journal_losses_total");
    }
    return losses;
  }

  private static double rate(HoldfastTarget target, Duration time) throws InterruptedException {
    LoadReport report = Load.run(target, LoadOptions.DEFAULT.lasting(Duration.ZERO, time));
    if (report.failed() > 0) {
      throw new WrongResultException(report.failed() + " writes failed");
    }
    return report.perSecond();
  }
}
