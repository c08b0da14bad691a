package dev.holdfast.protocol.core;

import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;

/// The result of looking for a plan that must be open or sealed: the plan, or the refusal of the
/// command. This is `plan \in opened` and `plan \in plans` in `Holdfast.tla`.
public sealed interface PlanLookup<P extends Plan> {

  record Found<P extends Plan>(P plan) implements PlanLookup<P> {}

  record Missing<P extends Plan>(Refusal refusal) implements PlanLookup<P> {}

  static PlanLookup<Plan.Open> open(State state, long generation) {
    return find(state, generation, Plan.Open.class, Refusal.Needed.OPEN);
  }

  static PlanLookup<Plan.Sealed> sealed(State state, long generation) {
    return find(state, generation, Plan.Sealed.class, Refusal.Needed.SEALED);
  }

  private static <P extends Plan> PlanLookup<P> find(
      State state, long generation, Class<P> stage, Refusal.Needed needed) {
    Plan plan = state.plans().find(generation).orElse(null);
    return switch (plan) {
      case null -> new Missing<>(unknown(state, generation, needed));
      case Plan found when stage.isInstance(found) -> new Found<>(stage.cast(found));
      case Plan.Cleaned cleaned when cleaned.is(Atomicity.OVERTAKEN) ->
          new Missing<>(new Refusal.AtomicPlanOvertaken(generation, cleaned.cleaned().at()));
      case Plan.Cleaned cleaned ->
          new Missing<>(new Refusal.PlanCleaned(generation, needed, cleaned.cleaned().at()));
      case Plan.Open _ -> new Missing<>(new Refusal.PlanNotSealed(generation));
      case Plan.Sealed _ -> new Missing<>(new Refusal.PlanNotOpen(generation));
    };
  }

  /// The refusal of a command that names a missing plan.
  static Refusal unknown(State state, long generation, Refusal.Needed needed) {
    return new Refusal.PlanNotFound(generation, needed, state.lastGeneration());
  }
}
