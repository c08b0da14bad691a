package dev.holdfast.verification.chaos;

import dev.holdfast.chaos.simulation.ScenarioReport;
import dev.holdfast.chaos.simulation.Simulation;
import dev.holdfast.chaos.simulation.SimulationOptions;
import dev.holdfast.chaos.simulation.SimulationReport;
import dev.holdfast.chaos.simulation.plans.PlanSimulation;
import dev.holdfast.chaos.simulation.programs.ProgramSimulation;
import dev.holdfast.chaos.simulation.protections.Protections;
import dev.holdfast.chaos.simulation.sources.SourceSimulation;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Simulates the whole system, seed by seed.
@Command(
    name = "simulate",
    description = {
      "Simulates the whole system with random faults, and checks its guarantees.",
      "Nodes, planners, enactors and operators run with a simulated network, clock and"
          + " disk. Each run is generated from a number, its seed. The same seed gives the same"
          + " run on every machine.",
      "If a run breaks a guarantee, the command prints the shortest failing run that it"
          + " can find, and the exit code is 1."
    },
    footer = {
      "  holdfast chaos simulate --seeds 1000",
      "  holdfast chaos simulate --for 8h",
      "  holdfast chaos simulate --seed 42",
      "  holdfast chaos simulate --seeds 1000 --json | tail -n 1"
    })
public final class Simulate implements Callable<Integer> {

  private static final long DEFAULT_SEEDS = 200;

  /// Random seeds are below this number, so that they are short enough to type.
  private static final long SEED_BOUND = 1_000_000_000;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "The maximum number of runs. The default is 200. With --for there is no default"
              + " maximum, and with --seed alone there is one run.")
  private Optional<Long> seeds = Optional.empty();

  @Option(
      names = "--seed",
      converter = Seeds.class,
      paramLabel = "S",
      description =
          "The seed of the first run. Each further run uses the next number. Default: a"
              + " random number.")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "Keep starting new runs for this long, such as 10m or 8h.")
  private Optional<Duration> time = Optional.empty();

  @Option(names = "--json", description = "At the end, also print all figures as one line of JSON.")
  private boolean json;

  @Option(
      names = "--protections",
      description =
          "Simulate guards, rollouts, drains, rollbacks and failover together, with one copy of the state instead of a cluster. A failing run is printed in full.")
  private boolean protections;

  @Option(
      names = "--sources",
      description =
          "Simulate planners whose copies of the plan files lag, pause or are old, with one copy of the state instead of a cluster. A failing run is printed in full.")
  private boolean sources;

  @Option(
      names = "--programs",
      description =
          "Simulate an ACME client, a DHCP server, Terraform, ExternalDNS and a faulty script under the recommended guards, with one copy of the state instead of a cluster. A failing run is printed in full.")
  private boolean programs;

  @Option(
      names = "--plans",
      description =
          "Simulate atomic plans and new names below wildcards, with enactors of this release and of 0.4.0, and with one copy of the state instead of a cluster. A failing run is printed in full.")
  private boolean plans;

  @Spec private CommandSpec spec;

  private long printedMinutes;

  @Override
  public Integer call() throws InterruptedException {
    SimulationOptions options = options();
    Progress progress = new Progress(spec.commandLine().getErr());
    if (protections || sources || programs || plans) {
      ScenarioReport<?> report =
          runScenario(options, soFar -> show(soFar.summary(), soFar.took(), progress));
      progress.clear();
      return print(report.text(), report.json(), report.breach().isEmpty());
    }
    SimulationReport report =
        Simulation.run(options, soFar -> show(soFar.summary(), soFar.took(), progress));
    progress.clear();
    return print(report.text(), report.json(), report.passed());
  }

  private ScenarioReport<?> runScenario(
      SimulationOptions options, Consumer<ScenarioReport<?>> progress) {
    if (plans) {
      return PlanSimulation.run(options, progress::accept);
    }
    if (programs) {
      return ProgramSimulation.run(options, progress::accept);
    }
    return sources
        ? SourceSimulation.run(options, progress::accept)
        : Protections.run(options, progress::accept);
  }

  private int print(String text, String figures, boolean hasPassed) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(text);
    if (json) {
      out.println(figures);
    }
    out.flush();
    return (hasPassed ? ExitCode.DONE : ExitCode.REFUSED).code();
  }

  private void show(String summary, Duration took, Progress progress) {
    progress.show(summary);
    if (took.toMinutes() > printedMinutes) {
      printedMinutes = took.toMinutes();
      progress.print(summary);
    }
  }

  private SimulationOptions options() {
    if (Stream.of(protections, sources, programs, plans).filter(it -> it).count() > 1) {
      throw CommandException.usage(
          "--protections, --sources, --programs and --plans are separate simulations. Give only one of them.");
    }
    if (seeds.filter(count -> count < 1).isPresent()) {
      throw CommandException.usage("--seeds is %d. It must be at least 1.".formatted(seeds.get()));
    }
    if (time.filter(limit -> !limit.isPositive()).isPresent()) {
      throw CommandException.usage("--for must be greater than 0. Give a time such as 10m.");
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
