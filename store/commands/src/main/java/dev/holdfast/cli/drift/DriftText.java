package dev.holdfast.cli.drift;

import dev.holdfast.backend.Reporter;
import dev.holdfast.cli.condition.ConditionText;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.console.Times;
import dev.holdfast.cli.source.SourceText;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.DriftSteps;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.server.translation.plan.DriftMessages;
import dev.holdfast.source.Checkout;
import dev.holdfast.v1.DriftCount;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.DriftSummary;
import dev.holdfast.v1.ListDriftResponse;
import dev.holdfast.v1.PlannerClone;
import dev.holdfast.v1.PlannerState;
import dev.holdfast.v1.SourceSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints drift and planners.
public final class DriftText {
  /// How many zones are named in a planner's row, and in the note on a silent planner.
  private static final int ZONES_IN_ROW = 3;

  private static final int ZONES_IN_NOTE = 50;

  private DriftText() {}

  /// One line for each thing that needs attention; none if all is in order.
  public static List<String> inShort(DriftSummary summary) {
    List<String> lines = new ArrayList<>();
    summary.getCausesList().forEach(drift -> lines.add(cause(drift)));
    if (summary.getUnlistedCount() > 0) {
      lines.add("left out of the planners' reports, which are full: " + summary.getUnlistedCount());
    }
    if (summary.getSilentPlannerCount() > 0) {
      lines.add(
          "planners that are stuck or gone: %d of %d"
              .formatted(summary.getSilentPlannerCount(), summary.getPlannerCount()));
    }
    if (summary.getTroubledPlannerCount() > 0) {
      lines.add(
          "planners in trouble: %d of %d"
              .formatted(summary.getTroubledPlannerCount(), summary.getPlannerCount()));
    }
    return lines;
  }

  private static String cause(DriftCount drift) {
    return "%s: %d, %ssince %s"
        .formatted(
            ReasonText.why(drift.getCause()),
            drift.getCount(),
            drift.getCount() == 1 ? "" : "the oldest ",
            Times.print(drift.getSince()));
  }

  static long count(DriftSummary summary) {
    return summary.getCausesList().stream().mapToLong(DriftCount::getCount).sum();
  }

  static Reporter reporter(PlannerState planner) {
    return new Reporter(planner.getPlanner(), planner.getCaller());
  }

  /// @param zone empty for all zones
  /// @param name empty for all names
  static String of(ListDriftResponse drift, String zone, String name) {
    String names =
        drift.getEntriesCount() == 0
            ? nothing(drift.getSummary(), name)
            : names(drift.getEntriesList()) + "\n\n" + nextSteps(drift.getEntriesList());
    String planners =
        drift.getPlannersCount() == 0
            ? "No planner reports%s, so the store lists only the drift that it finds itself."
                .formatted(zone.isEmpty() ? "" : " on zone " + zone)
            : planners(drift.getPlannersList());
    return names
        + unlisted(drift.getSummary())
        + (name.isEmpty() ? ConditionText.inShort(drift.getSummary()) : "")
        + "\n\n"
        + planners
        + sources(drift.getSourcesList());
  }

  private static String unlisted(DriftSummary summary) {
    return summary.getUnlistedCount() == 0
        ? ""
        : "\n\nThe store only counts %s, because the lists are full."
            .formatted(Texts.counted(summary.getUnlistedCount(), "further name"));
  }

  private static String sources(List<SourceSummary> sources) {
    Table table = Table.of("SOURCE", "FULLY APPLIED IN", "VERSION");
    sources.forEach(it ->
        table.row(
            it.getFiles().getSource()
                + (it.getBranch().isEmpty() ? "" : " (%s)".formatted(it.getBranch())),
            it.getLiveZoneCount() + " of " + Texts.counted(it.getZoneCount(), "zone"),
            SourceText.of(it.getFiles())));
    return table.isEmpty() ? "" : "\n\n" + table;
  }

  private static String nothing(DriftSummary summary, String name) {
    if (!name.isEmpty()) {
      return "No drift is known at " + name;
    }
    return summary.getPlannerCount() > 0
            && inShort(summary).isEmpty()
            && !ConditionText.needsAttention(summary)
        ? "All names are in their desired state."
        : "No drift is known.";
  }

  private static String names(List<DriftEntry> entries) {
    Table table = Table.of("NAME", "SINCE", "WHY", "PLAN", "PLANNER", "DETAIL");
    for (DriftEntry entry : entries) {
      table.row(
          (entry.getWholeZone() ? "zone " : "") + entry.getName(),
          Times.print(entry.getSince()),
          ReasonText.why(entry.getCause()),
          entry.getGeneration() == 0 ? "-" : entry.getGeneration(),
          orDash(entry.getPlanner()) + (entry.getPlannerSilent() ? " (silent)" : ""),
          orDash(entry.getDetail()));
    }
    return table.toString();
  }

