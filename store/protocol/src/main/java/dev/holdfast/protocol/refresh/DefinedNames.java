package dev.holdfast.protocol.refresh;

import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Definition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The names that have a definition, by that definition and by its checks.
final class DefinedNames {
  private final Map<Definition, Set<DomainName>> byDefinition = new LinkedHashMap<>();

  /// The keys of checks are long, so only their hashes are kept. A collision costs a needless look.
  private final Map<Integer, Set<Definition>> byCheck = new HashMap<>();

  void add(DomainName owner, Definition definition) {
    if (!definition.isEmpty() && add(byDefinition, definition, owner)) {
      definition.checks().forEach(check -> add(byCheck, check.key().hashCode(), definition));
    }
  }

  void remove(DomainName owner, Definition definition) {
    if (!definition.isEmpty() && remove(byDefinition, definition, owner)) {
      definition.checks().forEach(check -> remove(byCheck, check.key().hashCode(), definition));
    }
  }

  /// Returns whether the key is new. A single value takes a much smaller set than several do.
  private static <K, V> boolean add(Map<K, Set<V>> map, K key, V value) {
    Set<V> values = map.putIfAbsent(key, Set.of(value));
    if (values == null) {
      return true;
    }
    if (values.size() == 1) {
      values = new LinkedHashSet<>(values);
      map.put(key, values);
    }
    values.add(value);
    return false;
  }

  /// Returns whether the key has lost its last value.
  private static <K, V> boolean remove(Map<K, Set<V>> map, K key, V value) {
    Set<V> values = map.getOrDefault(key, Set.of());
    if (values.size() > 1) {
      values.remove(value);
      return false;
    }
    return values.contains(value) && map.remove(key) != null;
  }

  List<DomainName> checkedBy(String key) {
    return byCheck.getOrDefault(key.hashCode(), Set.of()).stream()
        .flatMap(it -> byDefinition.get(it).stream())
        .toList();
  }

  List<DomainName> where(Predicate<Definition> test) {
    return byDefinition.entrySet().stream()
        .filter(it -> test.test(it.getKey()))
        .flatMap(it -> it.getValue().stream())
        .toList();
  }
}
