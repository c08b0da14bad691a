package dev.holdfast.server.effect;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.Fence;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// Finds the plans that enactors still have to write, in one state. For one thread.
final class WaitingPlans {
  private final State state;
  private final List<Plan.Sealed> newestFirst;
  private final Map<Long, BiPredicate<DomainName, NameState>> differs = new HashMap<>();

  WaitingPlans(State state) {
    this.state = state;
    this.newestFirst = List.copyOf(state.plans().sealedNewestFirst());
  }

  /// The generation of the newest plan at the name, if it can still go live there and would change
  /// something.
  Optional<Long> at(NameState name) {
    for (Plan.Sealed plan : newestFirst) {
      if (!Fence.admits(plan.generation(), name)) {
        break;
      }
      if (plan.contents().covers(name.owner())) {
        boolean changes =
            differs
                .computeIfAbsent(plan.generation(), _ -> PlannedChange.exists(state, plan))
                .test(name.owner(), name);
        return changes && !WaitingNames.isRejected(state, plan, name)
            ? Optional.of(plan.generation())
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  /// The names of a zone at which some plan can still go live, with repetitions.
  Stream<DomainName> namesIn(DomainName apex) {
    NameLookup names = new NameLookup(state.zones());
    return newestFirst.stream()
        .flatMap(plan ->
            plan.contents().endpoints().tailMap(apex, true).keySet().stream()
                .takeWhile(owner -> owner.isWithin(apex))
                .map(names::at)
                .filter(name ->
                    name.zone().map(Zone::name).equals(Optional.of(apex))
                        && Fence.admits(plan.generation(), name))
                .map(NameState::owner));
  }
}
