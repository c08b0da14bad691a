package dev.holdfast.protocol.core;

import dev.holdfast.endpoint.Change;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import java.util.Optional;

/// `OpenPlan` and `SealPlan` in `Holdfast.tla`: the steps in which a planner writes a plan. Neither
/// changes an answer; [Enactment] does that.
///
/// The model seals a plan with all its contents. Here they arrive in chunks between the two steps,
/// which `plans.PlanChunks` collects.
public final class Planning {

  private Planning() {}

  /// Draws the plan's generation. A planner opens its plan before it reads its inputs, so the plan
  /// of a stalled planner is older than everything that was written during the stall.
  public static Transition openPlan(
      State state, Command.OpenPlan command, Change change, SealRules rules) {
    return switch (rules.beforeOpening(state, change)) {
      case SealRules.Refused(Refusal refusal) -> Transition.refused(state, refusal);
      case SealRules.Allowed allowed -> {
        State drawn = allowed.state().drawingGeneration();
        Plan plan =
            new Plan.Open(
                drawn.lastGeneration(),
                change,
                0,
                change.at(),
                PlanContents.NONE,
                command.stated());
        yield new Transition(
            drawn.with(plan),
            new Outcome.PlanOpened(plan.generation()),
            allowed.eventsAnd(new Event.PlanChanged(plan)));
      }
    };
  }

  /// Makes an open plan immutable, and offers it to enactors.
  public static Transition sealPlan(
      State state, Command.SealPlan command, Change change, SealRules rules) {
    // Sealing again with the same digest is a repeat, and a success.
    if (state.plans().find(command.generation()).orElse(null) instanceof Plan.Sealed plan
        && plan.digest().equals(command.digest())) {
      return Transition.of(state, sealed(plan));
    }
    return switch (PlanLookup.open(state, command.generation())) {
      case PlanLookup.Missing<Plan.Open>(Refusal refusal) -> Transition.refused(state, refusal);
      case PlanLookup.Found<Plan.Open>(Plan.Open plan) -> seal(state, plan, command, change, rules);
    };
  }

  private static Transition seal(
      State state, Plan.Open plan, Command.SealPlan command, Change change, SealRules rules) {
    Optional<Refusal> incomplete = refusalOfContents(plan, command);
    if (incomplete.isPresent()) {
      return Transition.refused(state, incomplete.get());
    }
    return switch (rules.beforeSealing(state, plan, command, change)) {
      case SealRules.Refused(Refusal refusal) -> Transition.refused(state, refusal);
      case SealRules.Allowed allowed -> {
        Plan.Sealed sealed =
            new Plan.Sealed(
                plan.generation(),
                plan.opened(),
                change,
                plan.contents(),
                command.forImport()
                    ? Optional.of(plan.origin().with(Atomicity.IMPORT))
                    : plan.stated());
        yield new Transition(
            rules.afterSealing(allowed.state().with(sealed), sealed),
            sealed(sealed),
            allowed.eventsAnd(new Event.PlanChanged(sealed)));
      }
    };
  }

  /// Refuses a plan that does not hold exactly what its planner has sent.
  private static Optional<Refusal> refusalOfContents(Plan.Open plan, Command.SealPlan command) {
    if (plan.contents().endpoints().isEmpty()) {
      return Optional.of(new Refusal.PlanEmpty(plan.generation()));
    }
    if (!plan.digest().equals(command.digest())) {
      return Optional.of(
          new Refusal.DigestMismatch(plan.generation(), plan.digest(), command.digest()));
    }
    long endpoints = plan.contents().endpoints().size();
    long recordSets = plan.contents().recordSets();
    if (command.endpoints() != endpoints || command.recordSets() != recordSets) {
      return Optional.of(
          new Refusal.CountMismatch(
              plan.generation(), endpoints, recordSets, command.endpoints(), command.recordSets()));
    }
    return Optional.empty();
  }

  private static Outcome sealed(Plan.Sealed plan) {
    return new Outcome.PlanSealed(
        plan.generation(),
        plan.digest(),
        plan.contents().endpoints().size(),
        plan.contents().recordSets());
  }
}
