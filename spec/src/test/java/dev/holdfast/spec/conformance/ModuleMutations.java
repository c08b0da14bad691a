package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// The bugs that a [ModuleComparison] must find.
final class ModuleMutations {
  private ModuleMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.in(
            "NameOrder",
            "a new subtree split by a stage",
            "EnactPlan",
            edit("protocol/write/StageLimit.java", " && hasLostWildcard(update)", " && false")),
        Mutation.in(
            "Access_commands",
            "the last admin revoked",
            "RevokeRole",
            edit(
                "protocol/controls/AccessTransitions.java",
                "access.enabled() && !after.hasAdmin()",
                "false")),
        Mutation.in(
            "Access_commands",
            "the last admin kept by another rule",
            "RevokeRole",
            edit(
                "protocol/controls/AccessTransitions.java",
                "new Refusal.LastAdmin(grant.principal())",
                "new Refusal.RoleNotGranted(grant, java.util.List.of())")),
        Mutation.in(
            "Backends_commands",
            "a vote for each planner of a caller",
            "ReportBackends",
            edit("backend/Votes.java", "Reporter.of(key).caller()", "key")),
        Mutation.in(
            "SigningSteps_one_key",
            "a longer TTL of the DS forgotten",
            "AdvanceSigning",
            edit(
                "signing/ParentView.java",
                "Math.max(ttlSeconds, earlier.ttlSeconds)",
                "ttlSeconds")),
        Mutation.in(
            "SigningSteps",
            "a key rolled during its rollover",
            "RollKey",
            edit("signing/KeySteps.java", "&& !isBusy", "")),
        Mutation.in(
            "ZoneGuard",
            "a plan judged by its slice",
            "Enact",
            edit(
                "protocol/write/ChangeLimit.java",
                "plan.map(sealed -> PlanEffects.of(state, sealed, zone))",
                "plan.map(sealed -> new PlanEffect(0, counted.getOrDefault(zone.name(), 1), 0))")),
        Mutation.in(
            "ZoneGuard",
            "names that a failover overtakes not counted",
            "Enact",
            edit(
                "protocol/write/PlanEffects.java",
                "return new PlanEffect(waited, -waited, 0);",
                "return new PlanEffect(0, -waited, 0);")),
        Mutation.in(
            "ZoneGuard",
            "a failover counted",
            "Enact",
            edit("protocol/write/ChangeKind.java", "return FAIL_OVER;", "return COUNTED;")),
        Mutation.in(
            "ZoneGuard_shrinking",
            "a share that moves with the plan's own changes",
            "Enact",
            edit(
                "protocol/write/ChangeLimit.java",
                "zone.answering() - effect.added();",
                "zone.answering();")),
        Mutation.in(
            "ZoneGuard_pools",
            "every health plan taken for a failover",
            "Enact",
            edit(
                "protocol/write/OldPlanners.java",
                "&& name.pools().allows(name.wanted().contents(), next.contents())",
                "")),
        Mutation.in(
            "ZoneGuard_pools",
            "wider pools not counted",
            "Enact",
            edit(
                "protocol/write/ChangeKind.java",
                "live.isEmpty() || !OldPlanners.widens(name, edit.pools()) ? RESTATED : COUNTED;",
                "RESTATED;")),
        Mutation.in(
            "ZoneGuard_budget",
            "a budget that forgets earlier changes",
            "Put",
            edit(
                "guard/MaxEndpointsChanged.java",
                "if (spent + endpoints <= allowed) {",
                "if (endpoints <= allowed) {")),
        Mutation.in(
            "ZoneGuard_overrides",
            "a rollback judged like any other change",
            "RollBack",
            edit(
                "protocol/write/Writer.java",
                "Counted.NO, Staged.NO, Guarded.ONLY_NEVER_EMPTY, ByHand.WITH_REJECTED",
                "Counted.YES, Staged.NO, Guarded.ONLY_NEVER_EMPTY, ByHand.WITH_REJECTED")),
        Mutation.in(
            "FailBack_alias",
            "an alias that forgets earlier removals",
            "(FailOver|Put)",
            edit(
                "protocol/write/CountedRemovals.java",
                "state.has(Feature.NET_REMOVALS) ? lately(alias) : 0;",
                "0;")),
        Mutation.in(
            "FailBack",
            "a spare that is given up counted as a removal",
            "FailOver",
            edit(
                "wanted/Pools.java",
                "return rankedOnlyIn(live, next, false);",
                "return List.of();")),
        Mutation.in(
            "FailBack",
            "a return that takes no removal back",
            "FailOver",
            edit(
                "wanted/Pools.java",
                "return rankedOnlyIn(next, live, true);",
                "return List.of();")),
        Mutation.in(
            "Drains",
            "a drain allowed by a role over only one of its scopes",
            "Drain",
            edit(
                "protocol/traits/Traits.java",
                "drain.scopes().stream().map(Area.All::new)",
                "drain.scopes().stream().limit(1).map(Area.All::new)")),
        Mutation.in(
            "Drains",
            "a drain that leaves only the address of an earlier drain",
            "Drain",
            edit(
                "protocol/refresh/DrainedNames.java",
                "address -> isDrained(name.owner(), address)",
                "drain::holds")),
        Mutation.in(
            "Drains",
            "a drain that overtakes a sealed plan",
            "Drain",
            edit(
                "protocol/refresh/DrainedNames.java",
                "return !sealed.coveredAfter(name.generation(), name.owner());",
                "return true;")));
  }
}
