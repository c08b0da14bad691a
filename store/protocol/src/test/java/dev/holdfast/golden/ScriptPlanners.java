package dev.holdfast.golden;

import dev.holdfast.backend.Reporter;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.drift.Planners;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Reads and shows the reports of planners in golden scripts.
final class ScriptPlanners {
  private ScriptPlanners() {}

  /// The key of `one`, or that of `one/team`, which the caller `team` runs.
  static String key(String planner) {
    String[] names = planner.split("/");
    return new Reporter(names[0], names.length > 1 ? names[1] : "").key();
  }

  /// `planner-1 part zone eu.example. broken us.example. by-hand a.example. resolved b.example.`,
  /// with `knows-sources` for a planner of release 0.4.0 or later, and `on main` or `on main
  /// strict` for its clone
  static Command report(List<String> words) {
    List<Command.ReportedZone> zones = new ArrayList<>();
    after("zone", words).forEach(zone -> zones.add(new Command.ReportedZone(zone, "")));
    after("broken", words).forEach(zone -> zones.add(new Command.ReportedZone(zone, "bad file")));
    Drift byHand = new Drift(Drift.Cause.CHANGED_BY_HAND, "");
    return new Command.ReportPlanner(
        key(words.getFirst()),
        new PlannerStatus.Summary(
            "",
            0,
            0,
            words.contains("knows-sources"),
            ScriptSources.after("on", words)
                .map(it ->
                    new PlannerStatus.Clone(
                        it, words.contains("strict"), Optional.empty(), Optional.empty()))),
        words.contains("part"),
        zones,
        List.of(),
        after("by-hand", words).stream()
            .map(owner -> new Command.ReportedDrift(owner, byHand))
            .toList(),
        after("resolved", words));
  }

  private static List<DomainName> after(String keyword, List<String> words) {
    return IntStream.range(1, words.size())
        .filter(i -> words.get(i - 1).equals(keyword))
        .mapToObj(i -> DomainName.of(words.get(i)))
        .toList();
  }

  static List<String> show(Planners planners, Instant now) {
    List<String> lines = new ArrayList<>();
    planners
        .byKey()
        .forEach((key, status) -> {
          lines.add(key + (status.isSilent(now) ? " is silent" : " reports"));
          status
              .zones()
              .forEach((zone, files) ->
                  lines.add(
                      "  zone %s %s since %s%s"
                          .formatted(
                              zone,
                              files.problem().isEmpty() ? "in force" : files.problem(),
                              files.since(),
                              files.orphans().isPresent() ? ", with orphans" : "")));
          status
              .names()
              .forEach((owner, name) ->
                  lines.add(
                      "  %s %s since %s".formatted(owner, name.drift().cause(), name.since())));
        });
    return lines.isEmpty() ? List.of("none") : lines;
  }
}
