package dev.holdfast.server.watch;

import dev.holdfast.replica.Replica;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// The most recent changes that this node has applied, within a limit. The last change is always
/// kept.
///
/// The apply thread only adds here and never waits. Watches read at their own speed, and fail when
/// the change they need next has been dropped. [WatchRegistry] wakes them.
public final class RecentChanges {

  /// @param entries counted once, because the contents of an old change are slow to read again
  private record Kept(Change change, long entries) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition grown = lock.newCondition();
  private final NavigableMap<Long, Kept> byRevision = new TreeMap<>();
  private final int revisionLimit;
  private final int entryLimit;
  private boolean begun;
  private boolean closed;
  private long base;
  private long last;
  private long entries;
  private long gaps;

  /// @param revisionLimit how many changes to keep
  /// @param entryLimit how many endpoints and plans they may touch together: see [Change#entries]
  public RecentChanges(int revisionLimit, int entryLimit) {
    this.revisionLimit = revisionLimit;
    this.entryLimit = entryLimit;
  }

  /// Sets the node's revision, in case it has not applied anything yet.
  public void beginAt(long revision) {
    lock.lock();
    try {
      if (!begun) {
        begun = true;
        base = revision;
        last = revision;
      }
    } finally {
      lock.unlock();
    }
  }

  /// Adds an applied step. It is called for every step since the process started, so the steps that
  /// a restart replays after the newest snapshot are kept too.
  public void add(Replica.Step step) {
    beginAt(step.before().revision());
    Change change = Change.of(step);
    lock.lock();
    try {
      if (step.before().revision() != last) {
        startAgainAt(step.before().revision());
      }
      last = step.after().revision();
      if (!change.isEmpty()) {
        Kept kept = new Kept(change, change.entries());
        byRevision.put(change.revision(), kept);
        entries += kept.entries();
        forgetOldest();
      }
      grown.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Starts anew after a snapshot, because this node has not seen the changes between `last` and
  /// `revision`.
  private void startAgainAt(long revision) {
    byRevision.clear();
    entries = 0;
    base = revision;
    gaps++;
  }

  private void forgetOldest() {
    while (byRevision.size() > 1 && (byRevision.size() > revisionLimit || entries > entryLimit)) {
      Map.Entry<Long, Kept> oldest = byRevision.pollFirstEntry();
      entries -= oldest.getValue().entries();
      base = oldest.getKey();
    }
  }

  /// The change after `revision`, without waiting for one.
  NextChange after(long revision) {
    lock.lock();
    try {
      if (closed) {
        return new NextChange.Closed();
      }
      if (revision < base) {
        return new NextChange.Forgotten(base + 1);
      }
      Map.Entry<Long, Kept> next = byRevision.higherEntry(revision);
      return next == null
          ? new NextChange.Nothing(Math.max(revision, last))
          : new NextChange.Next(next.getValue().change());
    } finally {
      lock.unlock();
    }
  }

  /// Waits until the node's revision is above `revision`, but at most for `timeout`.
  public void awaitAfter(long revision, Duration timeout) {
    lock.lock();
    try {
      long nanos = timeout.toNanos();
      while (last <= revision && !closed && nanos > 0) {
        nanos = grown.awaitNanos(nanos);
      }
    } catch (InterruptedException _) {
      // The caller sees no new change, and finds its interrupt flag set.
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }

  /// The latest revision that this node has applied.
  long last() {
    lock.lock();
    try {
      return last;
    } finally {
      lock.unlock();
    }
  }

  /// Whether the changes right after `revision` are no longer remembered.
  public boolean hasForgotten(long revision) {
    return after(revision) instanceof NextChange.Forgotten;
  }

  /// How often a snapshot made this node skip changes.
  public long gaps() {
    lock.lock();
    try {
      return gaps;
    } finally {
      lock.unlock();
    }
  }

  /// No more changes will come.
  public void end() {
    lock.lock();
    try {
      closed = true;
      grown.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
