package dev.holdfast.protocol.refresh;

import dev.holdfast.backend.Verdicts;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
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
      definition.checks().forEach(check -> add(byCheck, hash(check.key()), definition));
    }
  }

  /// Returns the checks of the definition if it has lost its last name.
  List<String> remove(DomainName owner, Definition definition) {
    if (definition.isEmpty() || !remove(byDefinition, definition, owner)) {
      return List.of();
    }
    List<String> keys = definition.checks().stream().map(HealthCheck::key).toList();
    keys.forEach(key -> remove(byCheck, hash(key), definition));
    return keys;
  }

  /// Checks that differ only in their schedules can stand in for each other.
  private static int hash(String key) {
    return HealthCheck.withoutSchedule(key).hashCode();
  }

  /// Whether a name has this check, or has it with another schedule and without a verdict.
  boolean needsVerdict(String key, Verdicts verdicts) {
    return byCheck.getOrDefault(hash(key), Set.of()).stream()
        .flatMap(it -> it.checks().stream())
        .map(HealthCheck::key)
        .anyMatch(used ->
            used.equals(key) || hash(used) == hash(key) && verdicts.ballots(used).isEmpty());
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
    return byCheck.getOrDefault(hash(key), Set.of()).stream()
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
