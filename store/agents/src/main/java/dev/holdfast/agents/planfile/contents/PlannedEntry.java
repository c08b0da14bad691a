package dev.holdfast.agents.planfile.contents;

import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Map;

/// One entry of a YAML plan file: a name with its record sets.
///
/// @param line the entry's line when it was parsed. An unchanged entry is not parsed again, so the
///   number may be outdated
/// @param records empty if the endpoint is retired
/// @param sets the record sets of `records`, without those that are only kept
/// @param remarks the remarks on this entry
/// @param ptrPriorities see [PlannedContents#ptrPriorities]
public record PlannedEntry(
    DomainName owner,
    int line,
    List<PlannedRecord> records,
    RecordSets sets,
    List<PlanProblem> remarks,
    Map<RecordType, Integer> ptrPriorities) {

  /// Whether the entry has no remarks or priorities, and keeps no live record sets. A change of
  /// such an entry can be applied without combining the zone's files anew.
  public boolean isPlain() {
    return remarks.isEmpty()
        && ptrPriorities.isEmpty()
        && records.stream()
            .noneMatch(record ->
                record instanceof PlannedRecord.Kept || record instanceof PlannedRecord.KeptName);
  }

  /// The record sets that depend on health checks.
  List<DynamicRecord> pooled() {
    return records.stream()
        .filter(PlannedRecord.Pooled.class::isInstance)
        .map(record -> ((PlannedRecord.Pooled) record).set())
        .toList();
  }
}
