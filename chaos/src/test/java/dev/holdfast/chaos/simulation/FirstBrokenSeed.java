package dev.holdfast.chaos.simulation;

import dev.holdfast.chaos.simulation.judge.BreachException;
import dev.holdfast.chaos.simulation.plans.PlanSimulation;
import dev.holdfast.chaos.simulation.programs.ProgramSimulation;
import dev.holdfast.chaos.simulation.protections.Protections;
import dev.holdfast.chaos.simulation.protections.RareFailOversTest;
import dev.holdfast.chaos.simulation.protections.RareOrdersTest;
import dev.holdfast.chaos.simulation.protections.RareUndosTest;
import dev.holdfast.chaos.simulation.sources.RareBranchesTest;
import dev.holdfast.chaos.simulation.sources.RareDeliveriesTest;
import dev.holdfast.chaos.simulation.sources.RepeatedNamesTest;
import dev.holdfast.chaos.simulation.sources.SourceSimulation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Finds the first seed that breaks a promise. It is loaded together with a changed product, in a
/// class loader of its own, so its results are plain text.
public final class FirstBrokenSeed {

  private FirstBrokenSeed() {}

  /// Runs one seed at a time, so that the result is the same on every machine.
  ///
  /// @return the promise, then on separate lines the seed and the failure; empty if no seed breaks
  ///   one
  public static String hunt(long first, long seeds) throws InterruptedException {
    AtomicReference<String> found = new AtomicReference<>("");
    ParallelRuns.run(
        LongStream.range(first, first + seeds),
        1,
        simulationResult -> {
          simulationResult
              .breach()
              .ifPresent(breach ->
                  found.set(
                      "%s%nseed %d%n%s"
                          .formatted(
                              breach.promise(),
                              simulationResult.schedule().seed(),
                              breach.what())));
          return simulationResult.breach().isEmpty();
        });
    return found.get();
  }

  /// As [#hunt], in the simulation of the protections.
  public static String huntInProtections(long first, long seeds) {
    return breachOf(Protections.run(SimulationOptions.of(first, seeds), _ -> {}));
  }

  /// As [#hunt], in the simulation of sources.
  public static String huntInSources(long first, long seeds) {
    return breachOf(SourceSimulation.run(SimulationOptions.of(first, seeds), _ -> {}));
  }

  /// As [#hunt], in the simulation of programs.
  public static String huntInPrograms(long first, long seeds) {
    return breachOf(ProgramSimulation.run(SimulationOptions.of(first, seeds), _ -> {}));
  }

  /// As [#hunt], in the simulation of plans.
  public static String huntInPlans(long first, long seeds) {
    return breachOf(PlanSimulation.run(SimulationOptions.of(first, seeds), _ -> {}));
  }

  private static String breachOf(ScenarioReport<?> report) {
    return report
        .breach()
        .map(it -> "%s%nseed %d%n%s".formatted(it.property(), it.seed(), it.what()))
        .orElse("");
  }

  /// Plays one script of [RareOrdersTest], [RareFailOversTest], [RareUndosTest],
  /// [RareDeliveriesTest], [RareBranchesTest] or [RepeatedNamesTest].
  ///
  /// @return the broken property, and on the next line the failure; empty if the script passes
  public static String play(String script) throws ReflectiveOperationException {
    Method method =
        Stream.of(
                RareOrdersTest.class,
                RareFailOversTest.class,
                RareUndosTest.class,
                RareDeliveriesTest.class,
                RareBranchesTest.class,
                RepeatedNamesTest.class)
            .flatMap(it -> Stream.of(it.getMethods()))
            .filter(it -> it.getName().equals(script))
            .findFirst()
            .orElseThrow();
    try {
      method.invoke(method.getDeclaringClass().getConstructor().newInstance());
      return "";
    } catch (InvocationTargetException failed) {
      Throwable cause = failed.getCause();
      return "%s%n%s"
          .formatted(
              cause instanceof BreachException breach
                  ? breach.promise()
                  : cause.getClass().getSimpleName(),
              cause);
    }
  }

  /// The report of this seed's failure.
  public static String describe(long seed) throws InterruptedException {
    return Simulation.run(SimulationOptions.of(seed, 1), _ -> {}).text();
  }
}
