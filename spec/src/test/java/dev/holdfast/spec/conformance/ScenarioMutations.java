package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// The bugs that a [Scenario] must find: each rule of its story, removed. The model of such a
/// mutation is the golden script, and its command is the name of the wrong step.
final class ScenarioMutations {

  private ScenarioMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.in(
            "undo-partial-returns.txt",
            "a part of a return taken as free",
            "enact",
            edit("protocol/write/PlanEffects.java", "allowed != stated", "false")),
        Mutation.in(
            "undo-partial-returns.txt",
            "a count that misses a change of rejections",
            "enact",
            edit(
                "protocol/write/PlanEffects.java",
                "effects.rejectionsChanged(state.rejections());",
                "")),
        Mutation.in(
            "undo-manual-repeats.txt",
            "a manual repeat taken for its predecessor",
            "roll back",
            edit(
                "protocol/plans/PlanEdits.java",
                "awaited(sealed, name).forEach(values::putIfAbsent);",
                "")),
        Mutation.in(
            "rollouts-dead-backends.txt",
            "a gate that restores dead backends",
            "fail the gate",
            edit("protocol/write/HealthWaits.java", "it.keepsWorkingAnswers()", "false")),
        Mutation.in(
            "rollouts-dead-backends.txt",
            "a gate that returns a new name to its dead wildcard",
            "fail the gate",
            edit("protocol/write/HealthWaits.java", "isCautiousAbort && next.isEmpty()", "false")),
        Mutation.in(
            "undo-after-cleanup.txt",
            "the first plan with a carried value cleaned",
            "clean up",
            edit(
                "protocol/plans/CarriedValues.java", "state.has(Feature.CARRIED_VALUES)", "false")),
        Mutation.in(
            "undo-after-cleanup.txt",
            "every plan with a carried value spared",
            "clean up",
            edit("protocol/plans/CarriedValues.java", "isFirst(name, type) && ", "")),
        Mutation.in(
            "undo-after-cleanup.txt",
            "a plan with a carried value spared beyond a week",
            "clean up",
            edit(
                "protocol/plans/CarriedValues.java", "Duration.ofDays(7)", "Duration.ofDays(700)")),
        Mutation.in(
            "undo-added-names.txt",
            "a name kept that a later plan has created",
            "roll back",
            edit("protocol/plans/PlanEdits.java", "hasSameValue(it, name, type, first)", "false")),
        Mutation.in(
            "undo-added-names.txt",
            "a first record set kept after a put of another type",
            "roll back",
            edit(
                "protocol/plans/AddedNames.java",
                "first.wanted().isSameAt(type, name.wanted())",
                "first.wanted().equals(name.wanted())")),
        Mutation.in(
            "undo-added-names.txt",
            "all new names kept for one that has to stay",
            "roll back",
            edit("protocol/undo/RollBackTransition.java", "return most;", "")));
  }
}
