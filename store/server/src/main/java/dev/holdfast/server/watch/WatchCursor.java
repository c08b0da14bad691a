package dev.holdfast.server.watch;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.Condition;

/// The position of one watch in the changes, and the span of revisions that may match it. A node
/// keeps nothing else for a watch, however slow its receiver is.
///
/// Its fields are guarded by the lock of [WatchRegistry].
public final class WatchCursor implements AutoCloseable {

  private final WatchRegistry watches;
  private final Set<WatchTarget> interests;
  private final Condition changed;

  /// All changes up to here have been returned or do not match.
  private long position;

  /// The span of revisions that may match; empty where it ends at or before `position`.
  private long from;

  private long to;

  WatchCursor(
      WatchRegistry watches,
      Set<WatchTarget> interests,
      Condition changed,
      long after,
      long known) {
    this.watches = watches;
    this.interests = Set.copyOf(interests);
    this.changed = changed;
    this.position = after;
    this.from = after + 1;
    this.to = known;
  }

  Set<WatchTarget> interests() {
    return interests;
  }

  /// The next change that may match; waits for one at most `timeout`.
  public NextChange next(Duration timeout) {
    return watches.next(this, timeout);
  }

  /// Notes that the change at `revision` may match, and wakes the watch.
  void concern(long revision) {
    if (revision > position) {
      if (to <= position) {
        from = revision;
      }
      to = revision;
      changed.signal();
    }
  }

  /// The changes up to `revision` are unknown, so each of them may match.
  void concernAllUpTo(long revision) {
    if (revision > position) {
      from = Math.min(from, position + 1);
      if (to <= position) {
        from = position + 1;
      }
      to = revision;
    }
    changed.signal();
  }

  boolean hasSomething() {
    return to > position;
  }

  /// The revision after which to look for the next match, if there is one.
  long before() {
    return Math.max(position, from - 1);
  }

  /// Notes that all changes up to `revision` have been handled.
  void advance(long revision) {
    position = Math.max(position, revision);
  }

  long position() {
    return position;
  }

  Condition changed() {
    return changed;
  }

  @Override
  public void close() {
    watches.leave(this);
  }
}
