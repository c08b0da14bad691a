package dev.holdfast.spec;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;

/// One run of TLC for one check, in a temporary directory that is deleted afterwards.
public final class CheckRun {

  private CheckRun() {}

  /// A way to run TLC in the directory that has the modules and the configuration.
  private interface Launch {
    TlcReport in(Path directory) throws IOException, InterruptedException;
  }

  /// The output of a run, and the result read from it.
  public record Outcome(TlcResult found, TlcReport report, Duration elapsed) {}

  /// Runs `check`.
  ///
  /// @param workers TLC's threads; with one, counts and counterexamples are the same every time
  /// @param pool runs TLC, unless the check needs a JVM of its own
  /// @param states receives the number of distinct states now and then
  public static Outcome of(Check check, int workers, TlcPool pool, LongConsumer states)
      throws InterruptedException {
    Optional<Model> model = Model.builtIn(check.configuration());
    if (model.isEmpty()) {
      String missing =
          Resources.module(check.module()).isEmpty()
              ? check.module() + ".tla"
              : check.configuration() + ".cfg";
      return withoutTlc("There is no file " + missing + ".", System.nanoTime());
    }
    return of(check, model.get(), workers, pool, states);
  }

  /// Checks a user's model with all CPUs.
  public static Outcome of(Model model, LongConsumer states) throws InterruptedException {
    try (TlcPool pool = TlcPool.of(List.of(model.check()))) {
      return of(model.check(), model, Runtime.getRuntime().availableProcessors(), pool, states);
    }
  }

  static Outcome of(Check check, Model model, int workers, TlcPool pool, LongConsumer states)
      throws InterruptedException {
    return of(
        check,
        model,
        directory -> search(check, model.configuration(), directory, workers, pool, states));
  }

  /// Takes random walks through `model` until one breaks a property, or the time is over. The walks
  /// depend only on the seed.
  static Outcome walks(Model model, Duration time, long seed, TlcPool pool)
      throws InterruptedException {
    List<String> arguments = TlcWalks.arguments(model.check(), time, seed);
    return of(model.check(), model, directory -> pool.run(directory, arguments, _ -> {}));
  }

  private static Outcome of(Check check, Model model, Launch launch) throws InterruptedException {
    long start = System.nanoTime();
    Optional<String> missing = model.missingModule();
    if (missing.isPresent()) {
      return withoutTlc(missing.get(), start);
    }
    ModuleFamily family = model.family().orElseThrow();
    Configuration configuration = Configuration.read(model.configuration());
    Optional<String> problem = problem(check, family, configuration);
    if (problem.isPresent()) {
      return withoutTlc(problem.get(), start);
    }
    try (ShutdownGuard _ = new ShutdownGuard();
        TlcDirectory directory =
            TlcDirectory.make(family.sources(), check.configuration(), model.configuration())) {
      TlcReport report = launch.in(directory.path());
      return new Outcome(Diagnosis.of(report, configuration), report, since(start));
    } catch (IOException e) {
      throw new CheckException("Cannot run TLC for %s: %s".formatted(check.configuration(), e), e);
    }
  }

  private static Outcome withoutTlc(String problem, long start) {
    return new Outcome(
        new TlcResult.Failed(problem), new TlcReport(-1, List.of(), List.of()), since(start));
  }

  private static Duration since(long start) {
    return Duration.ofNanos(System.nanoTime() - start);
  }

  /// Mistakes in a model that TLC ignores.
  private static Optional<String> problem(
      Check check, ModuleFamily family, Configuration configuration) {
    Set<String> declared = new HashSet<>(family.constants());
    declared.addAll(family.definitions());
    Optional<String> unknown =
        configuration.constants().stream().filter(name -> !declared.contains(name)).findFirst();
    if (unknown.isPresent()) {
      return Optional.of(
          "The configuration sets the constant %s, which %s does not declare."
              .formatted(unknown.get(), check.module()));
    }
    return expectedProperty(check)
        .filter(name -> !configuration.invariants().contains(name))
        .filter(name -> !configuration.properties().contains(name))
        .map("The configuration does not check %s, so TLC cannot find it broken."::formatted);
  }

  private static Optional<String> expectedProperty(Check check) {
    return switch (check.expected()) {
      case Expectation.Holds _ -> Optional.empty();
      case Expectation.Breaks(Breach breach) -> Optional.of(breach.property());
      case Expectation.Reaches(String property) -> Optional.of(property);
    };
  }

  private static TlcReport search(
      Check check, String model, Path directory, int workers, TlcPool pool, LongConsumer states)
      throws IOException, InterruptedException {
    List<String> arguments = arguments(check, model, directory, workers);
    boolean isFast = check.set() == Check.Set.FAST;
    // TLC reads the option for coverage only once in a JVM.
    if ((isFast || workers == 1) && !needsCoverage(check, model)) {
      return pool.run(directory, arguments, states);
    }
    List<String> options = workers == 1 ? TlcProcess.LONG_WITH_ONE_THREAD : TlcProcess.LONG;
    try (TlcProcess process = TlcProcess.start(isFast ? TlcProcess.SHORT : options)) {
      return process.run(directory, arguments, states);
    }
  }

  /// Coverage costs time, and only finds more than [ActionCounter] where a constraint excludes
  /// states.
  private static boolean needsCoverage(Check check, String model) {
    return check.expected() instanceof Expectation.Holds && model.contains("CONSTRAINT");
  }

  private static List<String> arguments(Check check, String model, Path directory, int workers) {
    List<String> arguments =
        new ArrayList<>(
            List.of("-tool", "-workers", Integer.toString(workers), "-checkpoint", "0"));
    if (needsCoverage(check, model)) {
      arguments.addAll(List.of("-coverage", "9999"));
    }
    arguments.addAll(List.of("-lncheck", "final"));
    // ConsensusInduction draws random states, and must give the same result every time.
    arguments.addAll(List.of("-seed", "1"));
    arguments.addAll(List.of("-metadir", directory.resolve("states").toString()));
    arguments.addAll(
        List.of("-config", directory.resolve(check.configuration() + ".cfg").toString()));
    arguments.add(directory.resolve(check.module() + ".tla").toString());
    return arguments;
  }
}
