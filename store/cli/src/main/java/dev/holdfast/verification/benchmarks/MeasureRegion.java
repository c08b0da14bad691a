package dev.holdfast.verification.benchmarks;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.region.RegionBenchmark;
import dev.holdfast.chaos.region.RegionOptions;
import dev.holdfast.chaos.region.RegionReport;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Measures how fast the records of a region follow its changes.
@Command(
    name = "region",
    description = {
      "Measures how fast changes reach DNS under the load of a cloud region.",
      "Starts three nodes, three planners and three enactors on this machine, with access control"
          + " on. During the run, backends fail and recover, single lines of plan files change,"
          + " and deployments replace a tenth of all names. Prints how long each kind of change"
          + " took.",
      "DNS clients query every node and check the answers. The exit code is 1 if an"
          + " answer was empty or older than an earlier answer of the same node, or if a change"
          + " did not go live."
    },
    footer = {
      "  holdfast bench region",
      "  holdfast bench region --names 100000 --duration 5m",
      "  holdfast bench region --checks 100000",
      "  holdfast bench region --drained 100000",
      "  holdfast bench region --backends 1000 --failures 60 --json"
    })
public final class MeasureRegion implements Callable<Integer> {

  @Option(
      names = {"--names", "--endpoints"},
      paramLabel = "N",
      description = "The number of names with addresses. Default: 10000.")
  private int endpoints = RegionOptions.ENDPOINTS;

  @Option(
      names = "--backends",
      paramLabel = "N",
      description = {
        "The number of backends that may fail, as a multiple of 5. Every 5 backends form the pool"
            + " of one name. All other names have fixed addresses.",
        "Default: 300."
      })
  private int backends = RegionOptions.BACKENDS;

  @Option(
      names = "--checks",
      paramLabel = "N",
      description = {
        "The number of health checks of each planner, as a multiple of 5. If it is greater"
            + " than --backends, the additional checks are for backends that never fail. A planner"
            + " runs at most 500 of those checks a second.",
        "Default: the same as --backends."
      })
  private Optional<Integer> checks = Optional.empty();

  @Option(
      names = "--changed",
      paramLabel = "N",
      description =
          "The number of names that each deployment changes. Default: a tenth of all names.")
  private Optional<Integer> changed = Optional.empty();

  @Option(
      names = "--drained",
      paramLabel = "N",
      description = {
        "After the load, add this many names that share an address, and compare a drain and a failover of these names with a plan of the same size. 0 leaves this step out.",
        "Default: the same as --changed."
      })
  private Optional<Integer> drained = Optional.empty();

  @Option(
      names = "--failures",
      paramLabel = "N",
      description =
          "The number of backends that fail each minute. The same number recover. Default:"
              + " 30.")
  private int failures = RegionOptions.FAILURES;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "How long the load is measured. Default: 2m.")
  private Duration duration = RegionOptions.DURATION;

  @Option(
      names = "--json",
      description = "Print all results as one line of JSON instead of the table.")
  private boolean json;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    PrintWriter err = spec.commandLine().getErr();
    RegionOptions options = options();
    try {
      RegionReport report =
          RegionBenchmark.run(
              options,
              drained.orElse(options.changed()),
              line -> {
                err.println(line);
                err.flush();
              });
      PrintWriter out = spec.commandLine().getOut();
      out.print(json ? report.json() + "\n" : report.text());
      out.flush();
      return (report.passed() ? ExitCode.DONE : ExitCode.REFUSED).code();
    } catch (ClusterException unfinished) {
      throw CommandException.unreachable(unfinished.getMessage());
    }
  }

  private RegionOptions options() {
    try {
      drained.ifPresent(RegionOptions::checkDrained);
      return new RegionOptions(
          endpoints,
          backends,
          checks.orElse(backends),
          changed.orElseGet(() -> RegionOptions.tenth(endpoints)),
          failures,
          duration);
    } catch (IllegalArgumentException wrong) {
      throw CommandException.usage(wrong.getMessage());
    }
  }
}
