package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.endpoint.Live;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.NameState;
import java.util.Collection;
import java.util.Optional;

/// Enacting a plan makes exactly its contents live; an atomic enactment does so at all names or at
/// none.
final class WholePlans implements Promise {

  private final Tally tally;

  WholePlans(Tally tally) {
    this.tally = tally;
  }

  @Override
  public void judge(State before, Request request, Step step) {
    if (!(request.command() instanceof Command.EnactPlan command)
        || !(step.reply().outcome() instanceof Outcome.PlanEnacted)
        || step.reply().repeat()) {
      return;
    }
    Plan.Sealed plan = (Plan.Sealed) before.plans().find(command.generation()).orElseThrow();
    for (DomainName owner : scope(command, plan)) {
      Optional<Live> live = live(step.state(), owner);
      boolean changed = !live.equals(live(before, owner));
      if (changed && !says(plan, before.zones().at(owner), live.orElseThrow())) {
        throw new BreachException(
            "whole plans", "%s got what plan %d does not say".formatted(owner, plan.generation()));
      }
      boolean isLive = live.filter(it -> it.fence() == plan.generation()).isPresent();
      if (command.mode() == Command.Mode.ATOMIC && !isLive) {
        throw new BreachException(
            "whole plans",
            "plan %d was enacted whole, but not at %s".formatted(plan.generation(), owner));
      }
    }
  }

  private static Collection<DomainName> scope(Command.EnactPlan command, Plan.Sealed plan) {
    return switch (command.scope()) {
      case Command.Scope.All() -> plan.contents().endpoints().keySet();
      case Command.Scope.Named(var endpoints) -> endpoints;
    };
  }

  /// A planner's plan may leave record sets as they are. [AsWantedOrListed] checks that these were
  /// changed manually.
  private boolean says(Plan.Sealed plan, NameState was, Live live) {
    RecordSets planned = plan.contents().endpoints().get(was.owner());
    RecordSets wanted = Answers.unimpaired(live.wanted());
    return live.fence() == plan.generation()
        && (wanted.equals(planned)
            || tally.exempts(
                CoverageGoal.SETS_LEFT_BY_PLAN,
                plan.origin().isPlanner()
                    && wanted.asList().stream()
                        .allMatch(set ->
                            planned.asList().contains(set)
                                || Answers.unimpaired(was.wanted()).asList().contains(set))));
  }

  private static Optional<Live> live(State state, DomainName owner) {
    return state
        .zones()
        .enclosing(owner)
        .flatMap(zone -> zone.endpoint(owner))
        .map(endpoint -> endpoint.live());
  }
}
