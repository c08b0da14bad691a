package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The rules of a write that only logs of earlier formats, and planners of earlier releases, need.
final class OldWriteRules {

  private OldWriteRules() {}

  /// Before `NET_REMOVALS`, `velocity` counts only at the endpoints that a command writes. Later
  /// formats use [CountedRemovals].
  static Zones withRemovals(State state, Draft draft) {
    Zones after = draft.zones();
    List<EndpointUpdate> counted = new ArrayList<>();
    for (EndpointUpdate change : draft.changed().all()) {
      counted(state.zones(), after, change, state.clock()).ifPresent(counted::add);
    }
    // The command's events must show the endpoints as they are stored.
    counted.forEach(draft.changed()::put);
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
  /// formats use [ChangeLimit].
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

  /// What a plan wants whose maker knows no definitions. A record set keeps its definition if the
  /// plan agrees with it, so planners of two releases can run side by side.
  static Edit edit(Plan.Sealed plan, DomainName owner, RecordSets stated, NameState name) {
    Wanted live = name.wanted();
    Pools pools = plan.poolsAfter(owner, name.pools());
    if (isIgnored(plan, name)) {
      return new Edit(live, pools);
    }
    if (live.definition().pooled().isEmpty() || pools.isEmpty() && !plan.origin().isPlanner()) {
      return new Edit(live.overwrittenBy(stated), pools);
    }
    boolean hasSamePools =
        plan.stated().isEmpty() && pools.isEmpty() || pools.equals(Pools.of(live.definition()));
    return new Edit(
        live.overwrittenBy(
            stated, type -> hasSamePools && live.couldAnswer(type, stated.find(type))),
        pools);
  }

  /// A name with a definition follows the reports of such a planner, and not its health plans.
  static boolean isIgnored(Plan.Sealed plan, NameState name) {
    return !name.definition().isEmpty()
        && !plan.statesDefinitions()
        && plan.origin().source() == PlanOrigin.Source.HEALTH;
  }

  /// Whether the writer is a planner from before format 6, which states neither origin nor pools.
  /// Its changes are stored without their generation, as they were in its release.
  static boolean isFromBeforePools(State state, Writer writer) {
    return state.has(Feature.DEFINITIONS)
        && writer instanceof Writer.PlannerPlan it
        && it.plan().stated().isEmpty();
  }

  /// Whether the name may have pools of which the store has never heard.
  static boolean isFromBeforePools(NameState name) {
    return name.pools().isEmpty()
        && name.definition().isEmpty()
        && name.endpoint().filter(it -> it.live().change().generation() == 0).isPresent();
  }

  /// The store cannot verify the fail-overs of such a planner, and accepts any change of addresses.
  static boolean isFailOverWithoutPools(State state, Writer writer, EndpointUpdate update) {
    return isFromBeforePools(state, writer)
        && ((Writer.OfPlan) writer).origin().source() == PlanOrigin.Source.HEALTH
        && isFromBeforePools(update.before())
        && update.before().wanted().differing(update.after().live().wanted()).stream()
            .allMatch(RecordType::isAddress);
  }
}
