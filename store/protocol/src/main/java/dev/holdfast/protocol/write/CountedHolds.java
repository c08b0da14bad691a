package dev.holdfast.protocol.write;

import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanEffect;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.Optional;

/// Finds out whether `max-endpoints-changed` or a rollout stage holds a waiting plan at a name.
/// Planners repeat such names in their next plan.
///
/// A preview cannot tell, because a freeze or another guard may refuse the name first, and because
/// a stage admits any single name until it is full. Overrides are ignored, because the next plan
/// may not be able to use them.
public final class CountedHolds {

  private CountedHolds() {}

  /// @param plan that can still go live at the name
  /// @param owner the name as the plan lists it
  public static boolean holds(State state, Plan.Sealed plan, DomainName owner, NameState name) {
    Optional<Zone> zone = name.zone().filter(Zone::countsPlans);
    if (zone.isEmpty()) {
      return false;
    }
    Optional<PlanEffect> effect = state.plans().effect(plan.generation(), zone.get().name());
    if (effect.isEmpty()) {
      // A plan from before format 6 would have to be counted for each of its names.
      return true;
    }
    ChangeKind kind = PlanEffects.kind(state, plan, owner, name);
    Writer writer = Writer.of(plan);
    OverrideUse none = OverrideUse.none();
    return new ChangeLimit(state, writer, none).refusal(zone.get(), kind, none).isPresent()
        || new StageLimit(state, plan.generation(), writer)
            .holdsSome(zone.get(), kind, effect.get().waiting());
  }
}
