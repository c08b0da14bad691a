package dev.holdfast.replica.snapshot;

import dev.holdfast.replica.ReplicaConfig;
import java.time.Duration;

/// Decides when the next snapshot is due: when a restart would take too long to apply again what
/// came after the last one. It counts requests, their bytes, and the CPU time of applying them,
/// because one small request may make a million names live. Time spent waiting for a CPU does not
/// count: a restart does not repeat it.
///
/// When the store is idle, a quarter of these limits is enough, because a snapshot disturbs no one
/// then.
final class SnapshotSchedule {

  /// Applying that a restart may have to do over again.
  static final Duration APPLYING = Duration.ofSeconds(5);

  /// A snapshot of a large store takes long itself: as often as this must fit into the applying
  /// between two of them, so that they never take more than a fair share of a machine.
  private static final int SNAPSHOTS_PER_APPLYING = 2;

  /// Under load, a snapshot that takes more CPU time than this is not due by the number of
  /// requests. Small writes reach that number long before [#APPLYING], and snapshots would take a
  /// third as much CPU time as the writes themselves. A number below the default always counts,
  /// because the operator has asked for more snapshots.
  static final Duration COSTLY = Duration.ofMillis(300);

  private static final int PARTS_AT_REST = 4;

  private final ReplicaConfig.Retention retention;
  private final int nodes;
  private int place;
  private long requests;
  private long bytes;
  private long applyingNanos;
  private boolean atRest;

  /// Nodes apply the same log at the same time, and writing a snapshot takes much of a machine. So
  /// their first ones are due at different figures, and at most times one of them writes while the
  /// others go on.
  ///
  /// @param place of this node among all of them, from 0
  SnapshotSchedule(ReplicaConfig.Retention retention, int place, int nodes) {
    this.retention = retention;
    this.place = place;
    this.nodes = nodes;
  }

  /// @param nanos that applying took of a CPU
  synchronized void applied(int moreRequests, long moreOctets, long nanos) {
    requests += moreRequests;
    bytes += moreOctets;
    applyingNanos += nanos;
    atRest = false;
  }

  /// Whether a snapshot is due. Called regularly: the store is idle if nothing was applied since
  /// the last call. If one is due, the counts begin again.
  ///
  /// @param lastTook the CPU time of writing the last snapshot
  synchronized boolean take(Duration lastTook) {
    long applying = Math.max(APPLYING.toNanos(), SNAPSHOTS_PER_APPLYING * lastTook.toNanos());
    boolean lowered =
        retention.snapshotChanges() < ReplicaConfig.Retention.DEFAULT.snapshotChanges();
    boolean countsRequests = lowered || atRest || lastTook.compareTo(COSTLY) <= 0;
    boolean due =
        (countsRequests && requests >= enough(retention.snapshotChanges()))
            || bytes >= enough(retention.snapshotBytes())
            || applyingNanos >= enough(applying);
    atRest = true;
    if (due) {
      place = 0;
      requests = 0;
      bytes = 0;
      applyingNanos = 0;
    }
    return due;
  }

  private long enough(long most) {
    return atRest ? Math.ceilDiv(most, PARTS_AT_REST) : most * (nodes - place) / nodes;
  }
}
