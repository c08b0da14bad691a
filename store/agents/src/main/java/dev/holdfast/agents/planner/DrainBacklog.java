package dev.holdfast.agents.planner;

import dev.holdfast.record.DomainName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/// The names of large drains that wait for their turn, in parts of one plan each. A planner takes
/// one part at a time, so that a fail-over waits for one such plan and not for the whole drain.
///
/// Each planner takes the parts in an order of its own. It skips what another planner has planned
/// already, so they share the work instead of repeating it. Any thread may call any method.
final class DrainBacklog {

  private final int partNames;
  private final Random order;
  private final Deque<List<DomainName>> parts = new ArrayDeque<>();

  /// @param planner its name, which decides the order
  DrainBacklog(String planner, int partNames) {
    this.partNames = partNames;
    // Similar seeds give similar first numbers, and names of planners often differ in one digit.
    this.order = new Random(new SplittableRandom(planner.hashCode()).nextLong());
  }

  /// Returns the part of `names` that is planned first, and keeps the others.
  synchronized List<DomainName> firstPartOf(List<DomainName> names) {
    if (names.size() <= partNames) {
      return names;
    }
    List<List<DomainName>> split = new ArrayList<>();
    for (int from = 0; from < names.size(); from += partNames) {
      split.add(names.subList(from, Math.min(names.size(), from + partNames)));
    }
    Collections.shuffle(split, order);
    parts.addAll(split.subList(1, split.size()));
    return split.getFirst();
  }

  /// Removes and returns the next part; no names if there is none.
  synchronized List<DomainName> nextPart() {
    return parts.isEmpty() ? List.of() : parts.removeFirst();
  }

  synchronized boolean isEmpty() {
    return parts.isEmpty();
  }
}
