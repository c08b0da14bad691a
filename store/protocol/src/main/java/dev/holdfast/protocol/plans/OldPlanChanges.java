package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Legacy;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.core.PlanLookup;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/// The names that the rollback of a plan selects in the logs of formats before 8.
@Legacy
public final class OldPlanChanges {

  private OldPlanChanges() {}

  /// The endpoints that a plan has changed. A later plan that repeats it counts by itself.
  static PlanChanges changesOf(State state, long generation) {
    PlanChanges found = new PlanChanges(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    state
        .plans()
        .find(generation)
        .ifPresent(plan ->
            visit(
                state,
                plan,
                (owner, endpoint) -> {
                  if (PlanChanges.author(state, endpoint) == generation
                      || state.has(Feature.DEFINITIONS)
                          && (undone(endpoint, generation).isPresent()
                              || PlanChanges.isAsAddedBelowWildcard(
                                  state.zones().at(owner), generation))) {
                    found.current().add(owner);
                  } else if (PlanChanges.wasChangedBy(endpoint, plan)) {
                    found.replaced().add(owner);
                  } else if (PlanChanges.mayBeChangedBy(state, endpoint, plan)) {
                    found.unknown().add(owner);
                  }
                }));
    return found;
  }

  /// What the endpoint wants without the plan's change, at the record sets that no later edit has
  /// changed. It is empty if there is no such record set, or if the history does not show the
  /// change.
  public static Optional<Wanted> undone(Endpoint endpoint, long generation) {
    Set<RecordType> editedSince = new HashSet<>();
    Live later = endpoint.live();
    for (Live earlier : endpoint.history()) {
      List<RecordType> types = later.wanted().differing(earlier.wanted());
      if (later.change().generation() == generation) {
        List<RecordType> untouched =
            types.stream().filter(type -> !editedSince.contains(type)).toList();
        return untouched.isEmpty()
            ? Optional.empty()
            : endpoint.live().wanted().taking(untouched, earlier.wanted());
      }
      editedSince.addAll(types);
      later = earlier;
    }
    return Optional.empty();
  }

  /// Cleanup takes the contents of live plans too, so the zones have to be searched for those.
  private static void visit(State state, Plan plan, BiConsumer<DomainName, Endpoint> visitor) {
    switch (plan) {
      case Plan.Open _ -> {}
      case Plan.Sealed sealed -> {
        NameLookup names = new NameLookup(state.zones());
        for (DomainName owner : sealed.contents().endpoints().keySet()) {
          names.at(owner).endpoint().ifPresent(endpoint -> visitor.accept(owner, endpoint));
        }
      }
      case Plan.Cleaned _ -> {
        for (Zone zone : state.zones().all()) {
          zone.endpoints()
              .forEach((owner, endpoint) -> {
                if (endpoint.live().generation() >= plan.generation()
                    && state.zones().enclosing(owner).orElseThrow() == zone) {
                  visitor.accept(owner, endpoint);
                }
              });
        }
      }
    }
  }

  /// Before `ROLL_BACK_OF_CHANGES`, the rollback of a plan restores all endpoints at which the plan
  /// is live, whether it changed them or not.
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
