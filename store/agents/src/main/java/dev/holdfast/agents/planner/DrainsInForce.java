package dev.holdfast.agents.planner;

import dev.holdfast.access.Scope;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drain.Drain;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The drains as a planner has last read them.
record DrainsInForce(List<Drain> all) {

  static final DrainsInForce NONE = new DrainsInForce(List.of());

  /// Which addresses are drained at a name.
  ///
  /// @param zone of the store that the name is in
  Predicate<Rdata> at(DomainName owner, Optional<DomainName> zone) {
    return address -> {
      for (Drain drain : all) {
        if (drain.holds(address)
            && drain.scopes().stream().anyMatch(scope -> covers(scope, owner, zone))) {
          return true;
        }
      }
      return false;
    };
  }

  private static boolean covers(Scope scope, DomainName owner, Optional<DomainName> zone) {
    return switch (scope) {
      case Scope.WholeStore() -> true;
      case Scope.OneZone(DomainName apex) -> zone.filter(apex::equals).isPresent();
      case Scope.Suffix(DomainName suffix) -> owner.isWithin(suffix);
    };
  }

  private static boolean mayCover(Scope scope, DomainName owner) {
    return scope instanceof Scope.OneZone(DomainName apex)
        ? owner.isWithin(apex)
        : covers(scope, owner, Optional.empty());
  }

  /// The names of the files that a drain concerns which has begun or ended since `before`. Only the
  /// store has the zone of a name, so names of a zone within a drained zone are among them.
  List<DomainName> concernedSince(
      DrainsInForce before, SortedTable<DomainName, List<PooledRecordSet>> pools) {
    List<Drain> changed =
        Stream.concat(
                all.stream().filter(drain -> !before.all.contains(drain)),
                before.all.stream().filter(drain -> !all.contains(drain)))
            .toList();
    List<DomainName> names = new ArrayList<>();
    if (!changed.isEmpty()) {
      pools.forEach((owner, sets) -> {
        if (changed.stream().anyMatch(drain -> concerns(drain, owner, sets))) {
          names.add(owner);
        }
      });
    }
    return names;
  }

  private static boolean concerns(Drain drain, DomainName owner, List<PooledRecordSet> sets) {
    return drain.scopes().stream().anyMatch(scope -> mayCover(scope, owner))
        && sets.stream().anyMatch(set -> set.hasAddress(drain::holds));
  }
}
