package dev.holdfast.dns.review;

import dev.holdfast.record.DomainName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/// Finds names that lead back to themselves. It follows each name once, and without recursion,
/// because a chain can be as long as its file.
final class Loops {

  private record Step(DomainName name, Iterator<DomainName> targets) {}

  private Loops() {}

  /// Returns one name of each loop, with its target in that loop.
  static Map<DomainName, DomainName> among(
      Iterable<DomainName> names, Function<DomainName, List<DomainName>> targets) {
    Map<DomainName, DomainName> loops = new HashMap<>();
    Set<DomainName> seen = new HashSet<>();
    Set<DomainName> onPath = new HashSet<>();
    Deque<Step> path = new ArrayDeque<>();
    Consumer<DomainName> enter =
        name -> {
          if (seen.add(name)) {
            onPath.add(name);
            path.push(new Step(name, targets.apply(name).iterator()));
          }
        };
    for (DomainName start : names) {
      enter.accept(start);
      while (!path.isEmpty()) {
        Step last = path.getFirst();
        if (last.targets().hasNext()) {
          DomainName next = last.targets().next();
          if (onPath.contains(next)) {
            loops.putIfAbsent(last.name(), next);
          }
          enter.accept(next);
        } else {
          onPath.remove(path.pop().name());
        }
      }
    }
    return loops;
  }
}
