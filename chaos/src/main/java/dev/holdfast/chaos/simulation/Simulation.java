package dev.holdfast.chaos.simulation;

import dev.holdfast.chaos.simulation.engine.Tally;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/// Runs many seeds, up to the first that breaks a promise.
public final class Simulation {

  private final SimulationOptions options;
  private final Consumer<SimulationReport> progress;
  private final long begun = System.nanoTime();
  private final Tally tally = new Tally();
  private long seeds;
  private long events;
  private Duration simulated = Duration.ZERO;
  private Optional<SimulationResult> failed = Optional.empty();

  private Simulation(SimulationOptions options, Consumer<SimulationReport> progress) {
    this.options = options;
    this.progress = progress;
  }

  /// @param progress receives the progress after every run
  public static SimulationReport run(SimulationOptions options, Consumer<SimulationReport> progress)
      throws InterruptedException {
    Simulation simulation = new Simulation(options, progress);
    ParallelRuns.run(
        LongStream.iterate(options.firstSeed(), seed -> seed + 1).limit(options.seeds()),
        options.workers(),
        simulation::take);
    return simulation.failed.isEmpty()
        ? simulation.report(Optional.empty())
        : simulation.report(Optional.of(onVirtualThread(simulation.failed.get())));
  }

  private boolean take(SimulationResult simulationResult) {
    seeds++;
    events += simulationResult.events();
    simulated = simulated.plus(simulationResult.simulated());
    tally.add(simulationResult.tally());
    if (simulationResult.breach().isPresent() && failed.isEmpty()) {
      failed = Optional.of(simulationResult);
    }
    progress.accept(report(Optional.empty()));
    return failed.isEmpty() && options.time().filter(limit -> !isWithin(limit)).isEmpty();
  }

  private boolean isWithin(Duration limit) {
    return took().compareTo(limit) < 0;
  }

  private Duration took() {
    return Duration.ofNanos(System.nanoTime() - begun);
  }

  private SimulationReport report(Optional<Failure> failure) {
    Tally counted = new Tally();
    counted.add(tally);
    return new SimulationReport(
        options.firstSeed(), seeds, events, simulated, took(), counted, failure);
  }

  private static Failure onVirtualThread(SimulationResult found) throws InterruptedException {
    Failure[] failure = new Failure[1];
    Thread.ofVirtual().start(() -> failure[0] = Failure.of(found)).join();
    return failure[0];
  }
}
