package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.engine.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What the planners have reported, and when. The judges keep this record themselves.
final class Reports {
  /// The changes that a planner sends for its report.
  record Part(Reporter planner, Map<Probe, Checks.Result> results, List<Probe> removed) {}

  static final Duration MINUTE = Duration.ofMinutes(1);

  /// Only this much of the time between two reports counts against a silent planner.
  static final Duration MAX_GAP = Duration.ofSeconds(20);

  private static final class Report {
    final Map<Probe, Checks.Result> results = new LinkedHashMap<>();

    /// For each other planner, the time that its reports have spanned after this report.
    final Map<Reporter, Duration> missed = new HashMap<>();

    Instant at = Instant.EPOCH;

    /// The time that the reports have spanned since the last expiry.
    Duration span = Duration.ZERO;
  }

  private final Timeline timeline;
  private final Map<Reporter, Report> reports = new LinkedHashMap<>();

  Reports(Timeline timeline) {
    this.timeline = timeline;
  }

  /// The results in a planner's report; none if it has expired.
  Map<Probe, Checks.Result> of(Reporter planner) {
    Report report = reports.get(planner);
    return report != null && timeline.now().isBefore(report.at.plus(MINUTE))
        ? report.results
        : Map.of();
  }

  boolean has(Probe probe) {
    return reports.keySet().stream().anyMatch(planner -> of(planner).containsKey(probe));
  }

  /// The time that the reports of `witness` have spanned without a report of `silent`.
  Duration silence(Reporter silent, Reporter witness) {
    return reports.get(silent).missed.getOrDefault(witness, Duration.ZERO);
  }

  /// How long a planner has been reporting without an expiry.
  Duration span(Reporter planner) {
    return reports.get(planner).span;
  }

  void follow(Part part) {
    Instant now = timeline.now();
    Report report = reports.computeIfAbsent(part.planner, _ -> new Report());
    boolean isRenewal = !of(part.planner).isEmpty();
    if (!isRenewal) {
      report.results.clear();
    }
    report.results.putAll(part.results);
    part.removed.forEach(report.results::remove);
    if (report.results.isEmpty()) {
      // A renewal that arrives after the expiry is no report.
      return;
    }
    Duration gap = Duration.between(report.at, now);
    if (gap.compareTo(MINUTE) < 0) {
      reports
          .values()
          .forEach(other ->
              other.missed.merge(
                  part.planner,
                  Collections.min(List.of(gap, MAX_GAP, Duration.between(other.at, now))),
                  Duration::plus));
    }
    report.span =
        isRenewal ? report.span.plus(Collections.min(List.of(gap, MAX_GAP))) : Duration.ZERO;
    report.at = now;
    report.missed.clear();
  }

  void clear() {
    reports.values().forEach(report -> report.results.clear());
  }
}
