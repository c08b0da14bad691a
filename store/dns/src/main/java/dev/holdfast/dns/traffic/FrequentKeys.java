package dev.holdfast.dns.traffic;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/// Counts the most frequent keys of a stream in a table of bounded size, as lossy counting does.
///
/// A full table loses the half of its keys with the lowest rank. The rank of a key is its count
/// plus the highest rank that had been removed when the key was added. So a key that becomes
/// frequent late still replaces earlier ones, and a key with more than 2 / capacity of the stream
/// is always in the table.
final class FrequentKeys<K> {
  private final int capacity;
  private final Map<K, Counter> counters = new HashMap<>();
  private long highestRemovedRank;

  private static final class Counter {
    private long count;
    private long rank;
  }

  FrequentKeys(int capacity) {
    this.capacity = capacity;
  }

  /// Adds a sample that stands for `weight` queries.
  ///
  /// The first sample of a key counts as only one query. Otherwise each sampled name of a flood of
  /// random names would seem to have been asked for hundreds of times.
  void add(K key, int weight) {
    Counter counter = counters.get(key);
    if (counter == null) {
      if (counters.size() == capacity) {
        shrinkTo(capacity / 2);
      }
      counter = new Counter();
      counter.rank = highestRemovedRank;
      counters.put(key, counter);
    }
    counter.count += counter.count == 0 ? 1 : weight;
    counter.rank += weight;
  }

  /// Keeps only the `most` keys with the highest rank.
  void shrinkTo(int most) {
    if (counters.size() > most) {
      long[] ranks =
          counters.values().stream().mapToLong(counter -> counter.rank).sorted().toArray();
      highestRemovedRank = ranks[ranks.length - most - 1];
      counters.values().removeIf(counter -> counter.rank < highestRemovedRank);
      Iterator<Counter> rest = counters.values().iterator();
      while (counters.size() > most) {
        if (rest.next().rank == highestRemovedRank) {
          rest.remove();
        }
      }
    }
  }

  boolean hasLostKeys() {
    return highestRemovedRank > 0;
  }

  /// A copy of the counts, in no order.
  List<Map.Entry<K, Long>> counts() {
    List<Map.Entry<K, Long>> counts = new ArrayList<>(counters.size());
    counters.forEach((key, counter) -> counts.add(Map.entry(key, counter.count)));
    return counts;
  }
}
