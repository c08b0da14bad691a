package dev.holdfast.protocol.core;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The rules for the plans that one cleanup spares, and for all else that expires with it.
/// `Holdfast.tla` has none of them: it may delete any plan. `plans.KeepRuleList` lists them in
/// their order.
public interface KeepRules {

  /// The open plans that are deleted before their time, because a quota is used up.
  List<Plan.Open> idlePlans();

  /// Returns the function that gives the reason to keep one of `candidates`, if there is any.
  Function<Plan, Optional<Outcome.Spared>> reasonsToSpare(List<Plan> candidates);

  Optional<Refusal> refusalToAbandon(Plan plan);

  /// The small record that remains of a deleted plan.
  Plan.Cleaned remainderOf(Plan plan);

  /// `cleaned` without what has expired, such as overrides. No answer differs.
  State withoutExpired(State cleaned, Command.CleanUp command);
}
