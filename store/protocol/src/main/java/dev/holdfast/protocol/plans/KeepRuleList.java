package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Coverage;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Enactment;
import dev.holdfast.protocol.core.KeepRules;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.DeletedNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.Zones;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The rules that [CleanUp] asks for one command, in their order.
///
/// A sealed plan is spared for the first of these reasons, and the outcome names it:
///
/// | | reason | why it has this place |
/// |---|---|---|
/// | 1 | An external provider holds the plan, or has claimed it. | It needs no look at a name. |
/// | 2 | A name waits for the plan, and no newer plan has that name. | It reads the plan's names. |
/// | 3 | A rollback would have to reject its [CarriedValues]. | It also reads the other plans. |
///
/// After the plans, cleanup forgets expired overrides, claims and drains, and then [DeletedNames].
/// Those come last, because a plan keeps the fence of a deleted name until that plan is gone.
public record KeepRuleList(State state, Change change) implements KeepRules {

  private static final int SAMPLED = 200;

  @Override
  public List<Plan.Open> idlePlans() {
    return PlanQuota.idlePlansToEvict(state);
  }

  @Override
  public Function<Plan, Optional<Outcome.Spared>> reasonsToSpare(List<Plan> candidates) {
    Coverage coverage = new Coverage(state.plans(), candidates);
    NameLookup names = new NameLookup(state.zones());
    return plan ->
        plan instanceof Plan.Sealed sealed
            ? neededFor(state, names, coverage, sealed).or(() -> carriesValues(sealed))
            : Optional.empty();
  }

  @Override
  public Optional<Refusal> refusalToAbandon(Plan plan) {
    return neededOutside(state, plan)
        .map(need ->
            need == Outcome.Spared.HELD
                ? new Refusal.PlanHeld(plan.generation())
                : new Refusal.PlanClaimed(plan.generation()));
  }

  @Override
  public Plan.Cleaned remainderOf(Plan plan) {
    return cleaned(state, plan, change);
  }

  @Override
  public State withoutExpired(State cleaned, Command.CleanUp command) {
    State after = forgetExpiredOverrides(cleaned);
    after = forgetExpiredClaims(after);
    after = forgetExpiredDrains(after);
    Zones zones = DeletedNames.cleanUp(after, command.deletedOlderThan());
    return zones == after.zones() ? after : after.with(zones);
  }

  /// Only the plan's own endpoints and external providers are checked, so the cost does not grow
  /// with the store.
  static Optional<Outcome.Spared> neededFor(
      State state, NameLookup names, Coverage coverage, Plan.Sealed plan) {
    Optional<Outcome.Spared> need = neededOutside(state, plan);
    if (state.has(Feature.CLEAN_UP_OF_LIVE_PLANS)) {
      return need.or(() ->
          isWanted(names, coverage, plan) ? Optional.of(Outcome.Spared.WANTED) : Optional.empty());
    }
    return OldCleanUp.neededFor(names, coverage, plan, need);
  }

  /// Whether enactors still have to make this plan live at some endpoint. Enactors write many
  /// neighbouring names at once, so a sample of the names is checked first, and nearly always
  /// decides.
  private static boolean isWanted(NameLookup names, Coverage coverage, Plan.Sealed plan) {
    return findsWanted(SAMPLED, names, coverage, plan) || findsWanted(1, names, coverage, plan);
  }

  /// Checks one name in each `stride` names of the plan.
  private static boolean findsWanted(
      int stride, NameLookup names, Coverage coverage, Plan.Sealed plan) {
    int place = 0;
    for (DomainName owner : plan.contents().endpoints().keySet()) {
      if (place++ % stride == 0
          && Enactment.isWanted(coverage, plan, owner, names.at(owner).generation())) {
        return true;
      }
    }
    return false;
  }

  private static Optional<Outcome.Spared> neededOutside(State state, Plan plan) {
    if (state.targets().hold(plan.generation())) {
      return Optional.of(Outcome.Spared.HELD);
    }
    return state.targets().claim(plan.generation(), state.clock())
        ? Optional.of(Outcome.Spared.CLAIMED)
        : Optional.empty();
  }

  private Optional<Outcome.Spared> carriesValues(Plan.Sealed plan) {
    return CarriedValues.beginIn(state, plan)
        ? Optional.of(Outcome.Spared.WANTED)
        : Optional.empty();
  }

  /// The record that remains of a deleted plan. A restarted planner reads it to see what it has
  /// planned.
  static Plan.Cleaned cleaned(State state, Plan plan, Change change) {
    return state.has(Feature.CLEAN_UP_OF_LIVE_PLANS) && plan instanceof Plan.Sealed sealed
        ? new Plan.Cleaned(
            plan.generation(),
            plan.opened(),
            change,
            Optional.of(sealed.sealed().at()),
            plan.digest(),
            plan.stated())
        : plan.cleanedBy(change);
  }

  public static State forgetExpiredOverrides(State state) {
    var left = state.overrides();
    for (var override : state.overrides().values()) {
      left = override.isExpired(state.clock()) ? left.minus(override.id()) : left;
    }
    return left == state.overrides() ? state : state.withOverrides(left);
  }

  private static State forgetExpiredDrains(State state) {
    var left = state.drains().withoutExpired(state.clock());
    return left == state.drains() ? state : state.with(left);
  }

  private static State forgetExpiredClaims(State state) {
    var left = state.targets().forgettingExpired(state.clock());
    return left == state.targets() ? state : state.with(left);
  }
}
