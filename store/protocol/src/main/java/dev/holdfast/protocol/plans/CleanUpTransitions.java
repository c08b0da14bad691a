package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Coverage;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.DeletedNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// CleanUp and AbandonPlan. A plan is checked and deleted in the same step, so the check cannot be
/// out of date.
///
/// Live contents and histories are stored by value, so deleting a plan changes no answer and no
/// rollback. Cleanup keeps the plans that enactors still have to read: the newest plan of an
/// endpoint where it is not live yet, and plans that an external provider holds or has claimed. It
/// also keeps a plan with [CarriedValues], which its rollback would have to reject.
public final class CleanUpTransitions {

  private static final int SAMPLED = 200;

  private CleanUpTransitions() {}

  public static Transition cleanUp(State state, Command.CleanUp command, Change change) {
    List<Long> cleaned = new ArrayList<>();
    List<Outcome.SparedPlan> spared = new ArrayList<>();
    List<Event> events = new ArrayList<>();
    Plans plans = state.plans();
    List<Plan> candidates = candidates(state, command);
    Coverage coverage = new Coverage(plans, candidates);
    NameLookup names = new NameLookup(state.zones());
    for (Plan plan : candidates) {
      Optional<Outcome.Spared> need =
          plan instanceof Plan.Sealed sealed
              ? reasonToSpare(state, names, coverage, sealed)
              : Optional.empty();
      if (need.isPresent()) {
        spared.add(new Outcome.SparedPlan(plan.generation(), need.get()));
      } else {
        Plan.Cleaned rest = cleaned(state, plan, change);
        plans = plans.with(rest);
        cleaned.add(plan.generation());
        events.add(new Event.PlanChanged(rest));
      }
    }
    State after = forgetExpiredDrains(forgetExpiredClaims(forgetExpiredOverrides(state)));
    after = cleaned.isEmpty() ? after : after.with(plans.forgettingOldCleaned());
    Zones zones = DeletedNames.cleanUp(after, command.deletedOlderThan());
    long forgotten = zones == state.zones() ? 0 : deletedNames(state.zones()) - deletedNames(zones);
    return new Transition(
        zones == state.zones() ? after : after.with(zones),
        new Outcome.CleanedUp(List.copyOf(cleaned), List.copyOf(spared), forgotten),
        events);
  }

  private static Optional<Outcome.Spared> reasonToSpare(
      State state, NameLookup names, Coverage coverage, Plan.Sealed plan) {
    return neededFor(state, names, coverage, plan)
        .or(() ->
            Optional.of(Outcome.Spared.WANTED).filter(_ -> CarriedValues.beginIn(state, plan)));
  }

  private static long deletedNames(Zones zones) {
    return zones.all().stream().mapToLong(Zone::deleted).sum();
  }

  public static Transition abandonPlan(State state, Command.AbandonPlan command, Change change) {
    long generation = command.generation();
    Outcome abandoned = new Outcome.PlanAbandoned(generation);
    return switch (state.plans().find(generation).orElse(null)) {
      case null ->
          Transition.refused(state, PlanLookup.unknown(state, generation, Refusal.Needed.ANY));
      case Plan.Cleaned _ -> Transition.of(state, abandoned);
      case Plan plan when neededOutside(state, plan).isPresent() ->
          Transition.refused(
              state,
              neededOutside(state, plan).get() == Outcome.Spared.HELD
                  ? new Refusal.PlanHeld(generation)
                  : new Refusal.PlanClaimed(generation));
      case Plan plan -> {
        Plan.Cleaned rest = cleaned(state, plan, change);
        yield Transition.of(
            state.with(state.plans().with(rest).forgettingOldCleaned()),
            abandoned,
            new Event.PlanChanged(rest));
      }
    };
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

  /// Sealed plans beyond the newest ones, and open plans that nobody finished; oldest first.
  private static List<Plan> candidates(State state, Command.CleanUp command) {
    List<Plan.Sealed> sealed = state.plans().sealedNewestFirst();
    long keptFrom =
        sealed.size() > command.keepNewest()
            ? sealed.get(command.keepNewest() - 1).generation()
            : Long.MIN_VALUE;
    List<Plan.Open> idle = PlanQuota.idlePlansToEvict(state);
    return state.plans().all().stream()
        .filter(plan ->
            switch (plan) {
              case Plan.Open open when idle.contains(open) -> true;
              case Plan.Open open ->
                  !open.opened().at().plus(command.openOlderThan()).isAfter(state.clock());
              case Plan.Sealed old -> old.generation() < keptFrom;
              case Plan.Cleaned _ -> false;
            })
        .toList();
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
      if (place++ % stride == 0 && isWanted(coverage, plan, owner, names.at(owner).generation())) {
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

  /// Whether an enactor still has to make this plan live at `owner`.
  public static boolean isWanted(Coverage coverage, Plan.Sealed plan, DomainName owner, long live) {
    return live < plan.generation() && !coverage.coveredAfter(plan.generation(), owner);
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
