package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import dev.holdfast.testing.mutation.Edit;
import java.util.List;

/// Bugs in the rules of rollbacks, of their freezes, and of puts at names with pools.
final class UndoBugs {
  private static final String UNDO = PROTOCOL + "protocol/undo/";
  private static final String WRITE = PROTOCOL + "protocol/write/";
  private static final String PLAN_EDITS = PROTOCOL + "protocol/plans/PlanEdits.java";
  private static final String REJECTED = WRITE + "RejectedValues.java";

  private static final Edit EARLIER_RULES =
      edit(
          PROTOCOL + "protocol/state/State.java",
          "return feature.isIn(",
          "return feature != Feature.ONE_UNDO && feature.isIn(");

  private UndoBugs() {}

  /// The bugs that random runs must find.
  static List<Mutation> all() {
    return List.of(
        of("the rules of format 7", EARLIER_RULES, "undo", "containment", "fail-over").from(10),
        of(
                "a rollback leaves the rest of its plan",
                edit(UNDO + "Rejecting.java", "this::rejectRest", "_ -> {}"),
                "undo")
            .from(10),
        of(
                "a rollback ignores its type",
                edit(UNDO + "EarlierValues.java", "command::covers", "_ -> true"),
                "containment")
            .from(60),
        of(
                "the freeze of a rollback stops operators",
                edit(PROTOCOL + "protocol/write/WriteRuleList.java", "writer.repairs()", "false"),
                "undo")
            .from(50),
        of(
                "the freeze of a rollback stops no plan",
                edit(PROTOCOL + "protocol/write/WriteRuleList.java", "writer.repairs()", "true"),
                "undo")
            .from(30),
        of(
                "give-back ends no rejection",
                edit(UNDO + "GiveBackTransition.java", "_ -> true", "_ -> false"),
                "progress",
                "undo")
            .from(10),
        of(
                "a put of a TTL drops the pool",
                edit(
                    PROTOCOL + "protocol/zones/DirectRuleList.java",
                    "state.has(Feature.ONE_UNDO)",
                    "false"),
                "fail-over")
            .from(30),
        of(
                "a static put keeps the pool",
                edit(PROTOCOL + "protocol/core/DirectWrites.java", "put.isStatic()", "false"),
                "fail-over")
            .from(20),
        of(
                "a static name counts as normal",
                edit(WRITE + "AnswerWriter.java", "|| isStaticByHand(name)", ""),
                "truth")
            .from(20));
  }

