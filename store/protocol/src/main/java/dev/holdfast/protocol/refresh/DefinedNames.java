package dev.holdfast.protocol.refresh;

import dev.holdfast.backend.Verdicts;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.CheckKey;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The names that have a definition, by that definition and by its checks.
final class DefinedNames {
  /// The names of one definition. Hashing a definition takes long, so checks lead straight here.
  private static final class Group {
    final Definition definition;
    Set<DomainName> names = Set.of();

    Group(Definition definition) {
      this.definition = definition;
    }
  }

  private final Map<Definition, Group> byDefinition = new LinkedHashMap<>();

  /// The keys of checks are long, so only their hashes are kept. A collision costs a needless
  /// check.
  private final Map<Integer, Set<Group>> byCheck = new HashMap<>();

  void add(DomainName owner, Definition definition) {
    if (definition.isEmpty()) {
      return;
    }
    Group group = byDefinition.computeIfAbsent(definition, Group::new);
    if (group.names.isEmpty()) {
      definition
          .checks()
          .forEach(check ->
              byCheck.merge(hash(check.key()), Set.of(group), (groups, _) -> with(groups, group)));
    }
    group.names = with(group.names, owner);
  }

  /// Returns the checks of the definition if it has lost its last name.
  List<String> remove(DomainName owner, Definition definition) {
    Group group = byDefinition.get(definition);
    if (group == null) {
      return List.of();
    }
    group.names = without(group.names, owner);
    if (!group.names.isEmpty()) {
      return List.of();
    }
    byDefinition.remove(definition);
    List<String> keys = definition.checks().stream().map(HealthCheck::key).toList();
    for (String key : keys) {
      byCheck.computeIfPresent(hash(key), (_, groups) -> without(groups, group));
      byCheck.remove(hash(key), Set.of());
    }
    return keys;
  }

  /// Checks that differ only in their schedules can stand in for each other.
  private static int hash(String key) {
    return CheckKey.parse(key).withoutSchedule().text().hashCode();
  }

  /// Whether a name has this check, or has it with another schedule and may lack a verdict.
  boolean needsVerdict(String key, Verdicts verdicts) {
    return byCheck.getOrDefault(hash(key), Set.of()).stream()
        .flatMap(it -> it.definition.checks().stream())
        .map(HealthCheck::key)
        .anyMatch(
            used -> used.equals(key) || hash(used) == hash(key) && standsIn(key, used, verdicts));
  }

  /// Whether `key` has a ballot for zones whose planners have none on `used`. The ballots of other
  /// zones do not count there.
  private static boolean standsIn(String key, String used, Verdicts verdicts) {
    Set<String> callers = Verdicts.callersOf(verdicts.ballots(used));
    return verdicts.ballots(key).stream()
        .anyMatch(it -> Collections.disjoint(it.callers(), callers));
  }

  /// A single value takes a much smaller set than several do, so this may return another set.
  private static <V> Set<V> with(Set<V> values, V value) {
    if (values.isEmpty()) {
      return Set.of(value);
    }
    Set<V> more = values.size() == 1 ? new LinkedHashSet<>(values) : values;
    more.add(value);
    return more;
  }

  private static <V> Set<V> without(Set<V> values, V value) {
    if (values.size() > 1) {
      values.remove(value);
      return values;
    }
    return values.contains(value) ? Set.of() : values;
  }

  List<DomainName> checkedBy(String key) {
    return namesOf(byCheck.getOrDefault(hash(key), Set.of()));
  }

  List<DomainName> where(Predicate<Definition> test) {
    return namesOf(byDefinition.values().stream().filter(it -> test.test(it.definition)).toList());
  }

  private static List<DomainName> namesOf(Collection<Group> groups) {
    List<DomainName> names = new ArrayList<>(groups.size());
    groups.forEach(it -> names.addAll(it.names));
    return names;
  }
}
