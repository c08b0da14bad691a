package dev.holdfast.replica.ratis;

import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.storage.DamagedSnapshotException;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.NodeDirectory;
import dev.holdfast.replica.storage.Snapshot;
import dev.holdfast.replica.storage.SnapshotDirectory;
import dev.holdfast.replica.storage.StorageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The data that a node starts from: the newest readable snapshot, provided that the log continues
/// from it without a gap. Together, snapshot and log must reach at least as far as the node had
/// applied and synced; otherwise acknowledged entries are lost.
///
/// @param formatVersion of the state
/// @param snapshot the one whose state this is; none where the log reaches back to the beginning
/// @param terms the last entry of each term that snapshot and log hold, as far as the log reaches
///   back, in order
public record Recovery(
    State state, int formatVersion, Optional<Snapshot> snapshot, List<LogPosition> terms) {

  public Recovery {
    terms = List.copyOf(terms);
  }

  private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

  private static final String REJOIN =
      "; restore it from this node's own disk, or " + StorageException.RECOVERY_HINT;

  /// @param applied the last position that this node is known to have applied
  /// @throws StorageException if log and snapshots are incomplete
  public static Recovery run(
      NodeDirectory directory, SnapshotDirectory snapshots, Optional<LogPosition> applied) {
    OptionalLong synced = syncedMark(directory);
    Optional<LogCheck.Extent> log = LogCheck.run(directory.raftCurrent(), applied, synced);
    Recovery recovered = newestReadable(snapshots, log);
    applied.ifPresent(it -> requireReach(directory, recovered, "applied", it.index()));
    synced.ifPresent(index -> requireReach(directory, recovered, "synced", index));
    log.filter(recovered::isPast).ifPresent(needless -> dropLog(directory, needless));
    return recovered;
  }

  private static OptionalLong syncedMark(NodeDirectory directory) {
    try {
      return SyncedMark.read(directory);
    } catch (IOException e) {
      throw new StorageException(
          "the Raft log in %s cannot be read: %s".formatted(directory.raftCurrent(), e), e);
    }
  }

  private boolean isPast(LogCheck.Extent log) {
    return snapshot.filter(it -> it.at().index() > log.last()).isPresent();
  }

  /// Deletes a log that ends before the snapshot. A node has such a log if it fetched a snapshot
  /// and stopped before Ratis had purged the log.
  ///
  /// The defect is that `SegmentedRaftLog.loadLogSegments` purges only closed segments in this
  /// case. It would keep the open one, and then refuse every entry after the snapshot because of
  /// the gap.
  private static void dropLog(NodeDirectory directory, LogCheck.Extent log) {
    try {
      LogSegments.in(directory.raftCurrent()).delete();
      directory.syncRaft();
      LOG.info(
          "The Raft log, entries {} to {}, was dropped: the snapshot is newer than all of it",
          log.first(),
          log.last());
    } catch (IOException e) {
      throw new StorageException(
          "the Raft log in %s, which a snapshot has made obsolete, cannot be deleted: %s"
              .formatted(directory.raftCurrent(), e),
          e);
    }
  }

  private static Recovery newestReadable(
      SnapshotDirectory snapshots, Optional<LogCheck.Extent> log) {
    List<Snapshot> damaged = new ArrayList<>();
    List<String> reasons = new ArrayList<>();
    for (Snapshot snapshot : snapshots.newestFirst()) {
      try {
        SnapshotDirectory.Content content = snapshots.content(snapshot);
        requireNoGap(Optional.of(snapshot), log, reasons);
        damaged.forEach(snapshots::putAside);
        return new Recovery(
            content.state(),
            content.header().formatVersion(),
            Optional.of(snapshot),
            terms(Optional.of(snapshot), log));
      } catch (DamagedSnapshotException e) {
        LOG.error("{}; an older one is tried", e.getMessage());
        damaged.add(snapshot);
        reasons.add(e.getMessage());
      }
    }
    requireNoGap(Optional.empty(), log, reasons);
    damaged.forEach(snapshots::putAside);
    return new Recovery(
        State.begunIn(Formats.OLDEST),
        Formats.OLDEST,
        Optional.empty(),
        terms(Optional.empty(), log));
  }

  private static List<LogPosition> terms(
      Optional<Snapshot> snapshot, Optional<LogCheck.Extent> log) {
    Optional<LogPosition> newer =
        snapshot
            .map(Snapshot::at)
            .filter(at -> log.filter(it -> it.last() >= at.index()).isEmpty());
    return newer.map(List::of).orElseGet(() -> log.map(LogCheck.Extent::terms).orElse(List.of()));
  }

  /// The last entry that snapshot and log hold; empty where there is neither.
  public Optional<LogPosition> end() {
    return terms.isEmpty() ? Optional.empty() : Optional.of(terms.getLast());
  }

  /// The log must hold the entry after the snapshot, or, behind the newest snapshot, nothing at
  /// all.
  private static void requireNoGap(
      Optional<Snapshot> snapshot, Optional<LogCheck.Extent> log, List<String> reasons) {
    long next = snapshot.map(it -> it.at().index() + 1).orElse(0L);
    boolean reaches = log.map(it -> it.first() <= next).orElse(reasons.isEmpty());
    if (!reaches) {
      reasons.addFirst(
          log.map(it -> "the Raft log begins with entry %d".formatted(it.first()))
              .orElse("the Raft log is empty"));
      throw new StorageException(
          "entry %d is in no snapshot that can be read and not in the log: %s%s"
              .formatted(next, String.join("; ", reasons), REJOIN));
    }
  }

  private static void requireReach(
      NodeDirectory directory, Recovery recovered, String done, long index) {
    long reach = recovered.end().map(LogPosition::index).orElse(-1L);
    if (index > reach) {
      throw new StorageException(
          "the Raft log in %s ends with entry %d, but this node had %s entry %d: a part of the log is gone%s"
              .formatted(directory.raftCurrent(), reach, done, index, REJOIN));
    }
  }
}
