package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;
import java.util.stream.Stream;

/// Bugs that the simulation of the protections must find. Each takes away one rule by which
/// fail-over, guards, roll-outs, drains and undo work together.
final class ProtectionBugs {

  private static final String WRITE = PROTOCOL + "protocol/write/";
  private static final String SELECTION = PROTOCOL + "wanted/Selection.java";
  private static final List<String> FAIL_OVER = List.of("fail-over");
  private static final List<String> CONTAINMENT = List.of("containment");
  private static final List<String> TRUTH = List.of("truth");
  private static final List<String> PROGRESS = List.of("progress");

  private ProtectionBugs() {}

  static List<Mutation> all() {
    return Stream.of(ofAnswers(), ofEdits()).flatMap(List::stream).toList();
  }

  private static List<Mutation> ofAnswers() {
    return List.of(
        Mutation.of(
                "an undo brings back the health of an earlier time",
                FAIL_OVER,
                edit(
                    WRITE + "Proposals.java",
                    "} else if (!definition.isEmpty()) {",
                    "} else if (!definition.isEmpty() && !writer.undoes()) {"))
            .from(32),
        Mutation.of(
                "an edit does not wait for its new checks",
                FAIL_OVER,
                edit(WRITE + "LiveWriter.java", ".or(() -> proposals.unchecked(proposal))", ""))
            .from(10),
        Mutation.of(
                "a dead address with a healthy replacement counts as a removal",
                FAIL_OVER,
                edit(WRITE + "RemovalLimit.java", "!leavesPoolOf(", "number >= 0 || leavesPoolOf("),
                edit(WRITE + "RemovalLimit.java", "lost.size() - entering", "lost.size()"))
            .from(86),
        Mutation.of(
                "a drain takes the last working address without force",
                FAIL_OVER,
                edit(SELECTION, "drained.filter(this::works).isPresent()", "drained.isPresent()"))
            .from(76),
        Mutation.of(
                "the clients of a dead region get no healthy one",
                FAIL_OVER,
                edit(SELECTION, "mayBorrow && hasEnough(pool)", "areAllOut && hasEnough(pool)"))
            .from(15),
        Mutation.of(
            "an ALIAS follows its target only in a later step",
            FAIL_OVER,
            edit(
                PROTOCOL + "protocol/refresh/Refreshes.java",
                "zones.aliases().followers() == 0",
                "zones.aliases().followers() >= 0")),
        Mutation.of(
                "the guards of an alias refuse the fail-over of its target",
                FAIL_OVER,
                edit(
                    WRITE + "GuardCheck.java",
                    "!mayLimitFailOver(name, changes)",
                    "mayLimitFailOver(name, changes)"),
                edit(
                    WRITE + "GuardCheck.java",
                    ".isBy(rule, state)",
                    ".isBy(rule, state) && !(writer instanceof Writer.Refresh && live.at(owner).definition().isEmpty())"),
                edit(
                    WRITE + "AnswerWriter.java",
                    "!update.before().definition().hasTargets()",
                    "update.before().definition().isEmpty()"))
            .from(103),
        Mutation.of(
                "a name that answers with dead addresses counts as degraded",
                TRUTH,
                edit(
                    PROTOCOL + "wanted/NameCondition.java",
                    "? Kind.ANSWERS_DEAD",
                    "? Kind.DEGRADED"))
            .from(2));
  }

  private static List<Mutation> ofEdits() {
    return List.of(
        Mutation.of(
                "a put of one type keeps the whole name from an abort",
                CONTAINMENT,
                edit(
                    WRITE + "StageLimit.java", "_ -> state.has(Feature.DEFINITIONS)", "_ -> false"))
            .from(98),
        Mutation.of(
            "a plan overwrites a type that it is to keep",
            CONTAINMENT,
            edit(
                PROTOCOL + "endpoint/HandEdits.java",
                "type -> !files.has(type)",
                "type -> !files.has(type) && !type.toString().equals(\"TXT\")")),
        Mutation.of(
                "a put cuts a refused plan down to a rest that passes",
                CONTAINMENT,
                edit(WRITE + "PlanEffects.java", "plan.isOfDefiningPlanner() ||", ""))
            .from(28),
        Mutation.of(
                "an undo refunds no budget",
                PROGRESS,
                edit(
                    WRITE + "ChangeLimit.java",
                    "Zones after = refunded(zones);",
                    "Zones after = zones;"))
            .from(6),
        Mutation.of(
                "a new name below a wildcard does not count",
                CONTAINMENT,
                edit(
                    WRITE + "NewNames.java",
                    "return wildcardOver(name, plan).isPresent()",
                    "return plan < 0"))
            .from(3),
        Mutation.of(
                "the apex does not go last",
                CONTAINMENT,
                edit(
                    PROTOCOL + "protocol/plans/Enactment.java",
                    "apexes.add(name);",
                    "write(writer, plan, owner, contents, name);"))
            .from(43),
        Mutation.of(
                "a stage passes that has changed nothing",
                CONTAINMENT,
                edit(
                    PROTOCOL + "protocol/controls/RollOutTransitions.java",
                    "rollOut.stage().changed() == 0",
                    "rollOut.stage().changed() < 0"))
            .from(112));
  }
}
