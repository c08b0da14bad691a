package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.AliasRecord;
import dev.holdfast.agents.health.HealthCheck;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The pools that names had in earlier files, until the store has those of the present files. Their
/// backends are still in the answers, so they are still checked. Otherwise a wrong file that a
/// guard holds back would end the fail-over of its names. Any thread may call any method.
final class FormerPools {

  private final Map<DomainName, List<PooledRecordSet>> former = new HashMap<>();

  /// Those that the store has replaced, and that the abort of a roll-out would bring back.
  private final Map<DomainName, List<PooledRecordSet>> restorable = new HashMap<>();

  private SortedTable<DomainName, List<PooledRecordSet>> ofFiles = SortedTable.empty();
  private SortedTable<DomainName, List<PooledRecordSet>> checked = ofFiles;

  synchronized void takeIn(SortedTable<DomainName, List<PooledRecordSet>> next) {
    List<DomainName> changed = new ArrayList<>();
    ofFiles.differences(
        next,
        (owner, was, is) -> {
          changed.add(owner);
          List<PooledRecordSet> old =
              was.orElse(List.of()).stream().filter(set -> !AliasRecord.is(set)).toList();
          if (!old.isEmpty() && !checks(is.orElse(List.of())).containsAll(checks(old))) {
            former.putIfAbsent(owner, old);
          }
        });
    ofFiles = next;
    update(changed);
  }

  private static Set<HealthCheck> checks(List<PooledRecordSet> sets) {
    Set<HealthCheck> checks = new HashSet<>();
    sets.forEach(set -> checks.addAll(set.checks()));
    return checks;
  }

  /// Ends the checks of a name's former pools.
  ///
  /// @param judgedBy the pools of the files with which the name was compared. If the files have
  ///   changed since, the name is compared again
  /// @param mayReturn the pools that an abort would restore, whose checks go on
  synchronized void forget(
      DomainName owner, SortedTable<DomainName, List<PooledRecordSet>> judgedBy, Pools mayReturn) {
    if (judgedBy.get(owner) != ofFiles.get(owner)) {
      return;
    }
    Optional<List<PooledRecordSet>> earlier = Optional.ofNullable(former.remove(owner));
    Optional<List<PooledRecordSet>> kept = Optional.ofNullable(restorable.remove(owner));
    Stream.concat(earlier.stream(), kept.stream())
        .filter(sets -> PooledRecordSet.stored(sets).equals(mayReturn))
        .findFirst()
        .ifPresent(sets -> restorable.put(owner, sets));
    if (earlier.isPresent() || !restorable.containsKey(owner)) {
      update(List.of(owner));
    }
  }

  private void update(List<DomainName> owners) {
    if (former.isEmpty() && restorable.isEmpty()) {
      checked = ofFiles;
      return;
    }
    for (DomainName owner : owners) {
      List<PooledRecordSet> all =
          Stream.concat(at(owner).stream(), ofFiles.getOrDefault(owner, List.of()).stream())
              .toList();
      checked = all.isEmpty() ? checked.minus(owner) : checked.plus(owner, all);
    }
  }

  synchronized List<PooledRecordSet> at(DomainName owner) {
    List<PooledRecordSet> earlier = former.getOrDefault(owner, List.of());
    return restorable.containsKey(owner)
        ? Stream.concat(earlier.stream(), restorable.get(owner).stream()).toList()
        : earlier;
  }

  /// The pools of the files together with the former ones; the same object while they are the same.
  synchronized SortedTable<DomainName, List<PooledRecordSet>> checked() {
    return checked;
  }
}
