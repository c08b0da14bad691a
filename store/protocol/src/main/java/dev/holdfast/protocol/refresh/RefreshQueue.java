package dev.holdfast.protocol.refresh;

import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The names whose refresh is due, in one batch for each cause. The smallest batches go first, so a
/// fail-over waits for one slice of a large one and not for all of it.
final class RefreshQueue {
  private final Map<DomainName, Set<DomainName>> batchOf = new HashMap<>();
  private final List<Set<DomainName>> batches = new ArrayList<>();

  /// A name that waits already keeps its place, unless the new batch is smaller.
  void add(List<DomainName> names) {
    Set<DomainName> batch = new LinkedHashSet<>();
    for (DomainName owner : names) {
      if (!batchOf.containsKey(owner) || batchOf.get(owner).size() > names.size()) {
        remove(owner);
        batch.add(owner);
        batchOf.put(owner, batch);
      }
    }
    if (!batch.isEmpty()) {
      batches.add(batch);
    }
  }

  void remove(DomainName owner) {
    Set<DomainName> batch = batchOf.remove(owner);
    if (batch != null) {
      batch.remove(owner);
    }
  }

  void dropEmptyBatches() {
    batches.removeIf(Set::isEmpty);
  }

  /// The next names, which stay in the queue until they are removed.
  List<DomainName> first(int most) {
    batches.sort(Comparator.comparingInt(Set::size));
    return batches.stream().flatMap(Set::stream).limit(most).sorted().toList();
  }

  int size() {
    return batchOf.size();
  }
}
