package dev.holdfast.protocol.reports;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.format.Legacy;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.Velocity;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.List;

/// The parts of the status of a name that only planners of release 0.2.0 and earlier read, because
/// they fail over with plans of their own.
@Legacy
final class OldPlannerStatus {

  private OldPlannerStatus() {}

  /// Whether a guard holds the plan at this name, so that its planner has to fail over without it.
  static boolean isHeld(State state, Plan.Sealed plan, NameState name, Instant now) {
    boolean isJudgedWhole =
        name.zone()
            .filter(zone -> zone.settings().guards().maxEndpointsChangedPercent().isPresent())
            .isPresent();
    boolean isStaged = name.zone().filter(Zone::isStaged).isPresent();
    if (plan.origin().source() == PlanOrigin.Source.HEALTH && !isStaged
        || name.pools().isEmpty() && !isJudgedWhole) {
      return false;
    }
    // Without a stored count, as for a plan from before format 6, each check would count the plan.
    if (isJudgedWhole
        && state.plans().effect(plan.generation(), name.zone().orElseThrow().name()).isEmpty()) {
      return false;
    }
    List<Refusal> refusals =
        PlanPreview.ofSlice(state, plan, List.of(name.owner()), now).at(name.owner()).refusals();
    // A frozen name takes no failover either, so its plan is not worth replacing.
    return refusals.stream().anyMatch(it -> !it.rule().equals(RollOutPolicy.RULE))
        && refusals.stream().allMatch(Refusal.GuardBroken.class::isInstance);
  }

  /// How many addresses the next health plan may remove.
  static int removable(Endpoint endpoint, GuardSettings guards, Instant now) {
    int addresses = ReachableAddresses.direct(endpoint.live().contents()).size();
    int allowed = addresses - guards.minAddresses().orElse(0);
    int lately =
        guards.velocity().map(limit -> endpoint.removals().within(limit.window(), now)).orElse(0);
    return Math.clamp(
        allowed,
        0,
        Math.min(MaxRemoval.room(guards, addresses), Velocity.room(guards, addresses, lately)));
  }
}
