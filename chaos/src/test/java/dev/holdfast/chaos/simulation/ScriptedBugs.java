package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.SIMULATION;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import dev.holdfast.testing.mutation.Edit;
import java.util.List;
import java.util.stream.Stream;

/// The bug that each script of `RareOrdersTest` must find. A mutation has the name of its script.
/// Some of the bugs are false alarms of a judge.
final class ScriptedBugs {

  private static final String PLANNER =
      "../store/agents/src/main/java/dev/holdfast/agents/planner/";
  private static final String REFUSAL =
      "../store/server/src/main/java/dev/holdfast/server/translation/refusal/";
  private static final String SELECTION = PROTOCOL + "protocol/selection/";
  private static final String JUDGES = SIMULATION + "protections/";
  private static final Edit NO_EXCUSE_BESIDE_LAST_RESORT =
      edit(JUDGES + "FailOverJudge.java", "|| !hasLastResort", "|| true");
  private static final Edit ONE_COMMAND_FOR_ALL_RULES =
      edit(
          REFUSAL + "NeededOverrides.java",
          "String.join(\",\", rules)",
          "\"max-removal,never-empty,velocity\"");

  private ScriptedBugs() {}

  static List<Mutation> all() {
    return Stream.of(ofEditsAndAnswers(), ofAtomicPlansAndOverrides(), ofLeavingNames())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutation> ofAtomicPlansAndOverrides() {
    return List.of(
        of(
            "anAtomicPlanStaysWholeIfOneOfItsNamesHasReturnedToTheFiles",
            "atomicity",
            edit(PLANNER + "Reconciler.java", "|| isAtomic(plan));", ");")),
        of(
            "anAtomicPlanStaysWholeIfTheOneThatTookItOverComesApart",
            "atomicity",
            edit(
                PLANNER + "Proposer.java",
                "overtaken.containsAll(plan.atomicPlans())",
                "(plan.atomicPlans().isEmpty() || overtaken.contains(plan.generation()))")),
        of(
            "aSmallPlanWaitsApartAgainWhenThePlanThatRepeatedItIsAbandoned",
            "containment",
            edit(JUDGES + "LimitJudge.java", "!isGivenUp(earlier, plan.atOpening())", "true")),
        of(
            "namesAtWhichAPlanHasKeptManualChangesNeverCountForIt",
            "containment",
            edit(JUDGES + "LimitJudge.java", "noteFinished(act, act.plan().orElseThrow());", "")),
        of(
            "theRollbackOfAPutKeepsNoPoolOutThatCouldAnswerLikeThatPut",
            "progress",
            edit(
                PROTOCOL + "protocol/write/Provenances.java",
                "state.has(Feature.GIVEN_BACK_RECORDS)",
                "false")),
        of(
            "theDriftShowsAllRefusalsOfAnAtomicPlanAtACnameThatItDoesNotEdit",
            "AssertionError",
            edit(REFUSAL + "HiddenRefusals.java", "plan.isAtomic() ||", "")),
        of(
            "theCommandForADeletionDoesNotAllowTheDeletionOfAnotherName",
            "AssertionError",
            ONE_COMMAND_FOR_ALL_RULES),
        of(
            "theCommandForAnEditLiftsNoGuardThatRefusesOnlyAnotherEdit",
            "AssertionError",
            ONE_COMMAND_FOR_ALL_RULES));
  }

  private static List<Mutation> ofLeavingNames() {
    return List.of(
        of(
            "aPlanForANameThatHasLeftTheFilesIsWithdrawn",
            "AssertionError",
            edit(PLANNER + "Planner.java", "withdrawals.add(generation);", "")),
        of(
            "noNameIsRetiredWhileAPlannerHasBrokenFiles",
            "retirement",
            edit(
                PROTOCOL + "protocol/sources/MarkedNames.java",
                "!status.zones().get(zone.get()).problem().isEmpty()",
                "false")),
        of(
            "theDelayBeginsAnewWithAPermission",
            "retirement",
            edit(PROTOCOL + "protocol/sources/MarkedNames.java", "permission.by().at(),", "")));
  }

  private static List<Mutation> ofEditsAndAnswers() {
    return List.of(
        of(
            "filesThatDifferOnlyInAKeptTypeBeginAtTheFirstStage",
            "containment",
            edit(PLANNER + "FilesDigest.java", "return others.isEmpty()", "return true")),
        of(
            "aRollOutLastsWhileAnEarlierPlanOfItsFilesWaits",
            "containment",
            edit(PLANNER + "Proposer.java", "|| isOfSameFiles(plan, files)", "")),
        of(
            "anAliasBesideAStaticFamilyLosesWhatItsTargetLoses",
            "fail-over",
            edit(SELECTION + "Answers.java", "&& contents.has(other)", "&& false")),
        of(
            "velocityMayKeepAnAddressBesideADeadLastResort",
            "fail-over",
            NO_EXCUSE_BESIDE_LAST_RESORT),
        of(
            "minAddressesMayKeepAnAddressBesideADeadLastResort",
            "fail-over",
            NO_EXCUSE_BESIDE_LAST_RESORT),
        of(
            "aPlannerWithdrawsTwoPlansInOneStep",
            "ConcurrentModificationException",
            edit(PLANNER + "Planner.java", "List.copyOf(withdrawals)", "withdrawals")),
        of(
            "aNameBelowAWildcardIsRolledBackAfterATextHasComeAndGone",
            "containment",
            edit(
                PROTOCOL + "protocol/plans/PlanChanges.java",
                "|| new AddedNames(state, edits).isInForce(name)",
                "")),
        of(
            "aNewAliasBesideStaticAddressesCountsAsAnEdit",
            "containment",
            edit(
                PROTOCOL + "protocol/write/NextEndpoint.java",
                "atTypesOfAliases(name.contents(), wanted.definition())",
                "Answer.valuesIn(name.contents())")),
        of(
            "aReturnMayWaitBehindThePlanOfAPerson",
            "progress",
            edit(JUDGES + "LimitJudge.java", "waitsForPerson.test(owner)", "false")),
        of(
            "anAnswerFromTwoPoolsKeepsNoDeadAddressOfThePoolThatItLeaves",
            "fail-over",
            edit(
                SELECTION + "RemovalLimit.java",
                "|| Stream.concat(",
                "|| false && Stream.concat(")),
        of(
            "anEditStaysWholeAfterAPeerHadNewerFiles",
            "containment",
            edit(PLANNER + "Proposer.java", "if (!zones.isEmpty()) {", "if (zones == null) {")),
        of(
            "aLatePlannerNeitherKeepsNorRestoresARetiredName",
            "AssertionError",
            edit(
                PROTOCOL + "protocol/sources/VersionOrder.java",
                "if (version.digest() == head.version().digest()) {",
                "if (version.digest() != 0) {")));
  }

  static Mutation of(String script, String property, Edit edit) {
    return Mutation.of(script, List.of(property), edit);
  }
}
