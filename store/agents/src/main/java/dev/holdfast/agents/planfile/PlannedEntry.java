package dev.holdfast.agents.planfile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.List;

/// One entry of a YAML plan file: a name with its record sets.
///
/// @param line the entry's line when it was parsed. An unchanged entry is not parsed again, so the
///   number may be outdated
/// @param records empty if the endpoint is retired
/// @param sets the record sets of `records`, without those that are only kept
/// @param remarks the remarks on this entry
record PlannedEntry(
    DomainName owner,
    int line,
    List<PlannedRecord> records,
    RecordSets sets,
    List<PlanProblem> remarks) {

  /// Whether the entry has no remarks and keeps no live record sets. A change of such an entry can
  /// be applied without combining the zone's files anew.
  boolean isPlain() {
    return remarks.isEmpty()
        && records.stream().noneMatch(record -> record instanceof PlannedRecord.Kept);
  }

  /// The record sets that depend on health checks.
  List<DynamicRecord> pooled() {
    return records.stream()
        .filter(PlannedRecord.Pooled.class::isInstance)
        .map(record -> ((PlannedRecord.Pooled) record).set())
        .toList();
  }

  void addTo(ContentsBuilder contents, PlanLayout.Input source) {
    if (source.options().replaces()) {
      sets.forEach(set -> contents.remove(owner, set.type()));
      for (PlannedRecord record : records) {
        if (record instanceof PlannedRecord.Kept(var types)) {
          types.forEach(kept -> contents.remove(owner, kept));
        }
      }
    }
    for (PlannedRecord record : records) {
      switch (record) {
        case PlannedRecord.Stated _ -> {
          // It is in `sets`.
        }
        case PlannedRecord.Pooled(var set) -> contents.addPooled(set);
        case PlannedRecord.Kept(var types) -> types.forEach(kept -> contents.keep(owner, kept));
      }
    }
    if (records.isEmpty() || !sets.isEmpty()) {
      contents.add(owner, sets, source);
    }
  }
}
