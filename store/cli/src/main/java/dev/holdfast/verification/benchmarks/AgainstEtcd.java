package dev.holdfast.verification.benchmarks;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.comparison.StoreComparison;
import dev.holdfast.chaos.comparison.StoreComparison.Options;
import dev.holdfast.chaos.comparison.StoreComparison.Part;
import dev.holdfast.chaos.measure.Comparison;
import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Runs this store and etcd side by side.
@Command(
    name = "against-etcd",
    description = {
      "Compares the performance of three nodes with that of three etcd servers.",
      "Starts both clusters on this machine, and puts the same load on them in turn for"
          + " several rounds. Prints the median of each measurement, and the ratio of Holdfast's"
          + " result to that of etcd. Neither cluster uses TLS. Both sync to the same disk and"
          + " have the same election timeouts.",
      "Rows that end in 'stock stub' call Holdfast as etcd is called, with one gRPC call for each"
          + " request. The other rows use the Java client, which multiplexes its calls.",
      "etcd must be installed; on Debian, its package is etcd-server. The exit code is 3"
          + " if a cluster does not start or an operation fails."
    },
    footer = {
      "  holdfast bench against-etcd",
      "  holdfast bench against-etcd --only writes,reads --json"
    })
public final class AgainstEtcd implements Callable<Integer> {

  @Option(
      names = "--only",
      paramLabel = "PART",
      split = ",",
      description =
          "Measure only these parts, separated by commas: writes, latency (one write at a time),"
              + " reads (linearizable), local (local reads), plan, memory, failover, start (writes"
              + " after a start). Default: all.")
  private List<Part> only = List.of(Part.values());

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "How many times each load is measured. Default: 5.")
  private int rounds = Options.DEFAULT.rounds();

  @Option(
      names = {"--failovers", "--fail-overs"},
      paramLabel = "N",
      description =
          "How many times the leader of each cluster is killed, to measure the time until the"
              + " next write succeeds. Default: 5.")
  private int failOvers = Options.DEFAULT.failOvers();

  @Option(
      names = "--warm-up",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "How long each cluster takes writes before the first round. Default: 45s.")
  private Duration warmUp = Options.DEFAULT.warmUp();

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "How long each load is measured in a round. Default: 6s.")
  private Duration measured = Options.DEFAULT.measured();

  @Option(
      names = "--json",
      description =
          "Print the results of all rounds as one line of JSON instead of the table. Its keys"
              + " 'goal' and 'reached' are deprecated; they only state whether Holdfast did at least"
              + " as well as etcd.")
  private boolean json;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    Arguments.requireAtLeast("--rounds", rounds, 1);
    Arguments.requireAtLeast("--failovers", failOvers, 0);
    Arguments.requireTime("--warm-up", warmUp);
    Arguments.requireTime("--duration", measured);
    if (failOvers == 0 && only.stream().allMatch(Part.FAILOVER::equals)) {
      throw CommandException.usage("--only failover with --failovers 0 would measure nothing.");
    }
    Options options =
        new Options(
            Set.copyOf(only),
            rounds,
            warmUp,
            measured,
            failOvers,
            Options.DEFAULT.electionTimeout());
    try {
      Comparison results = StoreComparison.run(options, spec.commandLine().getErr());
      spec.commandLine()
          .getOut()
          .println(json ? StoreComparison.json(results) : results.markdown());
      spec.commandLine().getOut().flush();
      return ExitCode.DONE.code();
    } catch (ClusterException | WrongResultException unfinished) {
      throw CommandException.unreachable(unfinished.getMessage());
    }
  }
}
