package dev.holdfast.protocol.sources;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Legacy;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Offer;
import dev.holdfast.zone.NameLookup;

/// Finds planners of release 0.3.0 and earlier. They move no head, so their plans may come from
/// newer files than the head of a zone.
@Legacy
final class PlannersWithoutSource {

  private PlannersWithoutSource() {}

  /// Whether a planner of an earlier release may have sealed a plan after the files were compared.
  /// A zone without a head has no record of that.
  static boolean mayHaveOvertaken(State state, Offer offer) {
    return state.plans().all().stream()
        .filter(plan -> plan.origin().isPlanner() && plan.origin().sourceFiles().isEmpty())
        .anyMatch(plan ->
            switch (plan) {
              case Plan.Open _ -> false;
              case Plan.Sealed it -> it.sealed().revision() > offer.base();
              case Plan.Cleaned it -> it.cleaned().revision() > offer.base();
            });
  }

  /// Whether a name that the move adds was deleted after the files were compared. Until a head has
  /// the name, nothing keeps a planner of an earlier release from retiring it.
  static boolean mayHaveRetired(State state, Offer offer, Offer.Move move) {
    return state.has(Feature.OVERTAKING_RETIREMENTS)
        && move.added().stream()
            .map(new NameLookup(state.zones())::at)
            .filter(name -> name.contents().isEmpty())
            .flatMap(name -> name.endpoint().stream())
            .anyMatch(it -> it.lastEdit().change().revision() > offer.base());
  }

  static boolean reportOn(State state, DomainName zone) {
    return state.planners().byKey().entrySet().stream()
        .anyMatch(it ->
            it.getValue().zones().containsKey(zone)
                && !it.getValue().summary().knowsSources()
                && state.sources().membershipOf(it.getKey()).isEmpty());
  }
}
