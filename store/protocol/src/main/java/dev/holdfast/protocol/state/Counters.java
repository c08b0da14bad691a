package dev.holdfast.protocol.state;

import java.time.Instant;
import java.util.Optional;

/// The numbers of the store that only grow, and the facts about the cluster as a whole.
///
/// @param revision accepted commands that changed something, so far
/// @param clock the greatest stamp seen; expiry compares with it and with nothing else
/// @param lastGeneration the last generation drawn
/// @param floor the floor of zones created from here on: see [dev.holdfast.zone.Zone#floor]
/// @param lastOverride the last override id drawn
/// @param lastBackup the reported backup with the highest revision
/// @param keepsParentRecordsHidden set by an upgrade: see [State#hidesParentRecords]
public record Counters(
    long revision,
    Instant clock,
    long lastGeneration,
    long floor,
    long lastOverride,
    Optional<SavedBackup> lastBackup,
    boolean keepsParentRecordsHidden) {

  static final Counters ZERO = new Counters(0, Instant.EPOCH, 0, 0, 0, Optional.empty(), false);

  public Counters nextRevision() {
    return new Counters(
        revision + 1,
        clock,
        lastGeneration,
        floor,
        lastOverride,
        lastBackup,
        keepsParentRecordsHidden);
  }

  /// These counters at `stamp`, or at their own clock where that is later.
  public Counters at(Instant stamp) {
    return stamp.isAfter(clock)
        ? new Counters(
            revision,
            stamp,
            lastGeneration,
            floor,
            lastOverride,
            lastBackup,
            keepsParentRecordsHidden)
        : this;
  }

  Counters drawingGeneration() {
    return new Counters(
        revision,
        clock,
        lastGeneration + 1,
        floor,
        lastOverride,
        lastBackup,
        keepsParentRecordsHidden);
  }

  public Counters drawingOverride() {
    return new Counters(
        revision,
        clock,
        lastGeneration,
        floor,
        lastOverride + 1,
        lastBackup,
        keepsParentRecordsHidden);
  }

  public Counters withFloor(long raised) {
    return new Counters(
        revision,
        clock,
        lastGeneration,
        raised,
        lastOverride,
        lastBackup,
        keepsParentRecordsHidden);
  }

  public Counters with(SavedBackup backup) {
    return new Counters(
        revision,
        clock,
        lastGeneration,
        floor,
        lastOverride,
        Optional.of(backup),
        keepsParentRecordsHidden);
  }

  public Counters keepingParentRecordsHidden() {
    return new Counters(revision, clock, lastGeneration, floor, lastOverride, lastBackup, true);
  }
}
