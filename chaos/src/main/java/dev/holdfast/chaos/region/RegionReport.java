package dev.holdfast.chaos.region;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;

/// The result of a load on a region.
///
/// @param micros by what was measured
/// @param memory by program, the most resident memory of a process, in octets
/// @param mistaken pools with working backends that health checks found down
/// @param problems wrong answers, and changes that did not become live
public record RegionReport(
    RegionOptions options,
    Map<Measured, Histogram> micros,
    Map<String, Long> memory,
    AnswerChecks.Result answers,
    int mistaken,
    List<String> problems) {

  private static final int MOST_PROBLEMS = 20;

  public RegionReport {
    micros = Map.copyOf(micros);
    memory = Map.copyOf(memory);
    problems = List.copyOf(problems);
  }

  public boolean passed() {
    return problems.isEmpty();
  }

  /// What happened.
  public Map<String, Long> counts() {
    Map<String, Long> counts = new LinkedHashMap<>();
    for (Measured measured : Measured.values()) {
      counts.put(measured.key().replace('_', ' '), micros.get(measured).getTotalCount());
    }
    counts.put("answers", answers.answers());
    counts.put("empty", answers.empty());
    counts.put("backward", answers.backward());
    return counts;
  }

  /// A Markdown table, and what was wrong.
  public String text() {
    StringBuilder text = new StringBuilder();
    text.append(
        "| %,d endpoints, %,d backends | count | median | 99th percentile |%n"
            .formatted(options.endpoints(), options.backends()));
    text.append("|---|--:|--:|--:|%n".formatted());
    for (Measured measured : Measured.values()) {
      Histogram times = micros.get(measured);
      text.append(
          "| %s | %,d | %s | %s |%n"
              .formatted(
                  measured.text(options),
                  times.getTotalCount(),
                  time(times.getValueAtPercentile(50)),
                  time(times.getValueAtPercentile(99))));
    }
    memory.keySet().stream()
        .sorted()
        .forEach(program ->
            text.append(
                "| memory of the largest %s | | %,d MiB | |%n"
                    .formatted(program, memory.get(program) >> 20)));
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
    problems.stream().limit(MOST_PROBLEMS).forEach(problem -> text.append(problem).append('\n'));
    if (problems.size() > MOST_PROBLEMS) {
      text.append("and %,d more%n".formatted(problems.size() - MOST_PROBLEMS));
    }
    return text.toString();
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
    JsonObject octets = new JsonObject();
    memory.forEach(octets::addProperty);
    json.add("memory_bytes", octets);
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
