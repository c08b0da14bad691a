package dev.holdfast.verification.benchmarks;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.comparison.ComparisonException;
import dev.holdfast.chaos.comparison.ComparisonOptions;
import dev.holdfast.chaos.comparison.ComparisonTable;
import dev.holdfast.chaos.comparison.StoreComparison;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Runs this store and etcd side by side.
@Command(
    name = "against-etcd",
    description = {
      "Compares the performance of three nodes with three etcd servers.",
      "Starts both on this machine, runs the same load on them in turn, and prints the median of"
          + " the ratios of all rounds. Needs etcd (Debian: etcd-server). Neither side uses TLS;"
          + " both sync to the same disk and have equal election timeouts."
    },
    footer = {"  holdfast bench against-etcd", "  holdfast bench against-etcd --rounds 9 --json"})
public final class AgainstEtcd implements Callable<Integer> {

  @Option(names = "--rounds", paramLabel = "N", description = "Measured rounds. Default: 5.")
  private int rounds = ComparisonOptions.DEFAULT.rounds();

  @Option(
      names = "--fail-overs",
      paramLabel = "N",
      description = "Leader failures per side. Default: 5.")
  private int failOvers = ComparisonOptions.DEFAULT.failOvers();

  @Option(
      names = "--warm-up",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "Warm-up time of each side. Default: 45s.")
  private Duration warmUp = ComparisonOptions.DEFAULT.warmUp();

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "Measured time of each load in a round. Default: 6s.")
  private Duration measured = ComparisonOptions.DEFAULT.measured();

  @Option(
      names = "--json",
      description = "Print all results as one line of JSON instead of the table.")
  private boolean json;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    if (rounds < 1 || failOvers < 0 || !measured.isPositive()) {
      throw CommandException.usage(
          "--rounds and --duration must be greater than 0, and --fail-overs at least 0.");
    }
    ComparisonOptions options =
        new ComparisonOptions(
            rounds, warmUp, measured, failOvers, ComparisonOptions.DEFAULT.electionTimeout());
    try {
      ComparisonTable board = StoreComparison.run(options, spec.commandLine().getErr());
      spec.commandLine().getOut().println(json ? board.json() : board.markdown());
      spec.commandLine().getOut().flush();
      return (board.allMet() ? ExitCode.DONE : ExitCode.REFUSED).code();
    } catch (ClusterException | ComparisonException unfinished) {
      throw CommandException.unreachable(unfinished.getMessage());
    }
  }
}
