package dev.holdfast.cli.plan;

import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.plan.ReviewComment.Entry;
import dev.holdfast.cli.plan.ReviewComment.Kind;
import dev.holdfast.contract.Plural;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.server.translation.plan.SoaTexts;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.Orphan;
import dev.holdfast.v1.SoaDiff;
import dev.holdfast.v1.Verdict;
import java.util.ArrayList;
import java.util.List;

/// Prints what plan files would do.
final class ReviewText {

  private static final int UNPLANNED_SHOWN = 20;

  private ReviewText() {}

  static List<Entry> details(FileReview review) {
    DiffPlanResponse diff = review.diff();
    List<String> lines = new ArrayList<>(OutdatedFiles.of(diff).lines());
    if (diff.getSourceUncertain()) {
      lines.add(
          "The files share only some names with source %s, and are shown as its next version. Name their source with --source."
              .formatted(diff.getSource()));
    }
    List<Entry> entries = new ArrayList<>();
    lines.forEach(line -> entries.add(Entry.of(Kind.NOTICE, "version", line)));
    diff.getSoasList().forEach(soa -> entries.add(entry(soa)));
    diff.getEndpointsList().forEach(endpoint -> entries.add(entry(endpoint)));
    entries.addAll(DiffText.refusalsOfWholeChange(diff));
    for (Orphan orphan : diff.getOrphansList()) {
      entries.add(
          Entry.of(
              orphan.hasDueAt() ? Kind.DELETION : Kind.NOTICE,
              "left the files",
              "%s  has left the files; %s".formatted(orphan.getName(), orphan.getDetail())));
    }
    addSome(
        entries,
        Kind.DELETION,
        diff.getUndecidedNamesList(),
        "is live and in no file; it can be deleted if an earlier version of these files had it");
    addSome(
        entries,
        Kind.CHANGE,
        diff.getUnplannedNamesList(),
        diff.getSource().isEmpty()
            ? "is live and in no file, but is not known to be from a plan"
            : "is live and in no file, but does not belong to source " + diff.getSource());
    return entries;
  }

  private static void addSome(List<Entry> entries, Kind kind, List<String> names, String remark) {
    names.stream()
        .limit(UNPLANNED_SHOWN)
        .forEach(name -> entries.add(Entry.of(kind, remark, name + "  " + remark)));
    if (names.size() > UNPLANNED_SHOWN) {
      entries.add(
          Entry.of(
              Kind.NOTICE,
              remark,
              "More live names are in no file. 'holdfast records list' lists all live names."));
    }
  }

  private static Entry entry(SoaDiff soa) {
    List<String> lines = new ArrayList<>();
    if (changes(soa)) {
      lines.add(soa.getZone() + "  its SOA would change");
      lines.add("  - " + SoaTexts.record(SoaMessages.fileSoa(Field.FROM_NODE, soa.getLive())));
      lines.add("  + " + SoaTexts.record(SoaMessages.fileSoa(Field.FROM_NODE, soa.getPlanned())));
    } else {
      lines.add(soa.getZone() + "  its SOA would stay as it is");
    }
    soa.getRemark().lines().forEach(line -> lines.add("  " + line));
    return new Entry(Kind.CHANGE, "SOA", lines);
  }

  private static boolean changes(SoaDiff soa) {
    return !soa.getPlanned().equals(soa.getLive());
  }

  private static Entry entry(EndpointDiff endpoint) {
    if (FileReview.waitsForStage(endpoint) || FileReview.waitsForZone(endpoint)) {
      return DiffText.entry(
          endpoint.toBuilder().clearRefusals().build(),
          FileReview.waitsForZone(endpoint)
              ? "would change once its zone is created"
              : "would change in a later stage");
    }
    boolean isKept =
        endpoint.getOutcome() == Verdict.Outcome.OUTCOME_ENACTED && !FileReview.changes(endpoint);
    return DiffText.entry(
        endpoint,
        isKept
            ? "would stay as it is"
                + (endpoint.getRejected().isEmpty()
                    ? "; it differs only in records that were changed manually, or that the nodes"
                        + " make"
                    : "")
            : DiffText.outcome(endpoint));
  }

  /// Has only numbers and the words of this program.
  static String summary(FileReview review) {
    DiffPlanResponse diff = review.diff();
    long later = review.count(FileReview::waitsForStage);
    long refused = review.refusedCount();
    long left = diff.getOrphansCount() + diff.getUnlistedOrphanCount();
    long soas = diff.getSoasList().stream().filter(ReviewText::changes).count();
    return "The files would change %s%s."
            .formatted(
                Texts.counted(
                    diff.getWouldEnactCount() + diff.getWouldRefuseCount() - refused, "name"),
                later == 0 ? "" : " (%d in later stages)".formatted(later))
        + (soas == 0
            ? ""
            : " They would change the SOA of %s.".formatted(Texts.counted(soas, "zone")))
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
            : " Guards, freezes and missing names were not checked.")
        + Plural.format(" %d {name is|names are} unchanged.", diff.getAlreadyLiveCount());
  }
}
