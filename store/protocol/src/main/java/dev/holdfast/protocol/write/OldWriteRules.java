package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Legacy;
import dev.holdfast.guard.GuardedChange;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The rules of a write that only logs of earlier formats need.
@Legacy
final class OldWriteRules {

  private OldWriteRules() {}

  /// Before `NET_REMOVALS`, `velocity` counts only at the endpoints that a command writes. Later
  /// formats use `CountedRemovals`.
  ///
  /// @param after the zones with the changes
  /// @param replace takes the updates that replace some of the changes
  static Zones withRemovals(
      State state,
      Zones after,
      Collection<EndpointUpdate> changes,
      Consumer<EndpointUpdate> replace) {
    List<EndpointUpdate> counted = new ArrayList<>();
    for (EndpointUpdate change : changes) {
      counted(state.zones(), after, change, state.clock()).ifPresent(counted::add);
    }
    // The command's events must show the endpoints as they are stored.
    counted.forEach(replace);
    return after.with(counted);
  }

  /// Returns a second update for the endpoint of `change`, which records the addresses that
  /// `change` removes. There is none if `velocity` is not set, or if the record stays the same.
  private static Optional<EndpointUpdate> counted(
      Zones live, Zones after, EndpointUpdate change, Instant now) {
    Optional<VelocityLimit> limit = change.before().settings().velocity();
    if (limit.isEmpty()) {
      return Optional.empty();
    }
    ReachableAddresses reached = AliasResolver.of(live, change.before().contents());
    int lost = reached.lost(AliasResolver.of(after, change.contents()));
    Endpoint endpoint = change.after();
    Endpoint counted = endpoint.with(endpoint.removals().with(lost, limit.get().window(), now));
    return counted == endpoint
        ? Optional.empty()
        : Optional.of(new EndpointUpdate(change.written(), counted));
  }

  /// Before `WHOLE_PLAN_GUARD`, `max-endpoints-changed` judges each command by itself. Later
  /// formats use `ChangeLimit`.
  ///
  /// @param written all endpoints that the change writes
  static List<Refusal> judgeZones(
      Zones live, Collection<EndpointUpdate> written, OverrideUse overrides) {
    SortedMap<DomainName, Integer> changed = new TreeMap<>();
    for (EndpointUpdate one : written) {
      if (one.zone().limitsChanges() && isTouched(one)) {
        changed.merge(one.zone().name(), 1, Integer::sum);
      }
    }
    List<Refusal> refusals = new ArrayList<>();
    changed.forEach((apex, count) -> {
      Zone zone = live.find(apex).orElseThrow();
      MaxEndpointsChanged.judge(zone.settings().guards(), count, zone.answering())
          .filter(_ -> !overrides.lift(MaxEndpointsChanged.RULE, apex))
          .ifPresent(violation ->
              refusals.add(
                  new Refusal.GuardBroken(apex, violation, Refusal.SetBy.ZONE, Optional.empty())));
    });
    return refusals;
  }

  private static boolean isTouched(EndpointUpdate change) {
    RecordSets before = change.before().contents();
    return !before.isEmpty() && !before.equals(change.contents());
  }

  /// Formats 4 to 7 lift the guards on removals where a name's only address is replaced. Later
  /// formats decide that for each address family.
  static boolean isFreeReplacement(State state, String rule, GuardedChange change) {
    return state.has(Feature.EXEMPT_REMOVALS)
        && !state.has(Feature.ROUTINE_WRITES)
        && Guards.OF_REMOVALS.contains(rule)
        && change.replacesOnlyAddress();
  }
}
