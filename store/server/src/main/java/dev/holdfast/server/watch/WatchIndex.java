package dev.holdfast.server.watch;

import dev.holdfast.record.DomainName;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Finds the watches that a change may match, without checking every watch.
final class WatchIndex {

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
