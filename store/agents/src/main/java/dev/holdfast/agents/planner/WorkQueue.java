package dev.holdfast.agents.planner;

import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// A queue of names to compare, each at most once, the oldest first. Any thread may call any
/// method.
final class WorkQueue {

  private Set<DomainName> names = new LinkedHashSet<>();

  synchronized void add(Collection<DomainName> more) {
    // Sorted, so that the simulation takes the same steps in every run.
    more.stream().sorted().forEach(names::add);
  }

  synchronized void add(DomainName owner) {
    names.add(owner);
  }

  /// Removes and returns up to `most` names.
  synchronized List<DomainName> take(int most) {
    List<DomainName> taken = new ArrayList<>();
    for (Iterator<DomainName> rest = names.iterator(); rest.hasNext() && taken.size() < most; ) {
      taken.add(rest.next());
      rest.remove();
    }
    if (names.isEmpty() && !taken.isEmpty()) {
      // A hash table does not shrink, and the first comparison queues every name.
      names = new LinkedHashSet<>();
    }
    return taken;
  }

  synchronized boolean has(DomainName owner) {
    return names.contains(owner);
  }

  synchronized int size() {
    return names.size();
  }
}
