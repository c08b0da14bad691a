package dev.holdfast.server.watch;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// All watches of this node. A thread of its own finds the watches that each change may match, and
/// wakes only those. So the number of watches does not slow down the thread that applies the log.
///
/// Invariant: every change up to `announced` that may match a watch, and that the watch has not
/// passed, lies in that watch's span.
public final class WatchRegistry implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final RecentChanges changes;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition joined = lock.newCondition();
  private final Set<WatchCursor> all = new HashSet<>();
  private final WatchIndex index = new WatchIndex();
  private final Thread notifier;
  private long announced;
  private long gaps;
  private boolean idle;
  private volatile boolean closed;

  private WatchRegistry(RecentChanges changes) {
    this.changes = changes;
    this.announced = changes.last();
    this.gaps = changes.gaps();
    this.notifier = RepeatedWork.thread("sending changes to watches", () -> !closed, this::run);
  }

  public static WatchRegistry of(RecentChanges changes) {
    WatchRegistry registry = new WatchRegistry(changes);
    registry.notifier.start();
    return registry;
  }

  /// Begins to follow the changes after `revision`.
  public WatchCursor follow(long revision, Set<WatchTarget> interests) {
    lock.lock();
    try {
      if (idle) {
        idle = false;
        announced = changes.last();
        joined.signal();
      }
      WatchCursor cursor =
          new WatchCursor(this, interests, lock.newCondition(), revision, announced);
      all.add(cursor);
      index.add(cursor);
      return cursor;
    } finally {
      lock.unlock();
    }
  }

  void leave(WatchCursor cursor) {
    lock.lock();
    try {
      all.remove(cursor);
      index.remove(cursor);
    } finally {
      lock.unlock();
    }
  }

  NextChange next(WatchCursor cursor, Duration timeout) {
    lock.lock();
    try {
      await(cursor, timeout);
      if (closed) {
        return new NextChange.Closed();
      }
      if (!cursor.hasSomething()) {
        cursor.advance(announced);
        return new NextChange.Nothing(cursor.position());
      }
      NextChange next = changes.after(cursor.before());
      switch (next) {
        case NextChange.Next(Change change) -> cursor.advance(change.revision());
        case NextChange.Nothing(long upTo) -> cursor.advance(upTo);
        case NextChange.Forgotten _, NextChange.Closed _ -> {
          // It ends here.
        }
      }
      return next;
    } finally {
      lock.unlock();
    }
  }

  private void await(WatchCursor cursor, Duration timeout) {
    try {
      long nanos = timeout.toNanos();
      while (!cursor.hasSomething() && !closed && nanos > 0) {
        nanos = cursor.changed().awaitNanos(nanos);
      }
    } catch (InterruptedException _) {
      // The caller sees no new change, and finds its interrupt flag set.
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    if (awaitWatch()) {
      changes.awaitAfter(announced, POLL_INTERVAL);
      announce();
    }
  }

  /// Wakes the watches that the next change may match.
  private void announce() {
    NextChange next = changes.after(announced);
    lock.lock();
    try {
      if (gaps != changes.gaps()) {
        gaps = changes.gaps();
        concernAll();
      }
      switch (next) {
        case NextChange.Next(Change change) -> {
          index.concernedBy(change).forEach(cursor -> cursor.concern(change.revision()));
          announced = change.revision();
        }
        case NextChange.Nothing(long upTo) -> announced = upTo;
        case NextChange.Forgotten _ -> concernAll();
        case NextChange.Closed _ -> close();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Wakes all watches after this thread has missed changes. Each then finds out whether it can
  /// continue.
  private void concernAll() {
    announced = Math.max(announced, changes.last());
    all.forEach(cursor -> cursor.concernAllUpTo(announced));
  }

  /// The thread sleeps while there is no watch, so changes do not wake it. Returns false when this
  /// is closed.
  private boolean awaitWatch() {
    lock.lock();
    try {
      idle = all.isEmpty();
      while (idle && !closed) {
        joined.awaitUninterruptibly();
      }
      return !closed;
    } finally {
      lock.unlock();
    }
  }

  /// Ends all watches; no more changes are sent.
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      joined.signal();
      all.forEach(cursor -> cursor.changed().signal());
    } finally {
      lock.unlock();
    }
  }

  /// Finds the watches that a change may match, without checking every watch.
  private static final class WatchIndex {

    private static final WatchTarget EVERYTHING = new WatchTarget.Everything();
    private static final WatchTarget EVERY_PLAN = new WatchTarget.EveryPlan();

    private final Map<WatchTarget, Set<WatchCursor>> byInterest = new HashMap<>();

    /// The number of targets of each kind: kinds without any are not looked up.
    private final Map<Class<?>, Integer> kinds = new HashMap<>();

    /// How many prefixes there are of each length.
    private final SortedMap<Integer, Integer> prefixLengths = new TreeMap<>();

    void add(WatchCursor cursor) {
      for (WatchTarget interest : cursor.interests()) {
        Set<WatchCursor> cursors = byInterest.computeIfAbsent(interest, _ -> new HashSet<>());
        if (cursors.isEmpty()) {
          count(interest, 1);
        }
        cursors.add(cursor);
      }
    }

    void remove(WatchCursor cursor) {
      for (WatchTarget interest : cursor.interests()) {
        Set<WatchCursor> cursors = byInterest.getOrDefault(interest, Set.of());
        if (cursors.remove(cursor) && cursors.isEmpty()) {
          byInterest.remove(interest);
          count(interest, -1);
        }
      }
    }

    private void count(WatchTarget interest, int more) {
      add(kinds, interest.getClass(), more);
      if (interest instanceof WatchTarget.Prefix(String text)) {
        add(prefixLengths, text.length(), more);
      }
    }

    private static <K> void add(Map<K, Integer> counts, K key, int more) {
      counts.merge(key, more, (one, other) -> one + other == 0 ? null : one + other);
    }

    /// The watches that `change` may match.
    Set<WatchCursor> concernedBy(Change change) {
      Set<WatchCursor> found = Collections.newSetFromMap(new IdentityHashMap<>());
      if (!change.endpoints().isEmpty() || !change.gone().isEmpty()) {
        add(EVERYTHING, found);
      }
      if (change.rules()) {
        add(EVERY_PLAN, found);
      }
      change.endpoints().forEach(it -> endpoint(it.zone(), it.owner(), found));
      change.gone().forEach(it -> endpoint(it.zone(), it.owner(), found));
      change.plans().forEach(it -> plan(it.getPlan().getGeneration(), found));
      return found;
    }

    private void endpoint(DomainName zone, DomainName owner, Set<WatchCursor> found) {
      if (has(WatchTarget.InZone.class)) {
        add(new WatchTarget.InZone(zone), found);
      }
      if (has(WatchTarget.Owner.class)) {
        add(new WatchTarget.Owner(owner), found);
      }
      if (has(WatchTarget.Under.class)) {
        for (Optional<DomainName> at = Optional.of(owner);
            at.isPresent();
            at = at.flatMap(DomainName::parent)) {
          add(new WatchTarget.Under(at.get()), found);
        }
      }
      if (!prefixLengths.isEmpty()) {
        String text = owner.toString();
        for (int length : prefixLengths.headMap(text.length() + 1).keySet()) {
          add(new WatchTarget.Prefix(text.substring(0, length)), found);
        }
      }
    }

    private void plan(long generation, Set<WatchCursor> found) {
      add(EVERY_PLAN, found);
      add(new WatchTarget.OnePlan(generation), found);
    }

    private boolean has(Class<? extends WatchTarget> kind) {
      return kinds.containsKey(kind);
    }

    private void add(WatchTarget interest, Set<WatchCursor> found) {
      found.addAll(byInterest.getOrDefault(interest, Set.of()));
    }
  }
}
