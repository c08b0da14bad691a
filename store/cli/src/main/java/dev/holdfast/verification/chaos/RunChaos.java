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
      "Injects faults into a real cluster, and checks the results its clients got.",
      "Starts the cluster and its clients on this machine.",
      "Each node runs in its own network namespace if the system allows it (root, or unprivileged"
          + " user namespaces); otherwise on loopback, without network faults. Everything is"
          + " removed at the end.",
      "The same seed gives the same schedule. The exit code is 1 if a check failed."
    },
    footer = {
      "  holdfast chaos run --for 10m",
      "  holdfast chaos run --for 10m --region",
      "  holdfast chaos run --faults kill-leader,cut-ring,clock-ahead --for 2m",
      "  holdfast chaos run --seed 42 --for 10m --report run.html --json | tail -n 1"
    })
public final class RunChaos implements Callable<Integer> {

  /// Seeds that nobody chose are below this, so that people can type them.
  private static final long SEED_BOUND = 1_000_000_000;

  @Option(
      names = "--faults",
      paramLabel = "LIST",
      split = ",",
      description = "Faults to inject, by name. Default: all that this machine supports.")
  private List<String> faults = List.of();

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "How long to inject faults, such as 90s or 10m; at most 1h. Default: 10m.")
  private Duration time = Duration.ofMinutes(10);

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "Seed of the schedule. Default: random.")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = {
        "File for the report, an HTML page; its figures are written beside it as JSON.",
        "Default: chaos-SEED.html in the current folder."
      })
  private Optional<Path> report = Optional.empty();

  @Option(
      names = "--region",
      description =
          "Also run the load of 'holdfast bench region' on a small region, and check its answers.")
  private boolean region;

  @Option(
      names = "--signed",
      description = "Also sign the zone, roll its keys without pause, and validate its answers.")
  private boolean signed;

  @Option(
      names = "--keep",
      paramLabel = "FOLDER",
      description = "Folder for logs, traces and the clients' results if a check fails.")
  private Optional<Path> keep = Optional.empty();

  @Option(
      names = "--json",
      description = "Print all figures of the report as one line of JSON at the end.")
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
    long chosen = seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(1, SEED_BOUND));
    try {
      return new RunOptions(
          chosen,
          time,
          faults,
          report.orElseGet(() -> Path.of("chaos-%d.html".formatted(chosen))),
          region,
          signed,
          keep);
    } catch (IllegalArgumentException wrong) {
      throw CommandException.usage(wrong.getMessage());
    }
  }
}
