package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.format.Legacy;
import dev.holdfast.plan.Coverage;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Enactment;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.Optional;

/// Cleanup in the logs of formats 1 and 2.
@Legacy
final class OldCleanUp {

  private OldCleanUp() {}

  /// Before `CLEAN_UP_OF_LIVE_PLANS`, cleanup also keeps plans that are live or in a history.
  ///
  /// @param outside the reason that an external provider gives to keep the plan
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
            Enactment.isWanted(coverage, plan, owner, name.generation())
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
}