  /// The bug that each script of `RareUndosTest` must find.
  static List<Mutation> scripted() {
    return List.of(
        of("theRollBackOfAFirstStageHoldsUntilItIsGivenBack", EARLIER_RULES, "undo"),
        of("aNameFailsOverUnderTheFreezeOfItsRollBack", EARLIER_RULES, "fail-over"),
        of(
            "theRollBackOfOneNameKeepsItsValueFromTheRestOfTheRollOut",
            edit(UNDO + "Rejecting.java", "undone.contains(Value.of(it))", "false"),
            "undo"),
        of(
            "theRollBackOfOneNameKeepsItsValueFromANameThatAPutHasOvertaken",
            edit(UNDO + "Rejecting.java", "state.has(Feature.OVERTAKEN_IN_ROLL_OUTS)", "false"),
            "undo"),
        of(
            "aNewNameWaitsWithAllItsRecordsWhileItsAddressesAreRejected",
            edit(WRITE + "RejectedValues.java", "state.has(Feature.REJECTED_ADDRESSES)", "false"),
            "never empty"),
        of(
            "aNewNameWaitsForItsParentWhoseAddressesAreRejected",
            edit(
                WRITE + "RejectedValues.java",
                "!rejected.containsAll(wanted.differing(Wanted.NONE))",
                "rejected == null"),
            "never empty"),
        of(
            "aRollBackLeavesTheLaterDeletionOfARecordSetThatItsPlanKeeps",
            edit(PLAN_EDITS, "state.has(Feature.KEPT_TYPES_IN_ROLL_BACKS)", "false"),
            "containment"),
        of(
            "aPutInTheFirstStageOpensNoLargerStage",
            edit(WRITE + "StageLimit.java", ".repairs = true", ".repairs = false"),
            "containment"),
        of(
            "aRepeatedPlanStandsForTheFirst",
            edit(PLAN_EDITS, "alike.add(earlier);", ""),
            "containment"),
        of(
            "aValueThatALaterPlanHasCarriedIsRolledBack",
            edit(PLAN_EDITS, "|| isCarried(name, edit)", ""),
            "containment"),
        of(
            "aNewNameThatALaterPlanHasCarriedIsRolledBack",
            edit(PLAN_EDITS, "author > plan().generation()", "false"),
            "containment"),
        of(
            "aNewNameThatHasToStayKeepsNoOtherNewName",
            edit(UNDO + "RollBackTransition.java", "state.has(Feature.ADDED_NAMES)", "false"),
            "containment"),
        of(
            "theFilesOfACleanedPlanAreRefusedWhenTheyComeAgain",
            edit(
                PROTOCOL + "protocol/write/WriteRuleList.java",
                ".or(() -> rejected.refusal(state, proposal))",
                ""),
            "undo"),
        of(
            "poolsCorrectStaticRecordsThatAreOneOfTheirAnswers",
            edit(PROTOCOL + "endpoint/ManualChanges.java", "version.hasSource() || ", ""),
            "undo"),
        of(
            "aValueMayBeCommittedAgainAfterItsRevert",
            edit(REJECTED, "generation > rejection.plan()", "false"),
            "undo"),
        of(
            "otherRecordSetsGoOnAtANameThatWasFrozenDuringTheRollBack",
            edit(REJECTED, "|| rest.isEmpty()", "|| true"),
            "undo"),
        of(
            "aFailingGateRestoresNoDeadBackends",
            edit(
                PROTOCOL + "protocol/controls/RollOutTransitions.java",
                "state.has(Feature.WORKING_ABORTS)",
                "false"),
            "fail-over"),
        of(
            "aFailingGateSendsNoClientToAFrozenWildcardWhoseAnswerIsDead",
            edit(WRITE + "HealthWaits.java", "state.has(Feature.FROZEN_WILDCARDS)", "false"),
            "fail-over"),
        of(
            "aFailingGateSendsNoClientToADeadWildcard",
            edit(
                PROTOCOL + "protocol/write/HealthWaits.java",
                "isCautiousAbort && next.isEmpty()",
                "false"),
            "fail-over"),
        of(
            "aRollBackLeavesANewSubtreeWhileOneOfItsNamesStays",
            edit(
                Mutation.SIMULATION + "protections/EditJudge.java",
                "stays(act, it, undone)",
                "false"),
            "containment"),
        of(
            "anAbortDeletesANewSubtreeBesideAFrozenName",
            edit(
                PROTOCOL + "protocol/controls/RollOutTransitions.java",
                "state.has(Feature.ABORTED_SUBTREES)",
                "false"),
            "containment"),
        of(
            "aRolledBackValueIsNoEditOfTheAtomicPlanThatListsIt",
            edit(
                Mutation.SIMULATION + "protections/AtomicJudge.java",
                "!staysInForce(after, sealed.plan().generation(), slot)",
                "true"),
            "atomicity"),
        of(
            "aRollBackAfterCleanUpKeepsOutWhatLaterPlansCarry",
            edit(
                PROTOCOL + "protocol/plans/CarriedValues.java",
                "state.has(Feature.CARRIED_VALUES)",
                "false"),
            "undo"),
        of(
            "theAbortOfACorrectionBringsNoRolledBackValue",
            edit(UNDO + "RollOutCopies.java", "copies != rollOut.copies()", "false"),
            "containment"));
  }

  private static Mutation of(String name, Edit edit, String... properties) {
    return Mutation.of(name, List.of(properties), edit);
  }
}
