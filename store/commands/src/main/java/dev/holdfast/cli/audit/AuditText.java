package dev.holdfast.cli.audit;

import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.console.Times;
import dev.holdfast.cli.console.WeightedValues;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.server.translation.health.DefinitionText;
import dev.holdfast.server.translation.plan.SoaTexts;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.DownBackend;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.NameContents;
import dev.holdfast.v1.NameMention;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.SoaChange;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The entries and gaps of the journal for people. An entry has one line, and more for its refusals
/// and changes.
public final class AuditText {
  private static final int SHOWN = 10;

  private AuditText() {}

  static String of(AuditEntry entry) {
    List<String> lines = new ArrayList<>(List.of(headline(entry)));
    entry.getRefusalsList().stream().map(Times::inWholeSeconds).forEach(lines::add);
    for (NameMention mention : entry.getMentionsList()) {
      List<String> unlisted =
          mention.getNamesList().stream()
              .filter(name ->
                  entry.getRefusalDetailsList().stream()
                      .noneMatch(it -> it.getSubject().equals(name)))
              .toList();
      if (!mention.getRefusedBy().isEmpty() && !unlisted.isEmpty()) {
        lines.add("%s: refused by %s".formatted(few(unlisted), mention.getRefusedBy()));
      }
    }
    entry.getSoaChangesList().stream().limit(SHOWN).map(AuditText::lines).forEach(lines::addAll);
    if (entry.getSoaChangesCount() > SHOWN) {
      lines.add(
          "the SOA of %s changed"
              .formatted(Texts.counted(entry.getSoaChangesCount() - SHOWN, "other zone")));
    }
    int others = entry.getChangedNameCount();
    for (JournalChange change : entry.getChangesList().stream().limit(SHOWN).toList()) {
      lines.addAll(lines(change));
      others -= change.getNamesCount();
    }
    if (others > 0) {
      lines.add(Texts.counted(others, "other name") + " changed");
    }
    return lines.stream().map(AuditText::oneLine).collect(Collectors.joining("\n    "));
  }

  private static String headline(AuditEntry entry) {
    String subjects =
        entry.getSubjectsCount() == 0 ? "" : " " + String.join(", ", entry.getSubjectsList());
    String reason = entry.getReason().isEmpty() ? "" : " (" + entry.getReason() + ")";
    return "%d  %s  %s  %s%s: %s%s"
        .formatted(
            entry.getSequence(),
            Times.print(entry.getAt()),
            entry.getCaller(),
            entry.getCommand(),
            subjects,
            Times.inWholeSeconds(entry.getResult()),
            Times.inWholeSeconds(reason));
  }

  private static List<String> lines(SoaChange change) {
    return List.of(
        change.getZone(),
        "  - " + SoaTexts.record(SoaMessages.fileSoa(Field.FROM_NODE, change.getBefore())),
        "  + " + SoaTexts.record(SoaMessages.fileSoa(Field.FROM_NODE, change.getAfter())));
  }

  private static List<String> lines(JournalChange change) {
    List<String> lines = new ArrayList<>();
    lines.add(
        few(change.getNamesList())
            + (change.getReason().isEmpty()
                ? ""
                : ": " + Times.inWholeSeconds(change.getReason())));
    Set<String> before = lines(change.getBefore());
    Set<String> after = lines(change.getAfter());
    before.stream().filter(it -> !after.contains(it)).forEach(it -> lines.add("  - " + it));
    after.stream().filter(it -> !before.contains(it)).forEach(it -> lines.add("  + " + it));
    change.getDownList().forEach(it -> lines.add("  " + of(it)));
    return lines;
  }

  private static Set<String> lines(NameContents contents) {
    Set<String> lines = new LinkedHashSet<>();
    for (RecordSet set : contents.getRecordSetsList()) {
      WeightedValues.print(set)
          .forEach(value -> lines.add(set.getTtlSeconds() + " " + set.getType() + " " + value));
    }
    DefinitionText.lines(DefinitionMessages.definition(contents.getDefinition()))
        .forEach(it -> lines.add(it.ttlSeconds() + " " + it.type() + " " + it.text()));
    return lines;
  }

  private static String few(List<String> names) {
    return names.size() <= SHOWN
        ? String.join(", ", names)
        : few(names.subList(0, SHOWN)) + " and %d more".formatted(names.size() - SHOWN);
  }

  /// A line break in a client's text must not look like the start of another entry.
  public static String oneLine(String text) {
    return text.replace('\n', ' ');
  }

  public static String of(DownBackend backend) {
    return "check of %s: %s".formatted(backend.getValue(), backend.getProblem());
  }

  public static String of(JournalGap gap) {
    String time =
        (gap.hasSince() ? " from " + Times.print(gap.getSince()) : "")
            + (gap.hasUntil() ? " up to " + Times.print(gap.getUntil()) : "");
    String cause =
        switch (gap.getCause()) {
          case CAUSE_NOT_KEPT, CAUSE_UNSPECIFIED, UNRECOGNIZED -> "no node keeps them";
          case CAUSE_SNAPSHOT -> "the node caught up from a snapshot";
          case CAUSE_OVERLOAD -> "changes came faster than the node could write them";
          case CAUSE_NOT_WRITTEN -> "the node could not write them";
          case CAUSE_DAMAGED -> "their file is damaged or was deleted";
          case CAUSE_RESTORED -> "the cluster was restored from a backup in that time";
        };
    return "Gap%s: entries %d to %d are missing, because %s."
        .formatted(time, gap.getFirstSequence(), gap.getLastSequence(), cause);
  }
}
