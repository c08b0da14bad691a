package dev.holdfast.source;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;

/// All that the store keeps of one source in one zone.
///
/// @param zone after which the files are named; it may be a part of a zone of the store
/// @param changedAt the revision of the last change of `head`, so that planners can read only what
///   is new
/// @param names those of the head, each with the revision at which the source got it
/// @param marks on the names that have left the files, and are not retired
/// @param rolledBack names of the head, each with the revision of its rollback
public record SourceZone(
    String source,
    DomainName zone,
    Head head,
    long changedAt,
    SortedTable<DomainName, Long> names,
    SortedTable<DomainName, Mark> marks,
    SortedTable<DomainName, Long> rolledBack) {

  /// @param liveTime the reading of [HeadProgress#liveTime] when the name left the files
  /// @param isDisputed whether a planner without a head may have had the name when it stopped
  ///   reporting
  public record Mark(Instant at, Duration liveTime, boolean isDisputed) {}

  public static SourceZone of(String source, DomainName zone, Head head, long changedAt) {
    return new SourceZone(
        source,
        zone,
        head,
        changedAt,
        SortedTable.empty(),
        SortedTable.empty(),
        SortedTable.empty());
  }

  public HeadProgress.Extent extent() {
    return head.progress().extent();
  }

  public boolean hasOrHad(DomainName owner) {
    return names.containsKey(owner.plain()) || marks.containsKey(owner.plain());
  }

  public SourceZone with(Head changed, Change change) {
    return changed.equals(head)
        ? this
        : new SourceZone(source, zone, changed, change.revision(), names, marks, rolledBack);
  }

  public SourceZone with(HeadProgress changed, Change change) {
    return with(head.with(changed), change);
  }

  public SourceZone markedDirty(Change change) {
    return with(head.progress().markedDirty(change), change);
  }

  public SourceZone withNames(SortedTable<DomainName, Long> changed) {
    return changed == names
        ? this
        : new SourceZone(source, zone, head, changedAt, changed, marks, rolledBack);
  }

  public SourceZone withMarks(SortedTable<DomainName, Mark> changed) {
    return changed == marks
        ? this
        : new SourceZone(source, zone, head, changedAt, names, changed, rolledBack);
  }

  public SourceZone withRolledBack(SortedTable<DomainName, Long> changed) {
    return changed == rolledBack
        ? this
        : new SourceZone(source, zone, head, changedAt, names, marks, changed);
  }
}
