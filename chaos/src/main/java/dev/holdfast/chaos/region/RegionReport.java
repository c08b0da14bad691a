package dev.holdfast.chaos.region;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.holdfast.chaos.measure.Table;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/// The result of a load on a region.
///
/// @param micros the times of each kind of change
/// @param memory for each program, the most resident memory of one of its processes, in bytes
/// @param mistaken the number of pools in which health checks found working backends down
/// @param problems wrong answers, and changes that did not become live
/// @param drain the comparison of a drain with a plan, if it was made
public record RegionReport(
    RegionOptions options,
    Map<Measured, Histogram> micros,
    Map<String, Long> memory,
    AnswerChecks.Result answers,
    int mistaken,
    List<String> problems,
    Optional<RegionDrain.Times> drain) {

  private static final int MAX_PROBLEMS = 20;

  public RegionReport {
    micros = Map.copyOf(micros);
    memory = Map.copyOf(memory);
    problems = List.copyOf(problems);
  }

  RegionReport with(RegionDrain.Times times) {
    return new RegionReport(
        options, micros, memory, answers, mistaken, problems, Optional.of(times));
  }

  public boolean passed() {
    return problems.isEmpty();
  }

  /// The numbers of changes and answers, by their names in a report.
  public Map<String, Long> counts() {
    Map<String, Long> counts = new LinkedHashMap<>();
    for (Measured measured : Measured.values()) {
      counts.put(measured.key().replace('_', ' '), micros.get(measured).getTotalCount());
    }
    counts.put("answers", answers.answers());
    counts.put("empty", answers.empty());
    counts.put("backward", answers.backward());
    counts.put("pools with false failures", (long) mistaken);
    return counts;
  }

  /// A Markdown table, and what was wrong.
  public String text() {
    StringBuilder text = new StringBuilder();
    String region = "%,d names, %,d backends".formatted(options.endpoints(), options.backends());
    text.append(Table.heading(region, "count", "median", "p99"));
    for (Measured measured : Measured.values()) {
      text.append(row(measured.text(options), micros.get(measured)));
    }
    drain.ifPresent(times -> {
      text.append(
          row(
              "afterwards, a drain of an address of %,d names, from the call to all nodes"
                  .formatted(times.names()),
              times.drains()));
      text.append(row("the end of that drain, from the call to all nodes", times.undrains()));
      text.append(
          row(
              "a backend of those names is down, from the decision to all nodes",
              times.failOvers()));
      text.append(
          row(
              "a plan of %,d names beside it, from submit to all nodes".formatted(times.names()),
              times.plans()));
    });
    new TreeMap<>(memory)
        .forEach((program, bytes) ->
            text.append(
                Table.row(
                    "memory of the largest " + program, "", "%,d MiB".formatted(bytes >> 20), "")));
    text.append(
        "%n%,d DNS answers: %,d empty, %,d older than an earlier one, %,d of no version.%n"
            .formatted(
                answers.answers(), answers.empty(), answers.backward(), answers.unexpected()));
    if (options.checks() > options.backends()) {
      text.append(
          "Each planner ran %,d health checks: %,d every 2 s, and the others every %d s.%n"
              .formatted(
                  options.checks(), options.backends(), options.steadyInterval().toSeconds()));
    }
    if (mistaken > 0) {
      text.append(
          "Health checks found working backends of %,d pools down: the machine is busy.%n"
              .formatted(mistaken));
    }
    problems.stream().limit(MAX_PROBLEMS).forEach(problem -> text.append(problem).append('\n'));
    if (problems.size() > MAX_PROBLEMS) {
      text.append("and %,d more%n".formatted(problems.size() - MAX_PROBLEMS));
    }
    return text.toString();
  }

  private static String row(String what, List<Duration> times) {
    return row(what, histogram(times));
  }

  private static String row(String what, Histogram micros) {
    if (micros.getTotalCount() == 0) {
      return Table.row(what, "0", "", "");
    }
    return Table.row(
        what,
        "%,d".formatted(micros.getTotalCount()),
        time(micros.getValueAtPercentile(50)),
        time(micros.getValueAtPercentile(99)));
  }

  private static Histogram histogram(List<Duration> times) {
    Histogram micros = new Histogram(3);
    times.forEach(time -> micros.recordValue(time.toNanos() / 1000));
    return micros;
  }

  private static String time(long micros) {
    return micros < 1_000_000
        ? String.format(Locale.ROOT, "%.0f ms", micros / 1e3)
        : String.format(Locale.ROOT, "%.1f s", micros / 1e6);
  }

  public JsonObject json() {
    JsonObject json = new JsonObject();
    json.addProperty("endpoints", options.endpoints());
    json.addProperty("backends", options.backends());
    json.addProperty("checks", options.checks());
    json.addProperty("changed", options.changed());
    json.addProperty("failures_per_minute", options.failures());
    json.addProperty("seconds", options.duration().toSeconds());
    json.addProperty("passed", passed());
    for (Measured measured : Measured.values()) {
      json.add(measured.key(), json(micros.get(measured)));
    }
    drain.ifPresent(times -> {
      json.addProperty("drained", times.names());
      json.add("drain", json(histogram(times.drains())));
      json.add("undrain", json(histogram(times.undrains())));
      json.add("mass_fail_over", json(histogram(times.failOvers())));
      json.add("plan_beside_drain", json(histogram(times.plans())));
    });
    JsonObject memoryJson = new JsonObject();
    memory.forEach(memoryJson::addProperty);
    json.add("memory_bytes", memoryJson);
    json.addProperty("answers", answers.answers());
    json.addProperty("empty", answers.empty());
    json.addProperty("backward", answers.backward());
    json.addProperty("unexpected", answers.unexpected());
    json.addProperty("mistaken_pools", mistaken);
    JsonArray wrong = new JsonArray();
    problems.forEach(wrong::add);
    json.add("problems", wrong);
    return json;
  }

  private static JsonObject json(Histogram times) {
    JsonObject json = new JsonObject();
    json.addProperty("count", times.getTotalCount());
    json.addProperty("p50_ms", times.getValueAtPercentile(50) / 1e3);
    json.addProperty("p99_ms", times.getValueAtPercentile(99) / 1e3);
    json.addProperty("max_ms", times.getMaxValue() / 1e3);
    return json;
  }
}
