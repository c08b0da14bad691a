package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// The bugs that the comparison with `Wanted.tla` must find.
final class WantedMutations {
  private WantedMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.in(
            "Wanted_undo",
            "an undo that restores the old answer",
            "(RollBack|AbortRollOut)",
            edit(
                "protocol/write/NextEndpoint.java",
                "if (definition.isEmpty()) {",
                "if (definition.isEmpty() || writer.undoes() && !definition.equals(name.definition())) {")),
        Mutation.in(
            "Wanted_velocity",
            "a refresh that raises the fence",
            "Refresh",
            edit("protocol/write/AnswerWriter.java", "alike.fence(),", "0,")),
        Mutation.in(
            "Wanted_undo",
            "a fresh generation that becomes the fence",
            "EnactPlan",
            edit("protocol/write/NextEndpoint.java", "isOlder ? generation : 0", "0")),
        Mutation.in(
            "Wanted_budget",
            "a definition with the same answer not counted",
            "EnactPlan",
            edit(
                "protocol/write/ChangeKind.java",
                "if (live.isSameAs(next)) {",
                "if (live.contents().equals(next.contents())) {")),
        Mutation.in(
            "Wanted_undo",
            "a plan that does not wait for its checks",
            "EnactPlan",
            edit("protocol/write/HealthWaits.java", "return checks > 0", "return checks > 1")),
        Mutation.in(
            "Wanted_undo",
            "a TXT put that drops the whole copy",
            "Put",
            edit(
                "protocol/write/StageLimit.java",
                ".filter(_ -> state.has(Feature.DEFINITIONS))",
                ".filter(_ -> false)")),
        Mutation.in(
            "Wanted_kept",
            "kept types that are deleted",
            "EnactPlan",
            edit(
                "endpoint/ManualChanges.java",
                "return intent.keptTypes().isEmpty()",
                "return intent.keptTypes().size() < 2")),
        Mutation.in(
            "Wanted_undo",
            "a plan that undoes a later put",
            "EnactPlan",
            edit(
                "endpoint/ManualChanges.java",
                "files.taking(edit.types(), live)",
                "Optional.of(files)")),
        Mutation.in(
            "Wanted_budget",
            "a put that releases a refused plan",
            "EnactPlan",
            edit("protocol/write/PlanEffects.java", "plan.isOfDefiningPlanner() || ", "")),
        Mutation.in(
            "Wanted_budget",
            "a return of the files counted",
            "EnactPlan",
            edit("protocol/write/ChangeKind.java", "return RETURN;", "return COUNTED;")),
        Mutation.in(
            "Wanted_budget",
            "an undo that refunds nothing",
            "EnactPlan",
            edit(
                "protocol/write/ChangeLimit.java",
                "Zones after = refunded(zones);",
                "Zones after = zones;")),
        Mutation.in(
            "Wanted_velocity",
            "a move to the fallback counted as a removal",
            "Refresh",
            edit(
                "protocol/selection/RemovalLimit.java",
                "!leavesPoolOf(",
                "number >= 0 || leavesPoolOf(")),
        Mutation.in(
            "Wanted_split_pool",
            "a second pool counted as one in use",
            "(EnactPlan|Refresh)",
            edit(
                "protocol/selection/RemovalLimit.java",
                "pool -> Collections.disjoint(pool, next.rdata())",
                "pool -> false")),
        Mutation.in(
            "Wanted_velocity",
            "a drain that takes the last working address",
            "(SetDrain|ChangeHealth|Refresh)",
            edit(
                "protocol/selection/Selection.java",
                "if (has(drained, backends::works)) {",
                "if (drained.values().isPresent()) {")),
        Mutation.in(
            "Wanted_regions",
            "a dead region that borrows dead addresses",
            "(SetDrain|ChangeHealth|Refresh)",
            edit(
                "protocol/selection/Steps.java",
                "return mayBorrow ?",
                "return arePoolsOutOfUse() ?")),
        Mutation.in(
            "Wanted_new_names",
            "a name below a wildcard not counted",
            "EnactPlan",
            edit(
                "protocol/write/NewNames.java",
                "return wildcardOver(name, plan).isPresent()",
                "return false")),
        Mutation.in(
            "Wanted_new_names",
            "an apex that goes first",
            "EnactPlan",
            edit(
                "protocol/plans/EnactRuleList.java",
                "apexes.add(name);\n        return true;",
                "return false;")),
        Mutation.in(
            "Wanted_new_names",
            "an empty stage that passes",
            "PassGate",
            edit(
                "protocol/controls/RollOutTransitions.java",
                "effect.waiting() > 0",
                "effect.waiting() < 0")),
        Mutation.in(
            "Wanted_regions",
            "an ALIAS that follows in a later step",
            "Refresh",
            edit(
                "protocol/refresh/Refreshes.java",
                "zones.aliases().followers() == 0",
                "before.zones().aliases().followers() > 0")),
        Mutation.in(
            "Wanted_regions",
            "an ALIAS held by the guards of its zone",
            "(SetDrain|Refresh)",
            edit(
                "protocol/write/Writer.java",
                "Counted.AS_FAIL_OVER, Staged.NO, Guarded.AS_ANSWER",
                "Counted.AS_FAIL_OVER, Staged.NO, Guarded.FULLY"),
            edit(
                "protocol/write/AnswerWriter.java",
                "? bringsUnjudgedAddresses :",
                "? definition.hasTargets() :")),
        Mutation.in(
            "Wanted_velocity",
            "an index that misses drains",
            "SetDrain",
            edit("protocol/refresh/AnswerIndex.java", "changed = changed.with(drain);", "")));
  }
}
