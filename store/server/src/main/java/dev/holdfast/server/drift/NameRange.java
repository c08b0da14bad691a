package dev.holdfast.server.drift;

import dev.holdfast.access.Scope;
import dev.holdfast.endpoint.Change;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.DriftScan.Entry;
import dev.holdfast.v1.DriftCause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/// What waits and drifts at neighbouring names, from `start` up to the start of the next range.
/// Both sides of a zone cut lie in one range. It refers to no state, zone, endpoint or plan.
///
/// @param readPlans the generations of the plans whose names were read for this range, whether or
///   not they wait
/// @param plans those that wait here, by generation
/// @param ofStore the drift for a scan of the whole store. It also has what a planner wants outside
///   its role, so that somebody notices
/// @param ofZones the drift for the scan of one zone
/// @param differing the names that their newest plan would change, by its generation
/// @param hasReports whether a planner reports a name here, even if that report does not count
/// @param branches see [NameLinks#plannedBranches]
public record NameRange(
    DomainName start,
    Set<Long> readPlans,
    Map<Long, OfPlan> plans,
    Listing ofStore,
    Listing ofZones,
    List<Group<Long, Entry>> differing,
    List<Group<NameRanges.RollBack, DomainName>> rejected,
    List<Group<Change, DomainName>> frozen,
    boolean hasReports,
    Set<DomainName> branches) {

  /// The names at which a plan can still go live, in their order and as the plan lists them.
  ///
  /// @param own those at which no newer plan waits
  /// @param unheld those of `own` that are in a zone and not frozen
  /// @param newer the plans that have the other names
  /// @param trial the last dry run of `unheld`, which ends with this range
  public record OfPlan(
      List<DomainName> waiting,
      List<DomainName> own,
      List<DomainName> unheld,
      Set<Long> newer,
      AtomicReference<Optional<PlanObstacles.Trial>> trial) {}

  /// @param byName one entry for each drifting name
  /// @param groups the same entries by their cause without a dry run, the oldest first. The planned
  ///   entries of a group have the same [Wait]
  record Listing(List<Entry> byName, List<Group<DriftCause, Entry>> groups) {
    static final Listing NONE = new Listing(List.of(), List.of());
  }

  /// Items that have their zone and `key` in common.
  ///
  /// @param lowest the first of their names
  record Group<K, T>(
      K key, Optional<DomainName> apex, DomainName lowest, DomainName highest, List<T> items) {

    /// The items in `scopes`. They are read one by one only if a suffix begins or ends among them.
    List<T> within(List<Scope> scopes, Function<T, DomainName> name) {
      List<DomainName> partly = new ArrayList<>();
      for (Scope scope : scopes) {
        boolean hasAll =
            switch (scope) {
              case Scope.WholeStore() -> true;
              case Scope.OneZone(DomainName zone) -> apex.filter(zone::equals).isPresent();
              case Scope.Suffix(DomainName suffix) ->
                  lowest.isWithin(suffix) && highest.isWithin(suffix);
            };
        if (hasAll) {
          return items;
        }
        if (scope instanceof Scope.Suffix(DomainName suffix)
            && suffix.compareTo(highest) <= 0
            && (suffix.compareTo(lowest) >= 0 || lowest.isWithin(suffix))) {
          partly.add(suffix);
        }
      }
      return partly.isEmpty()
          ? List.of()
          : items.stream()
              .filter(it -> partly.stream().anyMatch(name.apply(it)::isWithin))
              .toList();
    }
  }

  static NameRange empty(DomainName start) {
    return new NameRange(
        start,
        Set.of(),
        Map.of(),
        Listing.NONE,
        Listing.NONE,
        List.of(),
        List.of(),
        List.of(),
        false,
        Set.of());
  }

  boolean isEmpty() {
    return plans.isEmpty() && !hasReports && rejected.isEmpty() && frozen.isEmpty();
  }

  /// Whether a write at `name` makes the range stale. That is so if a plan waits there, on any side
  /// of a zone cut, or if the range has read a rollback from the history of the name.
  boolean waitsAt(DomainName name) {
    for (Group<NameRanges.RollBack, DomainName> group : rejected) {
      if (group.key().plan() == 0 && Collections.binarySearch(group.items(), name) >= 0) {
        return true;
      }
    }
    for (OfPlan plan : plans.values()) {
      List<DomainName> rest = from(name, plan.waiting(), it -> it);
      if (!rest.isEmpty() && rest.getFirst().plain().equals(name)) {
        return true;
      }
    }
    return false;
  }

  /// The items at or after `least`, from a list in the order of their names.
  static <T> List<T> from(DomainName least, List<T> sorted, Function<T, DomainName> name) {
    int low = 0;
    int high = sorted.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (name.apply(sorted.get(middle)).compareTo(least) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return sorted.subList(low, sorted.size());
  }
}
