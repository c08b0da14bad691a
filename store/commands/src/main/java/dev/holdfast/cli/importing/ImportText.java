package dev.holdfast.cli.importing;

import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.plan.DiffText;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.LiveEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Results of imports in sentences.
final class ImportText {

  private ImportText() {}

  static String live(ZoneResult.Live live) {
    Difference before = live.before();
    if (before.isNew() || live.response().getEnactedCount() == 0) {
      return ZoneImport.summary(live.response());
    }
    List<String> parts = new ArrayList<>();
    if (!before.changed().isEmpty()) {
      parts.add(Texts.counted(before.changed().size(), "name") + " changed");
    }
    if (live.deleted()) {
      parts.add(Texts.counted(before.missing().size(), "name") + " deleted");
    }
    if (parts.isEmpty()) {
      parts.add("its SOA changed");
    }
    return "Zone %s is live with serial %d: %s."
        .formatted(
            live.response().getZone().getName(),
            Integer.toUnsignedLong(live.response().getZone().getSerial()),
            String.join(", ", parts));
  }

  /// The notes beside the result. Deleted names are always listed in full, because a second run
  /// cannot show them.
  ///
  /// @param whole whether other long lists are printed in full too
  static List<String> notes(ZoneResult.Live live, boolean whole) {
    List<String> notes = new ArrayList<>();
    String zone = live.source().zone().apex().toString();
    List<LiveEndpoint> missing = live.before().missing();
    if (!missing.isEmpty()) {
      notes.add(
          live.deleted()
              ? "Deleted in %s: %s".formatted(zone, names(missing, true))
              : "%s live in %s but not in %s, and kept. Add --replace to delete them, and --dry-run to see that first: %s"
                  .formatted(
                      are(missing.size()), zone, live.source().file(), names(missing, whole)));
    }
    if (!live.elsewhere().isEmpty()) {
      notes.add(
          "%s: skipped names that belong to another zone of this store: %s"
              .formatted(live.source().file(), Texts.listed(live.elsewhere(), whole)));
    }
    return notes;
  }

  /// The notes beside the result of a dry run.
  static List<String> notes(ZoneResult.Shown shown) {
    String zone = shown.source().zone().apex().toString();
    return Stream.concat(
            shown.refusal().stream()
                .map(
                    it -> "The import of %s would be refused: %s".formatted(zone, it.getMessage())),
            shown.unchecked().stream()
                .map(why -> "Guards and freezes were not checked for %s %s".formatted(zone, why)))
        .toList();
  }

  private static String are(int count) {
    return count == 1 ? "1 name is" : count + " names are";
  }

  private static String names(List<LiveEndpoint> endpoints, boolean whole) {
    return Texts.listed(endpoints.stream().map(LiveEndpoint::getName).toList(), whole);
  }

  static String shown(ZoneResult.Shown shown, boolean replace) {
    Difference difference = shown.difference();
    String zone = shown.source().zone().apex().toString();
    if (difference.isNew()) {
      return "Zone %s would be new, with %s."
          .formatted(zone, Texts.counted(difference.changed().size(), "name"));
    }
    List<String> lines = new ArrayList<>();
    difference.details().stream().map(DiffText::of).forEach(lines::add);
    List<LiveEndpoint> missing = difference.missing();
    if (replace) {
      missing.stream()
          .map(live -> EndpointDiff.newBuilder().setName(live.getName()).setLive(live))
          .map(diff -> diff.setOutcome(dev.holdfast.v1.Verdict.Outcome.OUTCOME_ENACTED))
          .map(diff -> DiffText.of(diff.setChangesContent(true).build()))
          .forEach(lines::add);
    }
    lines.add(
        difference.isAny(replace)
            ? "Zone %s would change: %s changed%s%s."
                .formatted(
                    zone,
                    Texts.counted(difference.changed().size(), "name"),
                    replace ? ", %d deleted".formatted(missing.size()) : "",
                    difference.settings() ? ", its SOA or serial, too" : "")
            : "Zone %s would not change.".formatted(zone));
    if (!replace && !missing.isEmpty()) {
      lines.add(
          "%s live and not in %s (--replace would delete them): %s"
              .formatted(are(missing.size()), shown.source().file(), names(missing, false)));
    }
    if (replace && !missing.isEmpty()) {
      lines.add(
          "To delete only what is shown here: --replace --unchanged-since %d"
              .formatted(difference.revision()));
    }
    return String.join("\n", lines);
  }
}