  private static String nextSteps(List<DriftEntry> entries) {
    return DriftSteps.of(entries).stream()
        .map(step ->
            "  %s: %s".formatted(ReasonText.why(step.entries().getFirst().getCause()), step.text()))
        .collect(Collectors.joining("\n", "Next steps:\n", ""));
  }

  private static String planners(List<PlannerState> planners) {
    Table table = Table.of("PLANNER", "STATE", "LAST REPORT", "ZONES");
    for (PlannerState planner : planners) {
      String state = planner.getTrouble().isEmpty() ? "reporting" : "IN TROUBLE";
      table.row(
          reporter(planner).key(),
          planner.getSilent() ? "SILENT" : state,
          Times.print(planner.getReportedAt()),
          zones(planner, ZONES_IN_ROW));
    }
    Stream<String> cut =
        planners.stream()
                .anyMatch(
                    planner -> planner.getZoneCount() > ZONES_IN_ROW && planner.getZonesCount() > 1)
            ? Stream.of(
                "Add --output json to see more zones of a planner, or name a zone to see its planners.")
            : Stream.empty();
    String notes =
        Stream.concat(planners.stream().flatMap(DriftText::notes), cut)
            .collect(Collectors.joining("\n"));
    return notes.isEmpty() ? table.toString() : table + "\n\n" + notes;
  }

  private static String zones(PlannerState planner, int most) {
    List<String> named = planner.getZonesList().stream().limit(most).toList();
    long others = planner.getZoneCount() - named.size();
    return named.isEmpty()
        ? "none"
        : String.join(", ", named) + (others == 0 ? "" : " and %d more".formatted(others));
  }

  private static Stream<String> notes(PlannerState planner) {
    String name = reporter(planner).key();
    List<String> notes = new ArrayList<>();
    if (planner.getSilent()) {
      notes.add(
          """
          Planner %s is stuck or gone, so it follows neither its files nor its health checks. Its zones: %s
            Restart it. If it has stopped for good, run: %s\
          """
              .formatted(
                  name,
                  zones(planner, ZONES_IN_NOTE),
                  Advice.command("holdfast drift --forget '%s'", name)));
    }
    if (planner.getEarlierRelease()) {
      notes.add(
          "Planner %s is of an earlier release, so its zones are not protected against outdated plan files. Upgrade it."
              .formatted(name));
    }
    if (!planner.getTrouble().isEmpty()) {
      notes.add("Planner %s reports: %s".formatted(name, planner.getTrouble()));
    }
    if (!planner.getSilent()) {
      notes.addAll(cloneNotes(name, planner));
    }
    if (planner.getUnlistedCount() > 0) {
      notes.add(
          "The report of planner %s is full and leaves out %s."
              .formatted(name, Texts.counted(planner.getUnlistedCount(), "drifting name")));
    }
    if (planner.getMissedCount() > 0) {
      notes.add(
          "Planner %s found %s only by its full comparison, and so later than usual."
              .formatted(name, Texts.counted(planner.getMissedCount(), "difference")));
    }
    return notes.stream();
  }

  private static List<String> cloneNotes(String name, PlannerState planner) {
    PlannerClone clone = planner.getGitClone();
    List<String> notes = new ArrayList<>();
    if (!clone.getBranch().isEmpty()
        && !planner.getSourceBranch().isEmpty()
        && !clone.getBranch().equals(planner.getSourceBranch())) {
      notes.add(
          "Planner %s %s %s, but the production branch of source %s is %s.\n  %s If the source has the wrong branch, run: %s"
              .formatted(
                  name,
                  clone.getStrict() ? "runs with --branch" : "has checked out the branch",
                  clone.getBranch(),
                  planner.getSource(),
                  planner.getSourceBranch(),
                  clone.getStrict()
                      ? "Correct its option."
                      : "Check out the production branch in its clone.",
                  Advice.command(
                      "holdfast source branch %s '%s'", planner.getSource(), clone.getBranch())));
    }
    if (clone.hasFetchedCommit()) {
      notes.add(
          "Since %s, the clone of planner %s has not moved to the fetched %s\n  %s"
              .formatted(
                  Times.print(clone.getFetchedSince()),
                  name,
                  Checkout.of(VersionMessages.commit(Field.FROM_NODE, clone.getFetchedCommit()))
                      .text(false),
                  DriftMessages.NOT_MOVED));
    }
    return notes;
  }

  private static String orDash(String text) {
    return text.isEmpty() ? "-" : text;
  }
}
