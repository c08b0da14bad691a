package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.plan.Coverage;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.Fence;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The rules of clean-up and roll-back that only logs of earlier formats need.
final class OldPlanRules {

  private OldPlanRules() {}

  /// Before `CLEAN_UP_OF_LIVE_PLANS`, clean-up also keeps plans that are live or in a history.
  ///
  /// @param outside the reason that an outside target gives to keep the plan
  static Optional<Outcome.Spared> neededFor(
      NameLookup names, Coverage coverage, Plan.Sealed plan, Optional<Outcome.Spared> outside) {
    Optional<Outcome.Spared> need = outside;
    for (DomainName owner : plan.contents().endpoints().keySet()) {
      need = stronger(need, neededAt(names.at(owner), coverage, plan, owner));
      if (need.filter(found -> found == Outcome.Spared.LIVE).isPresent()) {
        return need;
      }
    }
    return need;
  }

  /// Of two reasons to keep a plan, the one that [Outcome.Spared] lists first.
  private static Optional<Outcome.Spared> stronger(
      Optional<Outcome.Spared> one, Optional<Outcome.Spared> other) {
    if (one.isEmpty() || other.isEmpty()) {
      return one.or(() -> other);
    }
    return one.get().compareTo(other.get()) <= 0 ? one : other;
  }

  private static Optional<Outcome.Spared> neededAt(
      NameState name, Coverage coverage, Plan.Sealed plan, DomainName owner) {
    return shownAt(name, plan.generation())
        .or(() ->
            CleanUpTransitions.isWanted(coverage, plan, owner, name.generation())
                ? Optional.of(Outcome.Spared.WANTED)
                : Optional.empty());
  }

  private static Optional<Outcome.Spared> shownAt(NameState name, long generation) {
    Optional<Endpoint> endpoint = name.endpoint();
    if (endpoint.filter(e -> e.live().generation() == generation).isPresent()) {
      return Optional.of(Outcome.Spared.LIVE);
    }
    return endpoint.flatMap(e -> e.at(generation)).map(_ -> Outcome.Spared.IN_HISTORY);
  }

  /// Before `ROLL_BACK_OF_CHANGES`, the roll-back of a plan restores all endpoints at which the
  /// plan is live, whether it changed them or not.
  static List<DomainName> liveFrom(State state, long generation) {
    if (PlanChanges.isKnownCleaned(state, generation)) {
      return liveInZones(state, generation);
    }
    return switch (PlanLookup.sealed(state, generation)) {
      case PlanLookup.Found<Plan.Sealed>(Plan.Sealed plan) ->
          plan.contents().endpoints().keySet().stream()
              .filter(owner -> Fence.isAlreadyLive(generation, state.zones().at(owner)))
              .toList();
      case PlanLookup.Missing<Plan.Sealed> _ -> List.of();
    };
  }

  private static List<DomainName> liveInZones(State state, long generation) {
    List<DomainName> live = new ArrayList<>();
    for (Zone zone : state.zones().all()) {
      for (Map.Entry<DomainName, Endpoint> endpoint : zone.endpoints().entrySet()) {
        if (endpoint.getValue().live().generation() == generation
            && state.zones().enclosing(endpoint.getKey()).orElseThrow() == zone) {
          live.add(endpoint.getKey());
        }
      }
    }
    return live;
  }
}
