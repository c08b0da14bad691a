package dev.holdfast.verification.benchmarks;

import dev.holdfast.chaos.bench.Restarts;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.cli.console.CommandException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Measures how long a large store takes to start.
@Command(
    name = "restarts",
    description = {
      "Measures how long nodes with data take to restart.",
      "Fills three nodes on this machine, stops them, and measures the time until all of them"
          + " answer DNS again, and the same for one node while the others run. A million record"
          + " sets need some minutes, 3 GiB of memory and 3 GiB of disk."
    },
    footer = {"  holdfast bench restarts", "  holdfast bench restarts --keys 100000"})
public final class MeasureRestarts implements Callable<Integer> {

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "Number of record sets. Default: 1000000.")
  private int keys = 1_000_000;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (keys < 1) {
      throw CommandException.usage("--keys must be greater than 0.");
    }
    try {
      Restarts.run(keys, spec.commandLine().getOut());
      return 0;
    } catch (ClusterException unfinished) {
      throw CommandException.unreachable(unfinished.getMessage());
    }
  }
}
