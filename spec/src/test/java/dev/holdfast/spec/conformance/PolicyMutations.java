package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// The bugs that the comparison with `Policies.tla`, `AliasSlices.tla` and `StoredPools.tla` must
/// find.
final class PolicyMutations {
  private PolicyMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.in(
            "Policies_unchecked",
            "a move on the first verdict",
            "SetVerdict",
            edit("protocol/selection/Steps.java", "hasVerdicts && worksWithout(pool)", "false")),
        Mutation.in(
            "Policies_old",
            "a drain that trusts old verdicts",
            "Refresh",
            edit(
                "protocol/selection/Selection.java",
                "!has(chosen, backends::workedOnce)",
                "variant >= 0")),
        Mutation.in(
            "Policies_forced",
            "a drain that prefers a dead backend",
            "SetDrain",
            edit(
                "protocol/selection/Selection.java",
                "has(conservative, withoutStale::works)",
                "variant >= 0")),
        Mutation.in(
            "Policies_old",
            "an edit that trusts old verdicts",
            "EnactPlan",
            edit(
                "protocol/write/HealthWaits.java",
                "checks = enteringOnOldVerdicts(proposal.update(), next);",
                "")),
        Mutation.in(
            "Policies_minimum",
            "a spare kept beside the usual answer",
            "Refresh",
            edit(
                "protocol/selection/RemovalLimit.java",
                "selected.equals(pooled.usual(variant).rdata())",
                "false")),
        Mutation.in(
            "Policies_minimum",
            "a kept address with its whole weight",
            "SetVerdict",
            edit("protocol/selection/RemovalLimit.java", "most, Math::min", "most, Math::max")),
        Mutation.in(
            "Policies_edits",
            "a dead edit enacted",
            "EnactPlan",
            edit("protocol/write/HealthWaits.java", "return isJudged", "return false")),
        Mutation.in(
            "Policies_drains",
            "a permission that passes a zone cut",
            "SetVerdict",
            edit(
                "protocol/write/OverrideUse.java",
                "name.zone().orElseThrow().name().labelCount()",
                "0")),
        Mutation.in(
            "Policies_overrides",
            "a permission lost in a restore",
            "(SetVerdict|Restore)",
            edit("protocol/Restoration.java", "permissionsToFailClosed(),", "TreePMap.empty(),")),
        Mutation.in(
            "Policies_overrides",
            "a plan that uses the permission to fail closed",
            "EnactPlan",
            edit("protocol/write/GuardCheck.java", "failsClosed && overrides", "overrides")),
        Mutation.in(
            "Policies_edits",
            "a healthy name emptied by its override",
            "EnactPlan",
            edit("protocol/write/GuardCheck.java", "&& hasHealthyBackend(name)", "&& false")),
        Mutation.in(
            "Policies_overrides",
            "a closed name without a record",
            "Refresh",
            edit(
                "wanted/Placeholder.java",
                "contents.isEmpty() && definition.failsClosed()",
                "false")),
        Mutation.in(
            "Policies_minimum",
            "a second failover in the history",
            "Refresh",
            edit("protocol/write/AnswerWriter.java", "isRefresh() ? 0 : 1", "isRefresh() ? 1 : 1")),
        Mutation.in(
            "AliasSlices",
            "all ALIASes in one step",
            "Refresh",
            edit("protocol/refresh/Refreshes.java", "? ALIASES_AT_ONCE :", "? Long.MAX_VALUE :")),
        Mutation.in(
            "StoredPools",
            "a refresh that defines nothing",
            "Refresh",
            edit(
                "protocol/write/AnswerWriter.java",
                "first.ifPresent(it -> define(name, it));",
                "")),
        Mutation.in(
            "StoredPools",
            "a check taken that no backend passes",
            "Refresh",
            edit("protocol/write/LiveDefinition.java", ".filter(it -> passes(name, it))", "")));
  }
}
