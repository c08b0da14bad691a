package dev.holdfast.chaos.simulation;

import com.google.gson.JsonObject;
import dev.holdfast.chaos.simulation.engine.Counted;
import dev.holdfast.chaos.simulation.judge.BreachException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The result of simulating a [Scenario], seed by seed, up to the first failure.
///
/// @param seeds how many were run
/// @param took the real time
public record ScenarioReport<S extends Enum<S> & Counted>(
    Scenario<S> scenario,
    long firstSeed,
    long seeds,
    Duration took,
    Map<S, Long> counts,
    Optional<Breach> breach) {

  /// A property that did not hold.
  public record Breach(long seed, String property, String what) {}

  /// Repeats the run, and returns its log with the breach at the end.
  private String eventLog(Breach found) {
    long seed = found.seed;
    Scenario.Play<S> run = scenario.begin(seed, true);
    var _ = attempt(run, seed);
    StringBuilder text =
        new StringBuilder("Seed %d breaks a property: %s.%n".formatted(seed, found.property));
    text.append("What happens, in seconds of simulated time:%n".formatted());
    run.context()
        .eventLog()
        .lines()
        .forEach(line ->
            text.append(
                "%5d %s: %s%n".formatted(line.atMicros() / 1_000_000, line.who(), line.what())));
    return text
        + "%n%s%n%nAgain: holdfast chaos simulate %s --seed %d%n"
            .formatted(found.what, scenario.option(), seed);
  }

  /// Runs one seed at a time.
  ///
  /// @param progress receives the result so far after every run
  public static <S extends Enum<S> & Counted> ScenarioReport<S> run(
      Scenario<S> scenario, SimulationOptions options, Consumer<ScenarioReport<S>> progress) {
    long begunNanos = System.nanoTime();
    Map<S, Long> counts = new EnumMap<>(scenario.situations());
    Stream.of(scenario.situations().getEnumConstants())
        .forEach(situation -> counts.put(situation, 0L));
    for (long seeds = 1; ; seeds++) {
      long seed = options.firstSeed() + seeds - 1;
      Scenario.Play<S> run = scenario.begin(seed, false);
      Optional<Breach> breach = attempt(run, seed);
      run.context()
          .counts()
          .forEach((situation, count) -> counts.merge(situation, count, Long::sum));
      Duration took = Duration.ofNanos(System.nanoTime() - begunNanos);
      ScenarioReport<S> result =
          new ScenarioReport<>(
              scenario, options.firstSeed(), seeds, took, new EnumMap<>(counts), breach);
      progress.accept(result);
      if (breach.isPresent()
          || seeds == options.seeds()
          || options.time().filter(limit -> took.compareTo(limit) >= 0).isPresent()) {
        return result;
      }
    }
  }

  private static Optional<Breach> attempt(Scenario.Play<?> run, long seed) {
    try {
      run.play();
      run.context().requireNoStaleFollower();
      return Optional.empty();
    } catch (BreachException broken) {
      return Optional.of(new Breach(seed, broken.promise(), broken.getMessage()));
    } catch (RuntimeException | AssertionError stopped) {
      return Optional.of(
          new Breach(
              seed,
              "no program stops",
              stopped + " at " + Stream.of(stopped.getStackTrace()).limit(8).toList()));
    }
  }

  /// In one line.
  public String summary() {
    return "%,d %s in %.1f s"
        .formatted(seeds, seeds == 1 ? "seed" : "seeds", took.toMillis() / 1e3);
  }

  public String text() {
    return "Seeds from %d on: %s.%n".formatted(firstSeed, summary())
        + SimulationReport.text(counts)
        + breach.map(this::eventLog).orElse("No property was broken.%n".formatted());
  }

  public String json() {
    JsonObject json = new JsonObject();
    json.addProperty("passed", breach.isEmpty());
    json.addProperty("firstSeed", firstSeed);
    json.addProperty("seeds", seeds);
    json.addProperty("tookMilliseconds", took.toMillis());
    JsonObject situations = new JsonObject();
    counts.forEach(
        (situation, count) -> situations.addProperty(SimulationReport.key(situation), count));
    json.add("counts", situations);
    breach.ifPresent(it -> {
      json.addProperty("failedSeed", it.seed);
      json.addProperty("promise", it.property);
      json.addProperty("what", it.what);
    });
    return json.toString();
  }
}
