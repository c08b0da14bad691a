package dev.holdfast.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The alerts that would fire if a node stayed for 26 hours as it was at its last scrape.
///
/// Prometheus's `promtool` evaluates the rules over series that this class extrapolates. A gauge
/// keeps its value, an age that is above 0 grows, and a counter rises once by what it has counted
/// between two scrapes. Latencies are left out, because they depend on the machine.
final class FiringAlerts {

  /// Longer than the longest `for` of a rule, which is a day.
  private static final int MINUTES = 26 * 60;

  private static final Pattern LATENCY = Pattern.compile("holdfast_log_sync_seconds|.*_bucket");
  private static final Pattern AGE =
      Pattern.compile(
          "holdfast_(drift_age|plan_.*waiting|secondary_delay_max|rollout_.*_overdue|planner_clone_lag)_seconds");

  /// The gauges that are above 0 only while a change is on its way.
  private static final Pattern IN_PROGRESS =
      Pattern.compile(
          "holdfast_(drift_lag_seconds|refresh_due_names|secondary_zones_behind|plan_unfrozen_waiting_seconds)(\\{.*)?"
              + "|holdfast_drift_names\\{.*\"(waiting-for-enactor|health-unknown|not-examined)\".*");

  private static final Pattern ALERT = Pattern.compile("\\{([^{}]*alertname=[^{}]*)\\}");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  private FiringAlerts() {}

  /// The series that show that it is too early to extrapolate this scrape.
  static List<String> inProgress(String scrape) {
    Map<String, Double> samples = samples(scrape);
    return samples.keySet().stream()
        .filter(series -> samples.get(series) > 0)
        .filter(series ->
            IN_PROGRESS.matcher(series).matches()
                || (series.startsWith("holdfast_drift_names")
                    && samples.getOrDefault(series.replace("_names", "_age_seconds"), 1.0) == 0))
        .toList();
  }

  /// The severity of each alert, by its name and labels.
  static Map<String, String> of(String rules, String firstScrape, String lastScrape, Path directory)
      throws Exception {
    Map<String, Double> first = samples(firstScrape);
    StringBuilder input = new StringBuilder();
    samples(lastScrape + "\nup 1")
        .forEach((series, value) -> {
          String name = series.split("\\{")[0];
          if (rules.contains(name) && !LATENCY.matcher(name).matches() && !value.isNaN()) {
            String labels = series.substring(name.length()).replaceAll("^\\{|,?\\}$", "");
            input.append(
                "      - {series: '%s{job=\"holdfast\",instance=\"n1\",%s}', values: '%s'}\n"
                    .formatted(name, labels, values(name, first.getOrDefault(series, 0.0), value)));
          }
        });
    Files.writeString(directory.resolve("alerts.yml"), rules);
    Files.writeString(
        directory.resolve("alerts-test.yml"),
        """
        rule_files: [alerts.yml]
        evaluation_interval: 1m
        tests:
          - interval: 1m
            promql_expr_test:
              - {expr: 'max_over_time(ALERTS{alertstate="firing"}[2d])', eval_time: %dm, exp_samples: []}
            input_series:
        %s\
        """
            .formatted(MINUTES, input));

    // promtool has no command that lists alerts. Its test expects none, and prints what it got.
    String report =
        Program.of("promtool", "test", "rules", "alerts-test.yml").in(directory).run().output();
    Map<String, String> alerts = new TreeMap<>();
    for (var alert : ALERT.matcher(report).results().toList()) {
      Map<String, String> labels =
          LABEL
              .matcher(alert.group(1))
              .results()
              .collect(
                  Collectors.toMap(
                      it -> it.group(1), it -> it.group(2), (a, _) -> a, TreeMap::new));
      List.of("alertstate", "job", "instance").forEach(labels::remove);
      String name = labels.remove("alertname");
      String severity = labels.remove("severity");
      alerts.put(name + labels, severity);
    }
    assertThat(alerts).as("the alerts in the report of promtool: %s", report).isNotEmpty();
    return alerts;
  }

  /// A series in the notation of promtool, whose clock begins at 0.
  private static String values(String name, double first, double last) {
    if (name.endsWith("_total")) {
      return "%s %s+0x%d".formatted(first, last, MINUTES);
    }
    boolean isTime = name.equals("holdfast_expiry_timestamp_seconds");
    return "%s+%dx%d"
        .formatted(
            isTime ? last - Instant.now().getEpochSecond() : last,
            AGE.matcher(name).matches() && last > 0 ? 60 : 0,
            MINUTES);
  }

  private static Map<String, Double> samples(String scrape) {
    return scrape
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .collect(
            Collectors.toMap(
                line -> line.substring(0, line.lastIndexOf(' ')),
                line ->
                    Double.valueOf(
                        line.substring(line.lastIndexOf(' ') + 1).replace("Inf", "Infinity"))));
  }
}
