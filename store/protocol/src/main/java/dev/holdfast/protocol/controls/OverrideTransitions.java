package dev.holdfast.protocol.controls;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.Guards;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.PlanLookup;
import dev.holdfast.protocol.plans.KeepRuleList;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.rollout.RollOutPolicy;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/// GrantOverride, RevokeOverride.
public final class OverrideTransitions {

  private OverrideTransitions() {}

  public static Transition grantOverride(
      State state, Command.GrantOverride command, Change change) {
    // A refusal lists these rules, and members of earlier releases must store the same refusal.
    List<String> liftable =
        Guards.LIFTABLE.stream()
            .filter(rule -> state.has(Feature.VARIANTS) || !rule.equals(Guards.KEEP_VARIANTS))
            .filter(rule -> state.has(Feature.ROLL_OUTS) || !rule.equals(RollOutPolicy.RULE))
            .filter(rule ->
                state.has(Feature.WORKING_ANSWERS)
                    || !List.of(Guards.DEAD_ANSWER, Guards.FAIL_CLOSED).contains(rule))
            .toList();
    Optional<String> unknown =
        command.rules().stream().filter(rule -> !liftable.contains(rule)).findFirst();
    if (unknown.isPresent()) {
      return Transition.refused(state, new Refusal.UnknownGuard(unknown.get(), liftable));
    }
    if (command.plan() != 0
        && PlanLookup.sealed(state, command.plan())
            instanceof PlanLookup.Missing<Plan.Sealed>(Refusal refusal)) {
      return Transition.refused(state, refusal);
    }
    TreePMap<Long, GuardOverride> granted = state.overrides();
    if (state.has(Feature.SIZE_LIMITS) && granted.size() >= state.most(Limit.OVERRIDES)) {
      granted = KeepRuleList.forgetExpiredOverrides(state).overrides();
      if (granted.size() >= Limit.OVERRIDES.sharedBy(change.author(), state)) {
        return Transition.refused(
            state, new Refusal.TooManyOverrides(state.most(Limit.OVERRIDES), granted.size()));
      }
    }
    // No refresh could name the permission to fail closed.
    boolean forEnactors =
        command.forEnactors() || command.rules().equals(List.of(Guards.FAIL_CLOSED));
    long names = forEnactors ? namesForEnactors(state) + command.endpoints().size() : 0;
    if (names > Limit.NAMES_FOR_ENACTORS.sharedBy(change.author(), state)) {
      return Transition.refused(
          state, new Refusal.TooManyNamesForEnactors(state.most(Limit.NAMES_FOR_ENACTORS), names));
    }
    long id = state.lastOverride() + 1;
    GuardOverride override =
        new GuardOverride(
            id,
            command.rules(),
            command.endpoints(),
            command.validFor().equals(Limits.WITHOUT_END)
                ? GuardOverride.NO_END
                : state.clock().plus(command.validFor()),
            command.uses(),
            change,
            forEnactors,
            List.of());
    if (command.plan() != 0) {
      override = override.tiedTo(command.plan());
    }
    return Transition.of(
        state.with(state.counters().drawingOverride()).withOverrides(granted.plus(id, override)),
        new Outcome.OverrideGranted(id));
  }

  private static long namesForEnactors(State state) {
    return state.overrides().values().stream()
        .filter(override -> override.forEnactors() && !override.isExpired(state.clock()))
        .mapToLong(override -> override.endpoints().size())
        .sum();
  }

  public static Transition revokeOverride(State state, Command.RevokeOverride command) {
    if (!state.overrides().containsKey(command.override())) {
      return Transition.refused(state, new Refusal.OverrideUnknown(command.override()));
    }
    return Transition.of(
        state.withOverrides(state.overrides().minus(command.override())),
        new Outcome.OverrideRevoked(command.override()));
  }
}
