package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.SealRules;
import dev.holdfast.protocol.sources.HeadMoves;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.PlanEffects;
import java.util.List;
import java.util.Optional;

/// The rules that [Planning] asks, in their order.
///
/// | when | rule | why it has this place |
/// |---|---|---|
/// | opening | [PlanQuota] | A planner learns of a full store before it sends any contents. |
/// | sealing | [AtomicPlans] | A plan that can never go live must not move a head. |
/// | sealing | [HeadMoves] | It changes the state, so it is the last rule that can refuse. |
/// | afterwards | [PlanEffects] | It counts the names of the sealed plan for the guards. |
public final class SealRuleList implements SealRules {

  @Override
  public Decision beforeOpening(State state, Change change) {
    PlanQuota quota = new PlanQuota(state, change);
    quota.giveUpIdle();
    Optional<Refusal> tooMany = PlanQuota.tooManyOpen(quota.state(), change.author());
    if (tooMany.isEmpty() && !quota.forSealedPlan()) {
      tooMany = Optional.of(PlanQuota.tooManySealed(state));
    }
    return tooMany.isPresent()
        ? new Refused(tooMany.get())
        : new Allowed(quota.state(), quota.events());
  }

  @Override
  public Decision beforeSealing(
      State state, Plan.Open plan, Command.SealPlan command, Change change) {
    Optional<Refusal> late =
        command.forImport() ? Optional.empty() : AtomicPlans.refusalOfSeal(state, plan);
    if (late.isPresent()) {
      return new Refused(late.get());
    }
    if (command.offer().isEmpty() && plan.origin().sourceFiles().isEmpty()) {
      return new Allowed(state, List.of());
    }
    Transition heads = HeadMoves.withPlan(state, plan, command.offer(), change);
    return heads.outcome() instanceof Outcome.Refused refused
        ? new Refused(refused.refusals().getFirst())
        : new Allowed(heads.state(), List.of());
  }

  @Override
  public State afterSealing(State state, Plan.Sealed plan) {
    return PlanEffects.withPlan(state, plan);
  }
}
