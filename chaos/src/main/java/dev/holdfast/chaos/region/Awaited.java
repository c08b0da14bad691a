package dev.holdfast.chaos.region;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Addresses that every node is to answer with.
///
/// @param reached by node, when it first did
record Awaited(Watched name, Predicate<Set<InetAddress>> wanted, Map<String, Instant> reached) {

  Awaited(Watched name, Predicate<Set<InetAddress>> wanted) {
    this(name, wanted, new ConcurrentHashMap<>());
  }

  void observe(String node, Set<InetAddress> addresses) {
    if (wanted.test(addresses)) {
      reached.putIfAbsent(node, Instant.now());
    }
  }

  boolean isReachedBy(Collection<String> nodes) {
    return reached.keySet().containsAll(nodes);
  }

  Instant last() {
    return reached.values().stream().max(Comparator.naturalOrder()).orElseThrow();
  }
}
