package dev.holdfast.protocol;

import dev.holdfast.guard.GuardOverride;
import dev.holdfast.plan.Plan;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The overrides for enactors that one enactment may use.
///
/// They are indexed by name when a guard first refuses, so an enactment that breaks no guard pays
/// nothing for them. [Limit#NAMES_FOR_ENACTORS] bounds the size of the index.
final class OfferedOverrides {

  private final State state;
  private final long generation;
  private final Comparator<GuardOverride> preferred;

  /// Looked up, never iterated over.
  private final Map<DomainName, List<GuardOverride>> byName = new HashMap<>();

  private boolean isIndexed;

  /// @param generation of the plan that is enacted
  OfferedOverrides(State state, long generation) {
    this.state = state;
    this.generation = generation;
    this.preferred =
        Comparator.comparing((GuardOverride one) -> !one.plans().contains(generation))
            .thenComparingLong(GuardOverride::id);
  }

  /// The override that lifts `rule` at `endpoint`: the oldest of those that the plan has used
  /// already, or else the oldest.
  ///
  /// @param isLease whether the overrides at the names above it count too
  Optional<GuardOverride> lifting(String rule, DomainName endpoint, boolean isLease) {
    List<GuardOverride> fitting = new ArrayList<>();
    at(endpoint).stream().filter(one -> one.lifts(rule, endpoint)).forEach(fitting::add);
    if (isLease) {
      for (var above = Optional.of(endpoint); above.isPresent(); above = above.get().parent()) {
        at(above.get()).stream().filter(one -> one.endsLease(rule, endpoint)).forEach(fitting::add);
      }
    }
    return fitting.stream().min(preferred);
  }

  private List<GuardOverride> at(DomainName name) {
    if (!isIndexed) {
      isIndexed = true;
      for (GuardOverride override : state.overrides().values()) {
        if (override.isOfferedTo(generation, state.clock())) {
          for (DomainName owner : override.endpoints()) {
            byName.computeIfAbsent(owner, _ -> new ArrayList<>(1)).add(override);
          }
        }
      }
    }
    return byName.getOrDefault(name, List.of());
  }

  /// `override` after the enactment has needed it.
  GuardOverride used(GuardOverride override) {
    return override.usedBy(
        generation, plan -> state.plans().find(plan).orElse(null) instanceof Plan.Sealed);
  }
}
