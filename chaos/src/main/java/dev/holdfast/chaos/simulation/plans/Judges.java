package dev.holdfast.chaos.simulation.plans;

import dev.holdfast.chaos.simulation.judge.CommandListener;
import dev.holdfast.chaos.simulation.single.RunContext;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.rollout.RollOutPolicy;

/// Passes every command of a store to the judges of plans, and counts its refusals.
final class Judges implements CommandListener {

  final WholePlanJudge wholePlans;
  final NewNameJudge newNames = new NewNameJudge();

  private final RunContext<Situation> context;

  Judges(RunContext<Situation> context) {
    this.context = context;
    this.wholePlans = new WholePlanJudge(context::count);
  }

  @Override
  public void carriedOut(State before, Request request, Step step) {
    Command command = request.command();
    State state = step.state();
    context.eventLog().log(request.caller(), () -> command + " -> " + step.reply().outcome());
    step.reply().outcome().refusals().forEach(this::countRefusal);
    if (step.events().stream()
        .anyMatch(
            it -> it instanceof Event.PlanChanged(Plan plan) && plan.is(Atomicity.OVERTAKEN))) {
      context.count(Situation.ATOMIC_PLAN_OVERTAKEN);
    }
    wholePlans.judge(command, step.reply().outcome(), state.zones());
    newNames.judge(state.zones());
  }

  private void countRefusal(Refusal refusal) {
    switch (refusal) {
      case Refusal.PartOfAtomicPlan _ -> context.count(Situation.PART_REFUSED);
      case Refusal.PlanOfImport _ -> context.count(Situation.IMPORT_NOT_ENACTED);
      case Refusal.WaitsForParent _ -> context.count(Situation.WAIT_FOR_PARENT);
      case Refusal.WouldHideWildcard _ -> context.count(Situation.WAIT_FOR_HELD_NAME);
      case Refusal other -> {
        if (other.rule().equals(RollOutPolicy.RULE)) {
          context.count(Situation.LARGER_THAN_STAGE);
        }
      }
    }
  }
}
