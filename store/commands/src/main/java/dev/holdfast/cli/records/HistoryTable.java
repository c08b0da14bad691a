package dev.holdfast.cli.records;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.holdfast.cli.audit.AuditText;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.cli.console.WeightedValues;
import dev.holdfast.contract.JournalOrder;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.server.translation.health.DefinitionText;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.ChangeCause;
import dev.holdfast.v1.GetHistoryResponse;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.RecordSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The versions of one endpoint as a table, newest first. They come from the journal and, where
/// that has a gap, from the versions that the store keeps for rollbacks.
final class HistoryTable {

  /// @param revision 0 for a gap
  /// @param edit the generation to roll back; 0 for a failover
  private record Row(
      long revision,
      Timestamp at,
      long edit,
      String author,
      List<String> reasons,
      List<DefinitionText.Line> values,
      Optional<JournalGap> gap) {}

  private final GetHistoryResponse history;
  private final List<Row> rows = new ArrayList<>();
  private final boolean isCut;

  /// @param since the table ends with the version that was live at this time
  HistoryTable(GetHistoryResponse history, Timestamp since, Timestamp until, int limit) {
    this.history = history;
    JournalOrder.forEach(
        history.getJournal(), true, entry -> rows.add(row(entry)), gap -> rows.add(row(gap)));
    boolean isWhole = history.getJournal().getContinueFrom() == 0;
    for (LiveEndpoint kept : history.getContentsList()) {
      int index = countFrom(kept.getEnactedAt());
      if (Timestamps.compare(kept.getEnactedAt(), until) <= 0
          && (isWhole || index < rows.size())
          && rows.stream().noneMatch(it -> it.revision() == kept.getRevision())) {
        rows.add(index, row(kept));
      }
    }
    int wanted = countFrom(since) + 1;
    isCut = wanted > limit && (rows.size() > limit || !isWhole);
    rows.subList(Math.min(rows.size(), Math.min(wanted, limit)), rows.size()).clear();
  }

  private int countFrom(Timestamp time) {
    return (int) rows.stream().takeWhile(it -> Timestamps.compare(it.at(), time) >= 0).count();
  }

  private static Row row(AuditEntry entry) {
    JournalChange change = entry.getChanges(0);
    boolean isFailOver = isFailOver(change.getCause());
    String reason =
        Stream.of(
                change.getReason(),
                entry.hasCommit() ? "" : entry.getPlanReason(),
                entry.getReason())
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse("");
    List<String> reasons = new ArrayList<>(List.of(reason(reason, change.getCause())));
    change.getDownList().forEach(it -> reasons.add(AuditText.of(it)));
    List<DefinitionText.Line> values = values(change.getAfter().getRecordSetsList());
    List<DefinitionText.Line> earlierPools =
        DefinitionText.lines(DefinitionMessages.definition(change.getBefore().getDefinition()));
    DefinitionText.lines(DefinitionMessages.definition(change.getAfter().getDefinition())).stream()
        .filter(it -> !earlierPools.contains(it))
        .forEach(values::add);
    return new Row(
        entry.getRevision(),
        entry.getAt(),
        isFailOver ? 0 : change.getGeneration(),
        entry.getPlanAuthor().isEmpty() ? entry.getCaller() : entry.getPlanAuthor(),
        reasons,
        values,
        Optional.empty());
  }

  private static Row row(LiveEndpoint kept) {
    long generation =
        kept.getEditGeneration() == 0 ? kept.getGeneration() : kept.getEditGeneration();
    return new Row(
        kept.getRevision(),
        kept.getEnactedAt(),
        isFailOver(kept.getCause()) ? 0 : generation,
        kept.getAuthor(),
        List.of(reason(kept.getReason(), kept.getCause())),
        values(kept.getRecordSetsList()),
        Optional.empty());
  }

  private static Row row(JournalGap gap) {
    return new Row(
        0, gap.getSince(), 0, "-", List.of("changes may be missing"), List.of(), Optional.of(gap));
  }

  private static boolean isFailOver(ChangeCause cause) {
    return cause != ChangeCause.CHANGE_CAUSE_UNSPECIFIED && cause != ChangeCause.CHANGE_CAUSE_UNDO;
  }

  private static List<DefinitionText.Line> values(List<RecordSet> sets) {
    List<DefinitionText.Line> lines = new ArrayList<>();
    for (RecordSet set : sets) {
      WeightedValues.print(set)
          .forEach(value ->
              lines.add(new DefinitionText.Line(set.getTtlSeconds(), set.getType(), value)));
    }
    return lines;
  }

  private static String reason(String words, ChangeCause cause) {
    String label =
        switch (cause) {
          case CHANGE_CAUSE_UNSPECIFIED, UNRECOGNIZED -> "";
          case CHANGE_CAUSE_UNDO -> "(undo)";
          case CHANGE_CAUSE_HEALTH -> "(health)";
          case CHANGE_CAUSE_DRAIN -> "(drain)";
          case CHANGE_CAUSE_UNDRAIN -> "(undrain)";
          case CHANGE_CAUSE_DRAIN_EXPIRY -> "(expiry)";
          case CHANGE_CAUSE_ALIAS -> "(alias)";
        };
    String text = (Times.inWholeSeconds(words) + " " + label).strip();
    return text.isEmpty() ? "-" : text;
  }

  /// The table, and sentences on what it lacks.
  List<String> lines() {
    Table table = Table.of("GENERATION", "SINCE", "BY", "REASON", "TTL", "TYPE", "VALUE");
    rows.forEach(row -> add(row, table));
    List<String> lines =
        new ArrayList<>(
            List.of(
                rows.isEmpty() ? "The name had no records up to that time." : table.toString()));
    rows.forEach(row -> row.gap().map(AuditText::of).ifPresent(lines::add));
    if (isCut) {
      lines.add("Earlier versions are not shown. Give --until or a higher --limit.");
    }
    if (rows.stream().anyMatch(this::isBeyondRollBack)) {
      lines.add(
          "A generation in brackets is only in the audit log, so a rollback cannot restore it.");
    }
    return lines;
  }

  private boolean isBeyondRollBack(Row row) {
    return row.edit() > 0
        && history.getContentsList().stream().noneMatch(it -> it.getRevision() == row.revision());
  }

  private void add(Row row, Table table) {
    for (int i = 0; i < Math.max(row.reasons().size(), row.values().size()); i++) {
      List<Object> cells =
          new ArrayList<>(
              i == 0
                  ? List.of(label(row), Times.print(row.at()), AuditText.oneLine(row.author()))
                  : List.of("", "", ""));
      cells.add(i < row.reasons().size() ? AuditText.oneLine(row.reasons().get(i)) : "");
      if (i < row.values().size()) {
        DefinitionText.Line value = row.values().get(i);
        cells.addAll(List.of(value.ttlSeconds(), value.type(), value.text()));
      } else {
        cells.addAll(
            i == 0 && row.gap().isEmpty()
                ? List.of("-", "-", "(no records)")
                : List.of("", "", ""));
      }
      table.row(cells.toArray());
    }
  }

  private String label(Row row) {
    if (row.gap().isPresent()) {
      return "gap";
    }
    if (isBeyondRollBack(row)) {
      return "[" + row.edit() + "]";
    }
    boolean isLive =
        history.getContentsCount() > 0 && history.getContents(0).getRevision() == row.revision();
    return (row.edit() == 0 ? "-" : Long.toString(row.edit())) + (isLive ? " (live)" : "");
  }
}
