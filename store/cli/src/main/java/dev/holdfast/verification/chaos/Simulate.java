package dev.holdfast.verification.chaos;

import dev.holdfast.chaos.simulation.Simulation;
import dev.holdfast.chaos.simulation.SimulationOptions;
import dev.holdfast.chaos.simulation.SimulationReport;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Simulates the whole system, seed by seed.
@Command(
    name = "simulate",
    description = {
      "Simulates the whole system with random faults, and checks its guarantees.",
      "Nodes, planners, enactors and operators run on a simulated network, clock and disk, once per"
          + " seed.",
      "The same seed gives the same run on every machine.",
      "If a guarantee is broken, the exit code is 1, and the shortest failing run found is printed."
    },
    footer = {
      "  holdfast chaos simulate --seeds 1000",
      "  holdfast chaos simulate --for 8h",
      "  holdfast chaos simulate --seed 42",
      "  holdfast chaos simulate --seeds 1000 --json | tail -n 1"
    })
public final class Simulate implements Callable<Integer> {

  private static final long DEFAULT_SEEDS = 200;

  /// Seeds that nobody chose are below this, so that people can type them.
  private static final long SEED_BOUND = 1_000_000_000;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "Maximum number of seeds. Default: 200; with --for, no maximum; with --seed, 1.")
  private Optional<Long> seeds = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "The first seed; the following runs count up from it. Default: random.")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "Start new runs for this long, such as 10m or 8h.")
  private Optional<Duration> time = Optional.empty();

  @Option(names = "--json", description = "Print all figures as one line of JSON at the end.")
  private boolean json;

  @Spec private CommandSpec spec;

  private long printedMinutes;

  @Override
  public Integer call() throws InterruptedException {
    SimulationOptions options = options();
    Progress progress = new Progress(spec.commandLine().getErr());
    SimulationReport report = Simulation.run(options, soFar -> show(soFar, progress));
    progress.clear();
    PrintWriter out = spec.commandLine().getOut();
    out.print(report.text());
    if (json) {
      out.println(report.json());
    }
    out.flush();
    return (report.passed() ? ExitCode.DONE : ExitCode.REFUSED).code();
  }

  private void show(SimulationReport report, Progress progress) {
    progress.show(report.summary());
    if (report.took().toMinutes() > printedMinutes) {
      printedMinutes = report.took().toMinutes();
      progress.print(report.summary());
    }
  }

  private SimulationOptions options() {
    if (seeds.filter(count -> count < 1).isPresent()) {
      throw CommandException.usage("--seeds is %d. It must be at least 1.".formatted(seeds.get()));
    }
    if (time.filter(limit -> !limit.isPositive()).isPresent()) {
      throw CommandException.usage("--for must be greater than 0.");
    }
    long first = seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(1, SEED_BOUND));
    SimulationOptions options = SimulationOptions.of(first, seeds.orElseGet(this::defaultSeeds));
    return time.map(options::within).orElse(options);
  }

  private long defaultSeeds() {
    if (time.isPresent()) {
      return Long.MAX_VALUE;
    }
    return seed.isPresent() ? 1 : DEFAULT_SEEDS;
  }
}
