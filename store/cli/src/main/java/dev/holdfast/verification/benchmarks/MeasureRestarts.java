package dev.holdfast.verification.benchmarks;

import dev.holdfast.chaos.bench.Restarts;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ExitCode;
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
      "Measures how long the nodes of a large store take to restart.",
      "Starts three nodes on this machine and fills them with record sets. Then it"
          + " restarts all three, and measures the time until they answer DNS queries again. It"
          + " also restarts one node while the other two keep running.",
      "Finally it fills a new cluster with at most 100000 record sets, restarts one node after the"
          + " other under half the full load of writes, and prints how long the writes took.",
      "With a million record sets, this takes some minutes and needs 3 GiB of memory and"
          + " 3 GiB of disk space."
    },
    footer = {"  holdfast bench restarts", "  holdfast bench restarts --keys 100000"})
public final class MeasureRestarts implements Callable<Integer> {

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "The number of record sets in the store. Default: 1000000.")
  private int keys = 1_000_000;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Arguments.requireAtLeast("--keys", keys, 1);
    try {
      Restarts.run(keys, spec.commandLine().getOut());
      return ExitCode.DONE.code();
    } catch (ClusterException unfinished) {
      throw CommandException.unreachable(unfinished.getMessage());
    }
  }
}
