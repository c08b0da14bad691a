package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;

/// Bugs that the simulation of plans must find.
final class PlanBugs {
  private static final String PLANS = PROTOCOL + "protocol/plans/";
  private static final String ATOMIC = PLANS + "AtomicPlans.java";
  private static final String ORDER = PLANS + "NameOrder.java";

  private PlanBugs() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.of(
            "an atomic plan enacted name by name",
            List.of("whole plans", "rest"),
            edit(
                PROTOCOL + "protocol/core/Enactment.java",
                "plan.isAtomic() ? Command.Mode.ATOMIC : command.mode()",
                "command.mode()")),
        Mutation.of(
            "a slice of an atomic plan",
            List.of("whole plans"),
            edit(
                PROTOCOL + "protocol/core/Enactment.java",
                "!selectsAll(state, plan, command)",
                "command.wantedOnly() && !selectsAll(state, plan, command)")),
        Mutation.of(
                "the rest of an atomic plan beside a newer plan",
                List.of("whole plans"),
                edit(
                    PROTOCOL + "protocol/core/Enactment.java",
                    "!command.wantedOnly() ||",
                    "plan.generation() > 0 ||"))
            .from(10),
        Mutation.of(
            "an overtaken atomic plan that stays",
            List.of("progress"),
            edit(
                ATOMIC,
                "overtakenAmong(state.zones(), plan, suspects).isPresent()",
                "suspects.size() < 0")),
        Mutation.of(
                "an overtaken atomic plan that is sealed",
                List.of("progress"),
                edit(
                    PROTOCOL + "protocol/plans/SealRuleList.java",
                    "if (late.isPresent()) {",
                    "if (late.isPresent() && plan.generation() < 0) {"))
            .from(65),
        Mutation.of(
            "the plan of an import enacted",
            List.of("whole plans"),
            edit(ATOMIC, "waitsInScope(state, plan, command.scope()))", "plan.generation() < 0)")),
        Mutation.of(
            "a claim of an atomic plan that is not live",
            List.of("whole plans"),
            edit(
                PLANS + "TargetTransitions.java",
                "return Transition.refused(state, new Refusal.PartOfAtomicPlan(plan.generation()));",
                "return Transition.of(state, new Outcome.EnactmentClaimed(\"provider\", plan.generation(), state.clock()));")),
        Mutation.of(
            "a part of an atomic plan previewed as due",
            List.of("rest"),
            edit(PLANS + "PlanPreview.java", "refused.putIfAbsent(owner, shared);", "")),
        Mutation.of(
            "a child before its parent below a wildcard",
            List.of("keeps answering"),
            edit(ORDER, "return !next.isEmpty()", "return next == null")),
        Mutation.of(
            "a parent in another plan passed over",
            List.of("keeps answering", "delegation first"),
            edit(
                ORDER,
                "it.contents().covers(parent.owner())",
                "it.equals(plan) && it.contents().covers(parent.owner())")),
        Mutation.of(
            "a child before its delegation",
            List.of("delegation first"),
            edit(ORDER, "next.has(type) &&", "next == null &&")),
        Mutation.of(
            "a wildcard hidden from a held name",
            List.of("keeps answering"),
            edit(ORDER, "return hasHidden;", "return false;")));
  }
}
