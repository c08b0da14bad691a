package dev.holdfast.protocol.core;

import dev.holdfast.plan.Plan;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// `CleanUp` in `Holdfast.tla`: deletes old plans, even those that are live.
///
/// `AfterCleanUp`: a name holds its own copy of its records and of its history, so deleting a plan
/// changes no answer. That does not depend on the choice of plans. [KeepRules] spares a plan only
/// because somebody still has to read it, and decides in the step that would delete the plan.
public final class CleanUp {

  private CleanUp() {}

  public static Transition cleanUp(State state, Command.CleanUp command, KeepRules rules) {
    List<Long> cleaned = new ArrayList<>();
    List<Outcome.SparedPlan> spared = new ArrayList<>();
    List<Event> events = new ArrayList<>();
    Plans plans = state.plans();
    List<Plan> candidates = candidates(state, command, rules);
    Function<Plan, Optional<Outcome.Spared>> reasonToSpare = rules.reasonsToSpare(candidates);
    for (Plan plan : candidates) {
      Optional<Outcome.Spared> need = reasonToSpare.apply(plan);
      if (need.isPresent()) {
        spared.add(new Outcome.SparedPlan(plan.generation(), need.get()));
      } else {
        Plan.Cleaned rest = rules.remainderOf(plan);
        plans = plans.with(rest);
        cleaned.add(plan.generation());
        events.add(new Event.PlanChanged(rest));
      }
    }
    State withoutPlans = cleaned.isEmpty() ? state : state.with(plans.forgettingOldCleaned());
    State after = rules.withoutExpired(withoutPlans, command);
    long forgotten =
        after.zones() == state.zones()
            ? 0
            : deletedNames(state.zones()) - deletedNames(after.zones());
    return new Transition(
        after, new Outcome.CleanedUp(List.copyOf(cleaned), List.copyOf(spared), forgotten), events);
  }

  /// Sealed plans beyond the newest ones, and open plans that nobody finished; oldest first.
  private static List<Plan> candidates(State state, Command.CleanUp command, KeepRules rules) {
    List<Plan.Sealed> sealed = state.plans().sealedNewestFirst();
    long keptFrom =
        sealed.size() > command.keepNewest()
            ? sealed.get(command.keepNewest() - 1).generation()
            : Long.MIN_VALUE;
    List<Plan.Open> idle = rules.idlePlans();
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

  private static long deletedNames(Zones zones) {
    return zones.all().stream().mapToLong(Zone::deleted).sum();
  }

  /// Deletes one plan at a caller's request, even if names still wait for it.
  public static Transition abandonPlan(State state, Command.AbandonPlan command, KeepRules rules) {
    long generation = command.generation();
    Optional<Plan> plan = state.plans().find(generation);
    if (plan.isEmpty()) {
      return Transition.refused(state, PlanLookup.unknown(state, generation, Refusal.Needed.ANY));
    }
    Outcome abandoned = new Outcome.PlanAbandoned(generation);
    if (plan.get() instanceof Plan.Cleaned) {
      return Transition.of(state, abandoned);
    }
    Optional<Refusal> refusal = rules.refusalToAbandon(plan.get());
    if (refusal.isPresent()) {
      return Transition.refused(state, refusal.get());
    }
    Plan.Cleaned rest = rules.remainderOf(plan.get());
    return Transition.of(
        state.with(state.plans().with(rest).forgettingOldCleaned()),
        abandoned,
        new Event.PlanChanged(rest));
  }
}
