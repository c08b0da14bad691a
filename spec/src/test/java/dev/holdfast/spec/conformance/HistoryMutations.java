package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// Histories that are too short, too long, or read wrongly.
final class HistoryMutations {

  /// Shows only if the specification keeps a longer history.
  static final Mutation ONE_CONTENT_REMEMBERED =
      Mutation.ofHistory(
          "only one earlier content remembered",
          "RollBack",
          edit("zone/ZoneSettings.java", " 10,", " 1,"));

  private HistoryMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.ofHistory(
            "a rollback of a plan that takes what the plan restated",
            "RollBackPlan",
            edit(
                "protocol/plans/PlanChanges.java",
                "|| !edits.inForce(name).isEmpty()",
                "|| !edits.inForce(name).isEmpty() || edits.standsFor(name.generation())")),
        Mutation.ofHistory(
            "a rollback of a plan that misses what was restated later",
            "RollBackPlan",
            edit(
                "protocol/plans/PlanChanges.java",
                "current.add(name.owner());",
                "if (edits.standsFor(name.generation())) { current.add(name.owner()); }")),
        Mutation.of(
            "what was live is not remembered",
            "PutRecordSets",
            edit("endpoint/Endpoint.java", "return past;", "return history;")),
        ONE_CONTENT_REMEMBERED,
        Mutation.ofHistory(
            "a rejected content not refused",
            "Enact",
            edit("protocol/write/RejectedValues.java", "|| !isPlan()", "|| true")),
        Mutation.of(
            "a change that changes nothing remembered",
            "",
            edit(
                "protocol/write/NextEndpoint.java",
                "wanted.isSameAs(name.wanted());",
                "wanted == null;")),
        Mutation.of(
            "a transaction that takes the other branch",
            "Transact",
            edit(
                "protocol/core/DirectWrites.java",
                "held ? command.then() : command.otherwise()",
                "held ? command.otherwise() : command.then()")),
        Mutation.of(
            "a transaction that asks whether anything is live, not what",
            "Transact",
            edit(
                "protocol/zones/Preconditions.java",
                "found.live().generation() == generation).isPresent()",
                "found.live().generation() > 0).isPresent()")),
        Mutation.ofHistory(
            "the oldest content taken for the previous one",
            "RollBackAll",
            edit(
                "endpoint/Endpoint.java",
                "isSameAs(live.wanted())).findFirst();",
                "isSameAs(live.wanted())).reduce((newer, older) -> older);")),
        Mutation.of(
            "a rollback that cannot find what is live",
            "RollBack",
            edit(
                "protocol/undo/EarlierValues.java",
                "destination(name, endpoint))",
                "destination(name, endpoint).filter(past -> past != endpoint.live()))")),
        Mutation.of(
            "a rollback of some endpoints and not of others",
            "RollBackAll",
            edit(
                "protocol/undo/RollBackTransition.java",
                "if (!earlier.refusals().isEmpty()) {",
                "if (!earlier.refusals().isEmpty() && earlier.all().isEmpty()) {")),
        Mutation.in(
            Mutation.LIMITS,
            "the history's limit not heeded",
            "",
            edit("endpoint/Endpoint.java", "past(historyLimit)", "past(100)")),
        Mutation.in(
            "Commands_history",
            "one content more than the limit",
            "",
            edit("endpoint/Endpoint.java", "past.size() > limit)", "past.size() > limit + 1)")),
        Mutation.in(
            Mutation.LIMITS,
            "a limit that is never set",
            "SetHistoryLimit",
            edit(
                "protocol/controls/GuardTransitions.java",
                "zone.settings().withHistoryLimit(contents)",
                "zone.settings()")));
  }
}
