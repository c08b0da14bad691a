package dev.holdfast.cli.plan;

import dev.holdfast.cli.console.ErrorReport;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.Orphan;
import dev.holdfast.v1.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Prints what plan files would do.
final class ReviewText {

  private static final int UNPLANNED_SHOWN = 20;

  /// GitHub accepts comments of up to 65 536 characters.
  private static final int COMMENT_CHARACTERS = 60_000;

  private ReviewText() {}

  static List<String> details(FileReview review) {
    DiffPlanResponse diff = review.diff();
    List<String> lines = new ArrayList<>(OutdatedFiles.of(diff).lines());
    if (diff.getSourceUncertain()) {
      lines.add(
          "The files share only some names with source %s, and are shown as its next version. Name their source with --source."
              .formatted(diff.getSource()));
    }
    diff.getEndpointsList().forEach(endpoint -> lines.addAll(lines(endpoint)));
    diff.getChangeRefusalsList().forEach(refusal -> lines.add("! " + ErrorReport.line(refusal)));
    diff.getOrphansList()
        .forEach(
            it -> lines.add("%s  has left the files; %s".formatted(it.getName(), it.getDetail())));
    addSome(
        lines,
        diff.getUndecidedNamesList(),
        "is live and in no file; it can be deleted if an earlier version of these files had it");
    addSome(
        lines,
        diff.getUnplannedNamesList(),
        diff.getSource().isEmpty()
            ? "is live and in no file, but is not known to be from a plan"
            : "is live and in no file, but does not belong to source " + diff.getSource());
    return lines;
  }

  private static void addSome(List<String> lines, List<String> names, String remark) {
    names.stream().limit(UNPLANNED_SHOWN).forEach(name -> lines.add(name + "  " + remark));
    if (names.size() > UNPLANNED_SHOWN) {
      lines.add("There are more such names. 'holdfast records list' lists all live names.");
    }
  }

  private static List<String> lines(EndpointDiff endpoint) {
    if (FileReview.waitsForStage(endpoint) || FileReview.waitsForZone(endpoint)) {
      return DiffText.lines(
          endpoint.toBuilder().clearRefusals().build(),
          FileReview.waitsForZone(endpoint)
              ? "would change once its zone is created"
              : "would change in a later stage");
    }
    boolean isKept =
        endpoint.getOutcome() == Verdict.Outcome.OUTCOME_ENACTED && !FileReview.changes(endpoint);
    return DiffText.lines(
        endpoint,
        isKept
            ? "would stay as it is"
                + (endpoint.getRejected().isEmpty()
                    ? "; it differs only in records that were changed by hand, or that the nodes make"
                    : "")
            : DiffText.outcome(endpoint));
  }

  /// Has only numbers and the words of this program.
  static String summary(FileReview review) {
    DiffPlanResponse diff = review.diff();
    long later = review.count(FileReview::waitsForStage);
    long refused = review.refusedCount();
    long left = diff.getOrphansCount() + diff.getUnlistedOrphanCount();
    return "The files would change %s%s, and are live already at %d."
            .formatted(
                Texts.counted(
                    diff.getWouldEnactCount() + diff.getWouldRefuseCount() - refused, "endpoint"),
                later == 0 ? "" : " (%d in later stages)".formatted(later),
                diff.getAlreadyLiveCount())
        + (refused == 0
            ? ""
            : " They would be refused at %d.".formatted(refused) + DiffText.waiting(diff))
        + (left == 0
            ? ""
            : " They lack %s, of which %d would be deleted."
                .formatted(
                    Texts.counted(left, "live name"),
                    diff.getOrphansList().stream().filter(Orphan::hasDueAt).count()))
        + (diff.getUndecidedNamesCount() == 0
            ? ""
            : " The store cannot foresee whether %s would be deleted."
                .formatted(
                    Texts.counted(
                        diff.getUndecidedNamesCount(),
                        left == 0 ? "missing name" : "more missing name")))
        + (diff.getSourceUncertain() ? " Their source is not certain." : "")
        + (diff.getOutdatedZonesCount() == 0
            ? ""
            : " In %s they are not newer than the store's version, so a planner would not apply them as they are."
                .formatted(Texts.counted(diff.getOutdatedZonesCount(), "zone")))
        + (review.unjudged().isEmpty()
            ? ""
            : " Guards, freezes and missing names were not checked.");
  }

  /// A comment for a pull request. All text of users is in a code block, whose fence is longer than
  /// any row of backticks in it.
  static String markdown(String summary, List<String> details) {
    StringBuilder block = new StringBuilder();
    int shown = 0;
    int fence = 3;
    for (String line : details) {
      int needed =
          Math.max(
              fence,
              Stream.of(line.split("[^`]+", -1)).mapToInt(String::length).max().orElse(0) + 1);
      if (block.length() + line.length() + 2 * needed > COMMENT_CHARACTERS) {
        break;
      }
      fence = needed;
      // The sign at the start of a line gives it its colour.
      block.append(line.stripLeading().replaceAll("\\R", " ")).append('\n');
      shown++;
    }
    String ticks = "`".repeat(fence);
    return "### DNS changes\n\n"
        + summary
        + (shown == 0 ? "" : "\n\n" + ticks + "diff\n" + block + ticks)
        + (shown == details.size()
            ? ""
            : "\n\n%d more lines are left out. `holdfast plan diff` shows them all."
                .formatted(details.size() - shown));
  }
}
