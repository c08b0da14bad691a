package dev.holdfast.verification.chaos;

import dev.holdfast.chaos.run.ChaosRun;
import dev.holdfast.chaos.run.ImpossibleRunException;
import dev.holdfast.chaos.run.RunOptions;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Injects faults into a real cluster and checks its guarantees.
@Command(
    name = "run",
    description = {
      "Injects faults into a real cluster, and checks the results that its clients got.",
      "Starts its own cluster and clients on this machine, and removes them at the end."
          + " The faults include killed and paused nodes, network partitions, failing disks,"
          + " wrong clocks, and late planners and enactors.",
      "Network faults need a network namespace for each node, and so either root or"
          + " unprivileged user namespaces. Without those, the nodes run on loopback and network"
          + " faults are left out.",
      "The same seed gives the same schedule of faults. The exit code is 1 if a check" + " failed."
    },
    footer = {
      "  holdfast chaos run --for 10m",
      "  holdfast chaos run --for 10m --region",
      "  holdfast chaos run --for 2h --region --signed --staged --access-control",
      "  holdfast chaos run --faults kill-leader,cut-ring,clock-ahead --for 2m",
      "  holdfast chaos run --seed 42 --for 10m --report run.html --json | tail -n 1"
    })
public final class RunChaos implements Callable<Integer> {

  /// Random seeds are below this number, so that they are short enough to type.
  private static final long SEED_BOUND = 1_000_000_000;

  @Option(
      names = "--faults",
      paramLabel = "LIST",
      split = ",",
      description =
          "The names of the faults to inject, separated by commas. A wrong name prints the"
              + " list of all names. Default: all faults that are possible on this machine.")
  private List<String> faults = List.of();

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = Durations.class,
      description =
          "How long to inject faults, such as 90s or 10m. A run of more than 1h is a soak run: see --segment. The maximum is 7d. Default: 10m.")
  private Duration time = Duration.ofMinutes(10);

  @Option(
      names = "--segment",
      paramLabel = "TIME",
      converter = Durations.class,
      description =
          "Make a soak run: check the results after each segment of this length, and fail if the"
              + " nodes leak memory, threads, file descriptors or disk space. Default: 10m if --for"
              + " is more than 1h, and otherwise no soak run.")
  private Optional<Duration> segment = Optional.empty();

  @Option(
      names = "--seed",
      converter = Seeds.class,
      paramLabel = "S",
      description =
          "The number from which the schedule of faults is generated. Default: a random"
              + " number.")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = {
        "The file for the report, which is an HTML page. A JSON file with the same figures"
            + " is written beside it.",
        "Default: chaos-SEED.html in the current directory."
      })
  private Optional<Path> report = Optional.empty();

  @Option(
      names = "--region",
      description =
          "Also run the load of 'holdfast bench region' on a small region, and check its answers.")
  private boolean region;

  @Option(
      names = "--signed",
      description =
          "Also sign the zone with DNSSEC, run random commands on its keys, and validate its"
              + " answers.")
  private boolean signed;

  @Option(
      names = "--staged",
      description =
          "Also roll out correct and faulty plan files in stages, with a gate and failing"
              + " backends.")
  private boolean staged;

  @Option(
      names = "--access-control",
      description = "Enable mTLS and access control, with the least role that each client needs.")
  private boolean accessControl;

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      description =
          "If a check fails, save the logs, the traces and the results of the clients in this"
              + " directory.")
  private Optional<Path> keep = Optional.empty();

  @Option(
      names = "--json",
      description = "At the end, also print all figures of the report as one line of JSON.")
  private boolean json;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws Exception {
    RunOptions options = options();
    PrintWriter out = spec.commandLine().getOut();
    boolean passed = run(options, out);
    if (json) {
      out.print(Files.readString(RunOptions.jsonBeside(options.report())));
    }
    out.flush();
    return (passed ? ExitCode.DONE : ExitCode.REFUSED).code();
  }

  private static boolean run(RunOptions options, PrintWriter out) throws Exception {
    try {
      return ChaosRun.run(
          options,
          line -> {
            out.println(line);
            out.flush();
          });
    } catch (ImpossibleRunException impossible) {
      throw CommandException.usage(impossible.getMessage());
    } catch (IOException problem) {
      throw CommandException.usage("The run failed to start or finish: " + problem.getMessage());
    }
  }

  private RunOptions options() {
    // These files are written at the end, when a failure would lose the results of the whole run.
    if (report.filter(Files::isDirectory).isPresent()) {
      throw CommandException.usage(
          "--report is %s, which is a directory. Name a file, such as run.html."
              .formatted(report.get()));
    }
    if (keep.filter(path -> Files.exists(path) && !Files.isDirectory(path)).isPresent()) {
      throw CommandException.usage(
          "--keep is %s, which is not a directory. Name a new or an existing directory."
              .formatted(keep.get()));
    }
    long chosen = seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(1, SEED_BOUND));
    try {
      return new RunOptions(
          chosen,
          time,
          faults,
          report.orElseGet(() -> Path.of("chaos-%d.html".formatted(chosen))),
          region,
          signed,
          staged,
          accessControl,
          segment,
          keep);
    } catch (IllegalArgumentException wrong) {
      throw CommandException.usage(wrong.getMessage());
    }
  }
}
