package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Selects which of the waiting changes an enactor writes next to a target that limits the rate of
/// changes.
///
/// The turns alternate between the newest generation and the generation with the fewest waiting
/// endpoints. A failover is the newest one when it arrives, and is smaller than a large plan that
/// follows it. So it overtakes large plans of all zones in both cases.
final class Backlog {

  /// A turn with fewer endpoints is filled up with others, because each request costs changes of
  /// markers too.
  private static final int MIN = 10;

  private boolean newestIsNext = true;

  /// @param changes in the order in which they are to be written
  record Turn(DomainName zone, List<TargetChange> changes) {}

  /// @param waiting by zone; at least one zone has a change
  Turn next(Map<DomainName, Collection<TargetChange>> waiting) {
    long generation = nextGeneration(waiting);
    DomainName zone =
        waiting.keySet().stream()
            .filter(one -> waiting.get(one).stream().anyMatch(it -> it.generation() == generation))
            .findFirst()
            .orElseThrow();
    // Names with the same marker have similar hashes, so that a turn changes few markers.
    Map<String, List<TargetChange>> byHash = new TreeMap<>();
    List<TargetChange> others = new ArrayList<>();
    for (TargetChange change : waiting.get(zone)) {
      if (change.generation() == generation) {
        byHash.computeIfAbsent(Markers.hash(change.owner()), _ -> new ArrayList<>()).add(change);
      } else if (others.size() < MIN) {
        others.add(change);
      }
    }
    List<TargetChange> changes = new ArrayList<>();
    byHash.values().forEach(changes::addAll);
    changes.addAll(others.subList(0, Math.clamp(MIN - (long) changes.size(), 0, others.size())));
    return new Turn(zone, changes);
  }

  private long nextGeneration(Map<DomainName, Collection<TargetChange>> waiting) {
    Map<Long, Integer> sizes = new HashMap<>();
    waiting.values().stream()
        .flatMap(Collection::stream)
        .forEach(change -> sizes.merge(change.generation(), 1, Integer::sum));
    Comparator<Long> newest = Comparator.reverseOrder();
    Comparator<Long> smallest =
        Comparator.<Long, Integer>comparing(sizes::get).thenComparing(newest);
    Comparator<Long> order = newestIsNext ? newest : smallest;
    newestIsNext = !newestIsNext;
    return sizes.keySet().stream().min(order).orElseThrow();
  }
}
