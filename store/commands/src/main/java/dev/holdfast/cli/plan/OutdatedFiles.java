package dev.holdfast.cli.plan;

import dev.holdfast.agents.planner.FoundSource;
import dev.holdfast.agents.planner.SourceSubmission.Refused;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.HeadMessages;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Version;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.OutdatedZone;
import dev.holdfast.v1.ReadOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The zones whose files may not replace their heads.
///
/// @param isSuperseded whether a preview has found a commit or number that the source has left
///   behind, as opposed to an edit or an unknown branch
record OutdatedFiles(String source, List<Refused> zones, boolean isSuperseded) {
  private static final int CAUSES_SHOWN = 10;

  static OutdatedFiles of(DiffPlanResponse diff) {
    return new OutdatedFiles(
        diff.getSource(),
        diff.getOutdatedZonesList().stream()
            .map(it ->
                new Refused(
                    DomainName.of(it.getZone()),
                    HeadMessages.standing(it.getStanding()),
                    VersionMessages.version(Field.FROM_NODE, it.getOwn()),
                    Optional.of(it)
                        .filter(OutdatedZone::hasHead)
                        .map(zone -> VersionMessages.version(Field.FROM_NODE, zone.getHead()))))
            .toList(),
        diff.getOutdatedZonesList().stream().anyMatch(OutdatedFiles::isSuperseded));
  }

  /// Between two edits of one commit, and between unversioned files, the order is only a guess.
  private static boolean isSuperseded(OutdatedZone zone) {
    Checkout own = VersionMessages.version(Field.FROM_NODE, zone.getOwn()).checkout();
    Checkout head = VersionMessages.version(Field.FROM_NODE, zone.getHead()).checkout();
    return zone.getRejected()
        || (HeadMessages.standing(zone.getStanding()) == VersionComparison.BEHIND
            && own.isOrdered()
            && !own.key().equals(head.key()));
  }

  /// Asks the store, and changes nothing.
  static OutdatedFiles of(FoundSource found, HoldfastClient client) {
    return of(
        found.membership().isEmpty()
            ? DiffPlanResponse.getDefaultInstance()
            : client
                .plans()
                .preview(
                    List.of(), List.of(), found.described(), ReadOptions.getDefaultInstance()));
  }

  /// Each cause with both versions and the next step. The zones of a repository mostly share one.
  List<String> lines() {
    Map<List<Object>, List<Refused>> byCause =
        zones.stream()
            .collect(
                Collectors.groupingBy(
                    it -> List.of(it.standing(), it.own().text(), it.head().map(Version::text)),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<String> lines = new ArrayList<>();
    for (List<Refused> group : byCause.values().stream().limit(CAUSES_SHOWN).toList()) {
      Refused first = group.getFirst();
      lines.add(
          "The files of %s%s %s"
              .formatted(
                  first.zone(),
                  group.size() == 1
                      ? ""
                      : " and of " + Texts.counted(group.size() - 1, "more zone"),
                  cause(first)));
      lines.add("  files: " + first.own().text());
      first.head().ifPresent(it -> lines.add("  store: " + it.text()));
    }
    if (byCause.size() > CAUSES_SHOWN) {
      lines.add(
          "The same holds for more zones. 'holdfast source list' shows the versions of the store.");
    }
    return lines;
  }

  private String cause(Refused zone) {
    return switch (zone.standing()) {
      case BEHIND -> "are behind the newest version of source %s. Update them.".formatted(source);
      case DIVERGED ->
          "do not descend from the newest version of source %s. Pull or merge that version."
              .formatted(source);
      case NOT_COMPARABLE ->
          "cannot be compared with the newest version of source %s. %s"
              .formatted(
                  source,
                  zone.head().filter(it -> it.checkout().number() > 0).isEmpty()
                      ? "Run the command in a git clone, without --files-number."
                      : "Give them a higher number with --files-number.");
      case CONTESTED, OUTVOTED ->
          "differ from those of the running planners of source %s, and nothing shows which are newer. Commit the change, or give it to the planners."
              .formatted(source);
      case FORBIDDEN ->
          "need the role planner at all names that source %s has there. Grant it with 'holdfast access grant'."
              .formatted(source);
      case AT_HEAD, NEWER, CHOSEN, HEAD_MOVED ->
          throw new IllegalArgumentException(zone.standing() + " is no refusal");
    };
  }
}
