package dev.holdfast.protocol.delta;

import dev.holdfast.access.Access;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.drain.Drain;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.protocol.delta.StateChange.ClockMoved;
import dev.holdfast.protocol.delta.StateChange.CommandsRecorded;
import dev.holdfast.protocol.delta.StateChange.DrainsChanged;
import dev.holdfast.protocol.delta.StateChange.FreezesChanged;
import dev.holdfast.protocol.delta.StateChange.OverridesChanged;
import dev.holdfast.protocol.delta.StateChange.PlannersChanged;
import dev.holdfast.protocol.delta.StateChange.PlansChanged;
import dev.holdfast.protocol.delta.StateChange.ProvidersChanged;
import dev.holdfast.protocol.delta.StateChange.RejectionsChanged;
import dev.holdfast.protocol.delta.StateChange.RolesChanged;
import dev.holdfast.protocol.delta.StateChange.RulesChanged;
import dev.holdfast.protocol.delta.StateChange.SourcesChanged;
import dev.holdfast.protocol.delta.StateChange.TokensChanged;
import dev.holdfast.protocol.state.Counters;
import dev.holdfast.protocol.state.State;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/// The changes between two states. It is immutable, so all followers of a node can share one.
///
/// States share the parts that are equal, and the comparison skips those parts. The changes carry
/// the old and the new version of their part, and find single names or checks only when a follower
/// asks. So a delta costs as much as has changed, whatever the size of the store. Only expiry has
/// to be searched for: if the clocks differ, each override, drain and planner is looked at once.
///
/// For example, a put gives `SoaChanged` and `NamesWritten` for its zone, `CommandsRecorded` and
/// `ClockMoved`. If a drain has expired since the previous command, it also gives `DrainsChanged`,
/// although the two states store the same drains. A follower that compared the states by itself
/// would easily miss that, and would keep a backend out of an answer for good.
public final class StateDelta {

  private final State before;
  private final State after;
  private final ZonesDelta zones;
  private final List<StateChange> changes;

  private StateDelta(State before, State after) {
    this.before = before;
    this.after = after;
    this.zones = ZonesDelta.between(before.zones(), after.zones());
    this.changes = new ArrayList<>(zones.changes());
    compare();
  }

  /// Compares any two states. They need not follow each other, and `after` need not be the newer
  /// one. To notice what has expired since the last command, pass the state [at][State#at] the
  /// present time.
  public static StateDelta between(State before, State after) {
    return new StateDelta(before, after);
  }

  /// The delta for a follower that has last seen `seen`. It is this one unless the follower has
  /// missed a state, as it does when the node installs a snapshot.
  public StateDelta since(State seen) {
    return seen == before ? this : between(seen, after);
  }

  public State before() {
    return before;
  }

  public State after() {
    return after;
  }

  public ZonesDelta zones() {
    return zones;
  }

  /// All changes, beginning with those of the [#zones].
  public List<StateChange> changes() {
    return Collections.unmodifiableList(changes);
  }

  /// The pattern names every component, so that a new one does not compile until it is compared. Of
  /// `Zones`, it leaves out the table that [ZonesDelta] compares, and what is derived from it.
  private void compare() {
    if (!(before
        instanceof
        State(
            var rules,
            Counters(
                var revision,
                var clock,
                var lastGeneration,
                var floor,
                var lastOverride,
                var lastBackup,
                var keepsParentRecordsHidden),
            Zones(_, _, _, _, _, var deletedZones),
            var plans,
            var targets,
            var backends,
            var freezes,
            var overrides,
            Access(var checksRoles, var grants, var tokens),
            var requests,
            var audit,
            var planners,
            var drains,
            var sources,
            var verdicts,
            var rejections))) {
      throw new IllegalStateException("a state lacks its counters, zones or access");
    }
    if ((rules != after.rules() && !rules.equals(after.rules()))
        || keepsParentRecordsHidden != after.counters().keepsParentRecordsHidden()) {
      changes.add(new RulesChanged(rules, after.rules()));
    }
    if (plans != after.plans()) {
      changes.add(new PlansChanged(plans, after.plans()));
    }
    if (backends != after.backends()
        || verdicts != after.verdicts()
        || hasExpiry(backends.byPlanner(), PlannerReport::isExpired)) {
      changes.add(new HealthChanged(before, after));
    }
    if (freezes != after.freezes()) {
      changes.add(new FreezesChanged(freezes, after.freezes()));
    }
    compareInForce(overrides, after.overrides(), GuardOverride::isExpired, OverridesChanged::new);
    compareInForce(drains.byId(), after.drains().byId(), Drain::isExpired, DrainsChanged::new);
    if (checksRoles != after.access().enabled() || grants != after.access().grants()) {
      changes.add(new RolesChanged(before.access(), after.access()));
    }
    if (tokens != after.access().tokens()) {
      changes.add(new TokensChanged(before.access(), after.access()));
    }
    if (planners != after.planners() || hasExpiry(planners.byKey(), PlannerStatus::isSilent)) {
      changes.add(new PlannersChanged(planners, after.planners()));
    }
    if (sources != after.sources()) {
      changes.add(new SourcesChanged(sources, after.sources()));
    }
    if (rejections != after.rejections()) {
      changes.add(new RejectionsChanged(rejections, after.rejections()));
    }
    if (targets != after.targets()) {
      changes.add(new ProvidersChanged(targets, after.targets()));
    }
    if (revision != after.revision()
        || lastGeneration != after.lastGeneration()
        || floor != after.floor()
        || lastOverride != after.lastOverride()
        || !lastBackup.equals(after.counters().lastBackup())
        || requests != after.requests()
        || audit != after.audit()
        || deletedZones != after.zones().deleted()) {
      changes.add(new CommandsRecorded());
    }
    if (!clock.equals(after.clock())) {
      changes.add(new ClockMoved(clock, after.clock()));
    }
  }

  private <V> void compareInForce(
      Map<Long, V> was,
      Map<Long, V> is,
      BiPredicate<V, Instant> isExpired,
      BiFunction<List<V>, List<V>, StateChange> change) {
    if (was != is || hasExpiry(was, isExpired)) {
      changes.add(
          change.apply(
              inForceOnlyIn(is, after.clock(), was, before.clock(), isExpired),
              inForceOnlyIn(was, before.clock(), is, after.clock(), isExpired)));
    }
  }

  private static <V> List<V> inForceOnlyIn(
      Map<Long, V> one,
      Instant clock,
      Map<Long, V> other,
      Instant otherClock,
      BiPredicate<V, Instant> isExpired) {
    List<V> only = new ArrayList<>();
    one.forEach((id, value) -> {
      if (!isExpired.test(value, clock)
          && (isExpired.test(value, otherClock) || !value.equals(other.get(id)))) {
        only.add(value);
      }
    });
    return Collections.unmodifiableList(only);
  }

  /// Whether one of `values` ends between the clocks of the two states.
  private <V> boolean hasExpiry(Map<?, V> values, BiPredicate<V, Instant> isExpired) {
    if (values.isEmpty() || before.clock().equals(after.clock())) {
      return false;
    }
    for (V value : values.values()) {
      if (isExpired.test(value, before.clock()) != isExpired.test(value, after.clock())) {
        return true;
      }
    }
    return false;
  }
}
