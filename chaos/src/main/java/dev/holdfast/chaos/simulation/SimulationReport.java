package dev.holdfast.chaos.simulation;

import com.google.gson.JsonObject;
import dev.holdfast.chaos.simulation.engine.Counted;
import dev.holdfast.chaos.simulation.engine.Tally;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The result of many runs.
///
/// @param seeds how many were run
/// @param events of all runs together
/// @param simulated the simulated time of all runs
/// @param took the real time
/// @param failure the first that broke a promise
public record SimulationReport(
    long firstSeed,
    long seeds,
    long events,
    Duration simulated,
    Duration took,
    Tally tally,
    Optional<Failure> failure) {

  public boolean passed() {
    return failure.isEmpty();
  }

  /// In one line.
  public String summary() {
    return "%,d %s, %,d events, %s of simulated time, in %s (%,d events per second)"
        .formatted(
            seeds,
            seeds == 1 ? "seed" : "seeds",
            events,
            hours(simulated),
            hours(took),
            eventsPerSecond());
  }

  private long eventsPerSecond() {
    return Math.round(events * 1e9 / Math.max(1, took.toNanos()));
  }

  private static String hours(Duration time) {
    return time.compareTo(Duration.ofMinutes(1)) < 0
        ? "%.1f s".formatted(time.toMillis() / 1e3)
        : "%d h %02d min %02d s"
            .formatted(time.toHours(), time.toMinutesPart(), time.toSecondsPart());
  }

  /// The number of runs, the faults in them, and the failure, if any.
  public String text() {
    StringBuilder text = new StringBuilder();
    text.append("Seeds from %d on: %s.%n".formatted(firstSeed, summary()));
    text.append(text(tally.all()));
    text.append(
        failure
            .map(it -> "%n".formatted() + it.text())
            .orElseGet(() -> "No promise was broken.%n".formatted()));
    return text.toString();
  }

  /// The counts of a series of runs. Each exemption has its name and its reason.
  static <C extends Enum<C> & Counted> String text(Map<C, Long> counts) {
    StringBuilder situations = new StringBuilder("These runs contained:%n".formatted());
    StringBuilder exemptions = new StringBuilder();
    counts.forEach((what, count) -> {
      if (what.isExemption()) {
        exemptions.append(
            "  %,14d  %s (%s)%n%20s%s%n"
                .formatted(count, what.words(), key(what), "", what.reason()));
      } else {
        situations.append("  %,14d  %s%n".formatted(count, what.words()));
      }
    });
    return exemptions.isEmpty()
        ? situations.toString()
        : "%sThe checks accepted these exemptions:%n%s".formatted(situations, exemptions);
  }

  public String json() {
    JsonObject json = new JsonObject();
    json.addProperty("passed", passed());
    json.addProperty("firstSeed", firstSeed);
    json.addProperty("seeds", seeds);
    json.addProperty("events", events);
    json.addProperty("simulatedSeconds", simulated.toSeconds());
    json.addProperty("tookMilliseconds", took.toMillis());
    JsonObject counts = new JsonObject();
    tally.all().forEach((what, count) -> counts.addProperty(key(what), count));
    json.add("counts", counts);
    failure.ifPresent(it -> {
      json.addProperty("failedSeed", it.seed());
      json.addProperty("promise", it.minimal().breach().orElseThrow().promise());
      json.addProperty("what", it.minimal().breach().orElseThrow().what());
    });
    return json.toString();
  }

  /// The name of a count in JSON.
  public static String key(Enum<?> what) {
    StringBuilder key = new StringBuilder();
    for (String word : what.name().toLowerCase(Locale.ROOT).split("_")) {
      key.append(key.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
    }
    return key.toString();
  }
}
