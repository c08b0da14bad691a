package dev.holdfast.chaos.incident.report;

import dev.holdfast.chaos.answer.Tally;
import dev.holdfast.chaos.incident.timeline.Line;
import dev.holdfast.chaos.incident.timeline.TerminalColours;
import java.io.PrintWriter;
import java.util.Locale;

/// Prints the counts and the result after the timeline.
public final class IncidentSummary {

  private static final String NONE = "-";

  private final PrintWriter out;
  private final TerminalColours paint;

  public IncidentSummary(PrintWriter out, TerminalColours paint) {
    this.out = out;
    this.paint = paint;
  }

  public void print(IncidentReport report) {
    HoldfastCounts holdfast = report.holdfast();
    OutageCounts outage = report.outage();
    Tally left = holdfast.tally();
    Tally right = outage.tally();
    out.println();
    row("counted", "Holdfast", "protocol of 2025");
    row("answers", left.answers(), right.answers());
    row("  without an address", left.emptyAnswers(), right.emptyAnswers());
    row("  older than an earlier one", left.backwardAnswers(), right.backwardAnswers());
    row("  otherwise unexpected", left.unexpectedAnswers(), right.unexpectedAnswers());
    row("queries not answered in time", left.timeouts(), right.timeouts());
    row("late writes tried", holdfast.lateWrites(), outage.lateWrites());
    row("  accepted", holdfast.lateWritesTaken(), outage.lateWritesTaken());
    row("  refused: stale-generation", holdfast.staleRefused(), NONE);
    row("  refused: plan-cleaned", holdfast.cleanedRefused(), NONE);
    row("newest plan, live plan", plans(holdfast), NONE);
    row("attempts to recover", NONE, outage.recoveryAttempts());
    row("  rejected", NONE, outage.recoveryRejected());
    out.println();
    report.criteria().forEach(this::print);
    out.println();
    printConclusion(report);
    out.flush();
  }

  private static String plans(HoldfastCounts holdfast) {
    return holdfast.newestGeneration() + ", " + holdfast.liveGeneration();
  }

  private void row(String what, Object left, Object right) {
    out.println(String.format(Locale.ROOT, "%-30s %12s %18s", what, left, right));
  }

  private void print(Criterion criterion) {
    Line.Style style = criterion.passed() ? Line.Style.GOOD : Line.Style.BAD;
    out.println(
        paint.paint(criterion.passed() ? "  ok   " : "  FAIL ", style) + criterion.sentence());
  }

  private void printConclusion(IncidentReport report) {
    if (report.passed()) {
      out.println(
          paint.paint(
              "The old protocol left the name without addresses, and could not recover.",
              Line.Style.BAD));
      out.println(
          paint.paint(
              "Holdfast refused the same late writes, and its answers only moved forward.",
              Line.Style.GOOD));
    } else {
      out.println(
          paint.paint(
              "The replay did not have the expected result. See the lines marked FAIL above.",
              Line.Style.BAD));
    }
  }
}
