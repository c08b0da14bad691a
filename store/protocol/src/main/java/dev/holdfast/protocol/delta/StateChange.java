package dev.holdfast.protocol.delta;

import dev.holdfast.access.Access;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drain.Drain;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.drift.Planners;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.outside.Targets;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.record.DomainName;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rejection.Rejections;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// One kind of difference between two states. A [StateDelta] has each kind at most once, and each
/// [ZoneChange] at most once for a zone.
///
/// Large parts of the state are compared by identity. So a change may be reported although the part
/// is equal, as after the installation of a snapshot, but no change is ever left out.
public sealed interface StateChange
    permits ZoneChange,
        HealthChanged,
        StateChange.RulesChanged,
        StateChange.PlansChanged,
        StateChange.FreezesChanged,
        StateChange.OverridesChanged,
        StateChange.DrainsChanged,
        StateChange.RolesChanged,
        StateChange.TokensChanged,
        StateChange.PlannersChanged,
        StateChange.SourcesChanged,
        StateChange.RejectionsChanged,
        StateChange.ProvidersChanged,
        StateChange.CommandsRecorded,
        StateChange.ClockMoved {

  /// The format version or a limit has changed.
  record RulesChanged(Rules before, Rules after) implements StateChange {
    public boolean changesFormat() {
      return before.format() != after.format();
    }
  }

  /// A plan was opened, staged, sealed or cleaned, or its effect on a zone was counted.
  record PlansChanged(Plans before, Plans after) implements StateChange {

    /// The sealed plans that only the second state has, newest first. A sealed plan that was
    /// replaced by another version of itself is both here and in [#unsealed].
    public List<Plan.Sealed> sealed() {
      return sealedOnlyIn(after, before);
    }

    /// The sealed plans that only the first state has, newest first.
    public List<Plan.Sealed> unsealed() {
      return sealedOnlyIn(before, after);
    }

    private static List<Plan.Sealed> sealedOnlyIn(Plans one, Plans other) {
      return one.byGeneration() == other.byGeneration()
          ? List.of()
          : one.sealedNewestFirst().stream()
              .filter(it -> other.byGeneration().get(it.generation()) != it)
              .toList();
    }
  }

  /// A freeze has begun or ended, or was replaced by another.
  record FreezesChanged(Freezes before, Freezes after) implements StateChange {

    /// Whether the freeze of the whole store has changed.
    public boolean changesStore() {
      return !before.store().equals(after.store());
    }

    /// Visits the apexes of the zones whose own freeze has changed.
    public void forEachZone(Consumer<DomainName> visitor) {
      before.zones().differences(after.zones(), (apex, _, _) -> visitor.accept(apex));
    }

    /// Visits the names whose own freeze has changed.
    public void forEachName(Consumer<DomainName> visitor) {
      before.endpoints().differences(after.endpoints(), (owner, _, _) -> visitor.accept(owner));
    }
  }

  /// Overrides were granted, used, revoked or forgotten, or have expired. One that has lost a use
  /// is in both lists. The lists are empty if the store has only forgotten expired overrides.
  ///
  /// @param began in force only in the second state
  /// @param ended in force only in the first state
  record OverridesChanged(List<GuardOverride> began, List<GuardOverride> ended)
      implements StateChange {}

  /// Drains have begun, ended or expired. The lists are empty if the store has only forgotten
  /// expired drains.
  ///
  /// @param began in force only in the second state
  /// @param ended in force only in the first state
  record DrainsChanged(List<Drain> began, List<Drain> ended) implements StateChange {}

  /// Roles were granted or revoked, or access control was switched on or off.
  record RolesChanged(Access before, Access after) implements StateChange {}

  /// Tokens were created or deleted.
  record TokensChanged(Access before, Access after) implements StateChange {}

  /// Planners have reported their zones and drift, were evicted, or have fallen silent.
  record PlannersChanged(Planners before, Planners after) implements StateChange {

    /// Visits the names at which a planner of the second state reports other drift than before,
    /// once for each such planner. The names of an evicted planner are not visited.
    public void forEachName(Consumer<DomainName> visitor) {
      after
          .byKey()
          .forEach((planner, status) ->
              Optional.ofNullable(before.byKey().get(planner))
                  .map(PlannerStatus::names)
                  .orElseGet(SortedTable::empty)
                  .differences(
                      status.names(),
                      (owner, was, is) -> {
                        if (!was.equals(is)) {
                          visitor.accept(owner);
                        }
                      }));
    }
  }

  /// A source of plan files, its members, or its head in a zone has changed.
  record SourcesChanged(Sources before, Sources after) implements StateChange {

    /// Visits each version of a source in a zone that differs, with the name of the source.
    public void forEachZone(SortedTable.Visitor<String, SourceZone> visitor) {
      before
          .byZone()
          .differences(
              after.byZone(),
              (_, was, is) ->
                  was.orElseGet(SortedTable::empty)
                      .differences(is.orElseGet(SortedTable::empty), visitor));
    }

    /// Visits the names whose entry in [SourceZone#rolledBack] has changed, once for each source.
    public void forEachRolledBack(Consumer<DomainName> visitor) {
      forEachZone((_, was, is) ->
          rolledBack(was).differences(rolledBack(is), (owner, _, _) -> visitor.accept(owner)));
    }

    private static SortedTable<DomainName, Long> rolledBack(Optional<SourceZone> zone) {
      return zone.map(SourceZone::rolledBack).orElseGet(SortedTable::empty);
    }
  }

  /// A rollback has rejected values, or a rejection has ended.
  record RejectionsChanged(Rejections before, Rejections after) implements StateChange {

    /// Visits the names whose rejections have changed.
    public void forEach(SortedTable.Visitor<DomainName, List<Rejection>> visitor) {
      before.byName().differences(after.byName(), visitor);
    }
  }

  /// The claims or reports of external providers have changed.
  record ProvidersChanged(Targets before, Targets after) implements StateChange {}

  /// The store's records of past commands have changed: the revision and the other counters, the
  /// replies to requests, the audit log, or the floors that deleted zones leave for new ones.
  /// Almost every delta has this change.
  record CommandsRecorded() implements StateChange {}

  /// The two states have different clocks. The expiry of overrides, drains, health reports and
  /// planners is part of their own changes. All other deadlines, such as the window of `velocity`
  /// and the end of a token or a claim, show only here.
  record ClockMoved(Instant before, Instant after) implements StateChange {}
}
