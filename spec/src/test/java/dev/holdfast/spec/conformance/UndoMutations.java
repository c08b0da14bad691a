package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// The bugs in rollbacks and other repairs that a [ModuleComparison] must find.
final class UndoMutations {

  private UndoMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.in(
            "Undo",
            "the rest of a plan not rejected",
            "RollBackPlan",
            edit("protocol/undo/Rejecting.java", ".ifPresent(this::rejectRest)", "")),
        Mutation.in(
            "Undo_overtaken",
            "an overtaken value not rejected",
            "RollBackPlan",
            edit("protocol/plans/PlanEdits.java", "!plan().origin().followsFiles()", "true")),
        Mutation.in(
            "Undo",
            "a rollback of a name that ignores its rollout",
            "RollBackName",
            edit("protocol/undo/Rejecting.java", " || undone.contains(Value.of(it))", "")),
        Mutation.in(
            "Undo_repeats",
            "an overtaken name of a rollout not rejected",
            "RollBackName",
            edit(
                "protocol/undo/Rejecting.java",
                "state.has(Feature.OVERTAKEN_IN_ROLL_OUTS)",
                "false")),
        Mutation.in(
            "Undo",
            "a rejected value enacted",
            "EnactPlan",
            edit(
                "protocol/write/RejectedValues.java",
                "edit.wanted().taking(types, name.wanted())",
                "Optional.of(edit.wanted())"),
            edit("protocol/write/RejectedValues.java", "|| !isPlan()", "|| true")),
        Mutation.in(
            "Undo_overtaken",
            "a rejected value that holds up its whole name",
            "EnactPlan",
            edit("protocol/write/NextEndpoint.java", "rejected.allowed(name, stated)", "stated")),
        Mutation.in(
            "Reverts",
            "an old name taken back",
            "Retire",
            edit(
                "protocol/sources/RevertedNames.java",
                "Duration.ofHours(1)",
                "Duration.ofDays(1)")),
        Mutation.in(
            "Reverts",
            "a name taken back below a later wildcard",
            "Retire",
            edit(
                "protocol/sources/RevertedNames.java",
                "existedBefore(wildcard.endpoint().orElseThrow(), creation)",
                "true")),
        Mutation.in(
            "Undo_twice",
            "an undone value left in the copies",
            "RollBackPlan",
            edit("protocol/undo/RollOutCopies.java", "copies != rollOut.copies()", "false")),
        Mutation.in(
            "Undo_overtaken",
            "a plan that passes an abort",
            "EnactPlan",
            edit("protocol/write/StageLimit.java", "if (isAborted(zone)) {", "if (false) {")),
        Mutation.in(
            "Undo_repeats",
            "a repeat that stands only for itself",
            "RollBackPlan",
            edit("protocol/plans/PlanEdits.java", "alike.add(earlier);", "")),
        Mutation.in(
            "Undo_repeats",
            "an overtaken plan taken as finished",
            "RollBackPlan",
            edit("protocol/plans/PlanEdits.java", "fence = before.fence();", "break;")),
        Mutation.in(
            "Undo_repeats",
            "a late predecessor taken as finished",
            "RollBackPlan",
            edit("protocol/plans/PlanEdits.java", "&& standsFor(change.generation())", "&& false")),
        Mutation.in(
            "Undo_given_back",
            "a value not rejected after a give-back",
            "RollBackPlan",
            edit("protocol/plans/PlanEdits.java", "!isGivenBack(name, it)", "true")),
        Mutation.in(
            "Undo_thrice",
            "a carried value left in the copies",
            "RollBackPlan",
            edit("protocol/undo/RollOutCopies.java", "includesCarried &&", "false &&")),
        Mutation.in(
            "Undo_other_set",
            "a carried value not restored",
            "RollBackPlan",
            edit("protocol/plans/PlanEdits.java", "|| isCarried(name, edit)", "")),
        Mutation.in(
            "Undo_overtaken",
            "a value that was carried after a put not restored",
            "RollBackPlan",
            edit("protocol/plans/PlanEdits.java", "|| wasStillWanted(name, edit, later)", "")),
        Mutation.in(
            "Undo_corrected",
            "an overtaken correction marked",
            "RollBackPlan",
            edit(
                "protocol/write/Provenances.java",
                "state.has(Feature.OVERTAKEN_CORRECTIONS)",
                "false")),
        Mutation.in(
            "Undo_carried",
            "a value that was carried after a give-back not restored",
            "RollBackPlan",
            edit("protocol/plans/PlanEdits.java", "state.has(Feature.GIVEN_BACK_VALUES)", "false")),
        Mutation.in(
            "Undo_twice",
            "an undo taken for the origin of a value",
            "RollBackPlan",
            edit("protocol/plans/PlanEdits.java", "!isUndo(it) &&", "")),
        Mutation.in(
            "Undo",
            "an unreached name not marked",
            "RollBackPlan",
            edit("protocol/undo/Rejecting.java", "unreached.add(name.owner());", "")),
        Mutation.in(
            "Undo_twice",
            "a waiting correction marked",
            "RollBack",
            edit(
                "protocol/write/Provenances.java",
                "known.taking(rejected, files).orElse(files)",
                "files")),
        Mutation.in(
            "Undo_overtaken",
            "a mark that ends with any edit of its name",
            "EnactPlan",
            edit("endpoint/ManualChanges.java", "return this == BY_NAME", "return true")),
        Mutation.in(
            "Undo_retried",
            "a rejection that outlasts its correction",
            "EnactPlan",
            edit("protocol/write/RejectedValues.java", "generation > rejection.plan()", "false")),
        Mutation.in(
            "Undo_twice",
            "a rejection that an older plan ends",
            "EnactPlan",
            edit("protocol/write/RejectedValues.java", "generation > rejection.plan()", "true")),
        Mutation.in(
            "Undo_repeats",
            "a rejection that outlasts a give-back",
            "GiveBack",
            edit("protocol/undo/GiveBackTransition.java", "_ -> true", "_ -> false")),
        Mutation.in(
            "Repairs",
            "a rollback that does not freeze",
            "RollBack",
            edit("protocol/undo/RollBackTransition.java", "command.freeze() &&", "false &&")),
        Mutation.in(
            "Undo_retried",
            "a rollback that freezes against the request",
            "EnactPlan",
            edit("protocol/undo/RollBackTransition.java", "command.freeze() &&", "")),
        Mutation.in(
            "Repairs",
            "a plan that passes the freeze of a rollback",
            "EnactPlan",
            edit("protocol/write/WriteRuleList.java", "writer.repairs()", "true")),
        Mutation.in(
            "Repairs",
            "a failover stopped by the freeze of a rollback",
            "Refresh",
            edit("protocol/write/AnswerWriter.java", ".stoppingAll(", ".holding(")),
        Mutation.in(
            "Repairs",
            "a put stopped by the freeze of a rollback",
            "Put",
            edit("protocol/write/Writer.java", "|| this instanceof Direct", "")),
        Mutation.in(
            "Repairs",
            "a rolled-back name that cannot be frozen",
            "Freeze",
            edit("protocol/controls/FreezeTransitions.java", "!it.isOfRollBack()", "true")),
        Mutation.in(
            "Repairs",
            "a rollback that only freezes",
            "RollBackToLive",
            edit("protocol/undo/EarlierValues.java", "!it.isSameAs(name.wanted())", "true")),
        Mutation.in(
            "Repairs",
            "a put of the answer that drops the pool",
            "Put",
            edit("protocol/zones/KeptPools.java", "repeats(put, it)", "put.equals(it)")),
        Mutation.in(
            "Repairs",
            "a put of the whole pool that drops it",
            "Put",
            edit("protocol/zones/KeptPools.java", "|| setsTtlOfPool(name, put)", "")),
        Mutation.in(
            "Repairs",
            "a static put that keeps the pool",
            "Put",
            edit("protocol/zones/KeptPools.java", "!pinned.contains(type)", "true")),
        Mutation.in(
            "Repairs",
            "a replaced pool not listed",
            "Put",
            edit("protocol/write/AnswerWriter.java", "|| isStaticByHand(name)", "")),
        Mutation.in(
            "RollOut_commands",
            "a repaired stage that opens the next one",
            "(Put|ReportGate)",
            edit("protocol/write/StageLimit.java", "next = next.repaired(change);", "")));
  }
}
