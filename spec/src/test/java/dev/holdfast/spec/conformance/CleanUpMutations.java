package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// Cleanup that deletes too much or too little.
final class CleanUpMutations {

  private CleanUpMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.of(
            "a name forgotten while an older sealed plan has it",
            "CleanUpDeleted",
            edit(
                "protocol/write/DeletedNames.java",
                "plan.generation() <= generation && plan.contents().covers(name)",
                "plan.generation() == generation && plan.contents().covers(name)")),
        Mutation.of(
            "a name forgotten while an older plan is open",
            "CleanUpDeleted",
            edit(
                "protocol/write/DeletedNames.java",
                "return oldestUnknown < generation",
                "return oldestUnknown < 0")),
        Mutation.ofHistory(
            "cleanup that spares what is live or in a history",
            "CleanUp",
            edit(
                "protocol/plans/KeepRuleList.java",
                "if (state.has(Feature.CLEAN_UP_OF_LIVE_PLANS)) {",
                "if (plan == null) {")),
        Mutation.of(
            "cleanup that does not spare what is wanted",
            "CleanUp",
            edit("protocol/plans/KeepRuleList.java", "if (place++ % stride == 0", "if (place < 0")),
        Mutation.of(
            "cleanup that takes every late plan for wanted",
            "CleanUp",
            edit(
                "protocol/core/Enactment.java",
                "live < plan.generation() && !coverage.coveredAfter(plan.generation(), owner)",
                "live < plan.generation()")),
        Mutation.ofHistory(
            "cleanup that keeps one plan too few",
            "CleanUp",
            edit(
                "protocol/core/CleanUp.java",
                "case Plan.Sealed old -> old.generation() < keptFrom;",
                "case Plan.Sealed old -> old.generation() <= keptFrom;")),
        Mutation.of(
            "cleanup of plans that are still being written",
            "CleanUp",
            edit(
                "protocol/core/CleanUp.java",
                "!open.opened().at().plus(command.openOlderThan()).isAfter(state.clock());",
                "!open.opened().at().isAfter(state.clock());")),
        Mutation.of(
            "cleanup that keeps open plans for ever",
            "CleanUp",
            edit(
                "protocol/core/CleanUp.java",
                "!open.opened().at().plus(command.openOlderThan()).isAfter(state.clock());",
                "open == null;")),
        Mutation.in(
            Mutation.CLAIMS,
            "cleanup that does not spare what is claimed",
            "AbandonPlan",
            edit(
                "protocol/plans/KeepRuleList.java",
                "state.targets().claim(plan.generation(), state.clock())",
                "state.targets().claim(-1, state.clock())")),
        Mutation.in(
            Mutation.CLAIMS,
            "cleanup that spares what was claimed once",
            "AbandonPlan",
            edit(
                "outside/ExternalProvider.java",
                "return claim != null && !claim.isExpired(now);",
                "return claim != null;")),
        Mutation.in(
            Mutation.CLAIMS,
            "cleanup that does not spare what a target holds",
            "AbandonPlan",
            edit(
                "protocol/plans/KeepRuleList.java",
                "state.targets().hold(plan.generation())",
                "state.targets().hold(-1)")),
        Mutation.in(
            Mutation.OVERRIDES,
            "cleanup that keeps overrides that have run out",
            "CleanUp",
            edit(
                "protocol/plans/KeepRuleList.java",
                "left = override.isExpired(state.clock()) ? left.minus(override.id()) : left;",
                "left = left.isEmpty() ? left.minus(override.id()) : left;")));
  }
}
