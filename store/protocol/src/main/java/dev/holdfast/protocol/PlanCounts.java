package dev.holdfast.protocol;

import java.util.Optional;

/// Limits the number of plans, so that a faulty planner cannot block the others.
final class PlanCounts {

  private PlanCounts() {}

  /// The refusal of one more open plan of `caller`, if a limit is reached.
  static Optional<Refusal> tooManyOpen(State state, String caller) {
    long open = state.plans().totals().open();
    if (open >= state.most(Limit.OPEN_PLANS)) {

      return Optional.of(new Refusal.TooManyOpenPlans(state.most(Limit.OPEN_PLANS), open));
    }
    long mostOfCaller = state.most(Limit.OPEN_PLANS_OF_CALLER);
    long ofCaller = state.isBounded() && open >= mostOfCaller ? openOf(state, caller) : 0;
    return ofCaller < mostOfCaller
        ? Optional.empty()
        : Optional.of(new Refusal.TooManyOpenPlansOfCaller(caller, mostOfCaller, ofCaller));
  }

  private static long openOf(State state, String caller) {
    return state.plans().open().stream()
        .filter(plan -> plan.opened().author().equals(caller))
        .count();
  }

  static Refusal tooManySealed(State state) {

    return new Refusal.TooManySealedPlans(
        state.most(Limit.SEALED_PLANS), state.plans().totals().sealed());
  }
}
