package dev.holdfast.protocol.refresh;

import dev.holdfast.record.DomainName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The names whose refresh is due, in one batch for each cause. The smallest batches go first, so a
/// failover waits for one slice of a large one and not for all of it.
final class RefreshQueue {

  private static final class Batch {
    /// May still list names that have left the batch.
    final Deque<DomainName> names = new ArrayDeque<>();

    int size;
  }

  private final Map<DomainName, Batch> batchOf = new HashMap<>();
  private final List<Batch> batches = new ArrayList<>();

  /// A name that waits already keeps its place, unless the new batch is smaller.
  void add(List<DomainName> names) {
    Batch batch = new Batch();
    for (DomainName owner : names) {
      Batch earlier = batchOf.putIfAbsent(owner, batch);
      if (earlier != null) {
        if (earlier.size <= names.size()) {
          continue;
        }
        earlier.size--;
        batchOf.put(owner, batch);
      }
      batch.names.add(owner);
      batch.size++;
    }
    if (batch.size > 0) {
      batches.add(batch);
    }
  }

  void remove(DomainName owner) {
    Batch batch = batchOf.remove(owner);
    if (batch != null) {
      batch.size--;
    }
  }

  void dropEmptyBatches() {
    batches.removeIf(it -> it.size == 0);
  }

  /// The next names, which stay in the queue until they are removed.
  List<DomainName> first(int most) {
    batches.sort(Comparator.comparingInt(it -> it.size));
    List<DomainName> first = new ArrayList<>();
    for (Batch batch : batches) {
      int start = first.size();
      while (first.size() < most && !batch.names.isEmpty()) {
        DomainName owner = batch.names.removeFirst();
        if (batchOf.get(owner) == batch) {
          first.add(owner);
        }
      }
      first.subList(start, first.size()).reversed().forEach(batch.names::addFirst);
    }
    Collections.sort(first);
    return List.copyOf(first);
  }

  Set<DomainName> names() {
    return batchOf.keySet();
  }

  int size() {
    return batchOf.size();
  }
}
