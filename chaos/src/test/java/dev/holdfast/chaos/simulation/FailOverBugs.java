package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;
import java.util.stream.Stream;

/// Bugs that the simulation of the protections must find. Each takes away one rule by which the
/// store remembers who is dead, and keeps answers working.
final class FailOverBugs {
  private static final String BALLOT = PROTOCOL + "backend/Ballot.java";
  private static final String VOTER = PROTOCOL + "backend/ReporterSession.java";
  private static final String VOTING = PROTOCOL + "protocol/verdicts/Voting.java";
  private static final String SELECTION = PROTOCOL + "protocol/selection/";
  private static final String WRITE = PROTOCOL + "protocol/write/";
  private static final List<String> VERDICTS = List.of("verdicts");

  private static final List<String> FAIL_OVER = List.of("fail-over");
  private static final List<String> WRONG_ANSWER = List.of("steadiness", "fail-over", "truth");
  private static final List<String> ROOM = List.of("room");

  private FailOverBugs() {}

  static List<Mutation> all() {
    return Stream.of(ofResults(), ofLostVotes(), ofMemory(), ofEditsAndClosing())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutation> ofResults() {
    return List.of(
        Mutation.of(
                "the reports that have not expired decide",
                WRONG_ANSWER,
                edit(SELECTION + "Facts.java", "state.has(Feature.VERDICTS)", "false"))
            .from(2),
        Mutation.of(
                "the first success of a starting planner counts against a verdict",
                VERDICTS,
                edit(BALLOT, "return !isTentative", "return true"))
            .from(5),
        Mutation.of(
                "a result from before a pause counts against a verdict",
                VERDICTS,
                edit(BALLOT, ".orElse(revision)", ".orElse(0L)"))
            .from(17),
        Mutation.of(
                "a planner does not learn that its result has not counted",
                FAIL_OVER,
                edit(
                    PROTOCOL + "backend/Verdicts.java",
                    "it.callers().contains(caller)",
                    "it.callers().isEmpty()"))
            .from(17),
        Mutation.of(
                "a tie takes a backend down",
                VERDICTS,
                edit(PROTOCOL + "backend/Votes.java", "2 * down > all", "2 * down >= all"))
            .from(2),
        Mutation.of(
                "a vote counts where its planner has no role",
                WRONG_ANSWER,
                edit(
                    SELECTION + "Facts.java",
                    "caller -> !strangers.contains(caller)",
                    "caller -> true"))
            .from(41));
  }

  private static List<Mutation> ofLostVotes() {
    return List.of(
        Mutation.of(
                "a silent planner keeps its votes",
                FAIL_OVER,
                edit(VOTER, "it.length().equals(SESSION_TIMEOUT)", "it.length().isNegative()"))
            .from(2),
        Mutation.of(
                "time in which nobody reports costs votes",
                VERDICTS,
                edit(VOTER, "isSilent(now) ? Duration.ZERO : ", ""))
            .from(17),
        Mutation.of(
                "a long gap between two reports counts in full",
                VERDICTS,
                edit(VOTER, "atMost(MAX_GAP, gap)", "gap"))
            .from(17),
        Mutation.of(
                "a planner of another zone costs a silent one its votes",
                VERDICTS,
                edit(VOTING, " && ballot.voteOf(observer).isPresent()", ""))
            .from(107),
        Mutation.of(
                "a planner keeps its vote on a check that it has removed",
                VERDICTS,
                edit(VOTING, "? report.removed()", "? List.<String>of()"))
            .from(5),
        Mutation.of(
                "a restarted planner loses the votes that its first report lacks",
                VERDICTS,
                edit(
                    VOTING,
                    ".equals(Optional.of(ReporterSession.SESSION_TIMEOUT))",
                    ".isPresent()"))
            .from(2),
        Mutation.of(
                "a planner keeps the votes that it never confirms",
                VERDICTS,
                edit(
                    VOTING,
                    ".equals(Optional.of(ReporterSession.SESSION_TIMEOUT))",
                    ".equals(Optional.of(Duration.ofDays(1)))"))
            .from(542),
        Mutation.of(
                "ballots do not follow a change of roles",
                VERDICTS,
                edit(VOTING, "if (moved.isEmpty()) {", "if (moved != null) {"))
            .from(5));
  }

  private static List<Mutation> ofMemory() {
    return List.of(
        Mutation.of(
                "a verdict ends with its last vote",
                VERDICTS,
                edit(BALLOT, "remaining.isEmpty() ? verdict : ", ""))
            .from(11),
        Mutation.of(
                "a restore forgets the verdicts",
                VERDICTS,
                edit(
                    PROTOCOL + "protocol/Restoration.java",
                    "saved.verdicts(),",
                    "dev.holdfast.backend.Verdicts.NONE,"))
            .from(2),
        Mutation.of(
                "a check with an edited schedule begins without votes",
                VERDICTS,
                edit(VOTING, "inherit(backend.check(), planner);", ""))
            .from(86),
        Mutation.of(
                "the leader forgets a verdict that a name uses",
                VERDICTS,
                edit(
                    PROTOCOL + "protocol/refresh/UnusedChecks.java",
                    "|| defined.needsVerdict(check, state.verdicts())",
                    ""))
            .from(2),
        Mutation.of(
                "no verdict is ever forgotten",
                ROOM,
                edit(PROTOCOL + "protocol/refresh/UnusedChecks.java", "unused.add(check);", ""))
            .from(9),
        Mutation.of(
                "each failover stays in the history",
                ROOM,
                edit(PROTOCOL + "endpoint/Endpoint.java", "++failOvers <= most", "most >= 0"))
            .from(5),
        Mutation.of(
                "a failover takes the edits from the history",
                ROOM,
                edit(
                    PROTOCOL + "endpoint/Endpoint.java",
                    "!past.change().isRefresh() || ++failOvers",
                    "++failOvers"))
            .from(5));
  }

  private static List<Mutation> ofEditsAndClosing() {
    return List.of(
        Mutation.of(
                "a drain moves clients because of an old verdict",
                FAIL_OVER,
                edit(
                    SELECTION + "Selection.java",
                    "!has(chosen, backends::workedOnce)",
                    "chosen != null"))
            .from(65),
        Mutation.of(
                "an edit does not wait while its answer would be dead",
                FAIL_OVER,
                edit(WRITE + "DeadAnswers.java", "!dead.isEmpty()", "dead == null"))
            .from(17),
        Mutation.of(
                "no override lets a dead answer pass",
                List.of("progress"),
                edit(
                    PROTOCOL + "protocol/write/WriteRuleList.java",
                    "needed.lift(Guards.DEAD_ANSWER,",
                    "needed.lift(Guards.KEEP_VARIANTS,"))
            .from(17),
        Mutation.of(
                "a name fails closed without a permission",
                FAIL_OVER,
                edit(
                    WRITE + "GuardCheck.java",
                    "failsClosed && overrides.mayFailClosed(name)",
                    "failsClosed"))
            .from(23),
        Mutation.of(
                "the permission to fail closed lets a plan empty a name",
                List.of("never empty"),
                edit(
                    WRITE + "GuardCheck.java",
                    "failsClosed && overrides.mayFailClosed(name)",
                    "overrides.mayFailClosed(name)"))
            .from(17),
        Mutation.of(
                "the permission to fail closed covers no name below it",
                FAIL_OVER,
                edit(
                    WRITE + "OverrideUse.java",
                    ".mapToObj(name.owner()::ancestor)",
                    ".mapToObj(_ -> name.owner())"))
            .from(86),
        Mutation.of(
                "a restore ends the permission to fail closed",
                FAIL_OVER,
                edit(
                    PROTOCOL + "protocol/Restoration.java",
                    "permissionsToFailClosed(),",
                    "TreePMap.empty(),"))
            .from(86),
        Mutation.of(
                "a name that has failed closed has no record",
                FAIL_OVER,
                edit(
                    PROTOCOL + "wanted/Placeholder.java",
                    "contents.isEmpty() && definition.failsClosed()",
                    "false"))
            .from(17));
  }

  /// The bug that each script of `RareFailOversTest` must find.
  static List<Mutation> scripted() {
    return List.of(
        ScriptedBugs.of(
            "theLastReportToExpireDoesNotDecide",
            "steadiness",
            edit(SELECTION + "Facts.java", "state.has(Feature.VERDICTS)", "false")),
        ScriptedBugs.of(
            "aDeadAddressThatAGuardKeepsIsNoHeavierThanTheSpare",
            "fail-over",
            edit(
                SELECTION + "RemovalLimit.java", "hasWorkingAnswers && next.isPresent()", "false")),
        Mutation.of(
            "theHealthyShareOfAPoolCountsByWeight",
            FAIL_OVER,
            edit(SELECTION + "Backends.java", "works ? weight(member) : 0", "works ? 1 : 0"),
            edit(SELECTION + "Backends.java", "value()) ? weight(member) : 0", "value()) ? 1 : 0")),
        ScriptedBugs.of(
            "aDrainSparesTheLastWorkingAddress",
            "fail-over",
            edit(
                SELECTION + "Selection.java",
                "has(drained, backends::works)",
                "drained.values().isPresent()")),
        ScriptedBugs.of(
            "aWiderRoleBringsNoDeadBackendBack",
            "verdicts",
            edit(VOTING, "it.checkedAfter() == 0", "true")),
        ScriptedBugs.of(
            "aWiderRoleBringsNoDeadBackendBack",
            "verdicts",
            edit(
                PROTOCOL + "protocol/verdicts/BallotBox.java",
                "ofSameNames(before, it, moved)",
                "before")),
        ScriptedBugs.of(
            "aReportThatWasOvertakenBringsNoDeadBackendBack",
            "AssertionError",
            edit(BALLOT, "own.map(Vote::checkedAfter)", "own.map(_ -> 0L)")),
        ScriptedBugs.of(
            "aForcedDrainBringsNoDeadBackendBackWhileVerdictsAreOld",
            "fail-over",
            edit(SELECTION + "Selection.java", "has(conservative, withoutStale::works)", "true")),
        ScriptedBugs.of(
            "noSpareStaysOnceAllBackendsAreHealthy",
            "fail-over",
            edit(
                SELECTION + "RemovalLimit.java",
                "selected.equals(pooled.usual(variant).rdata())",
                "false")),
        ScriptedBugs.of(
            "aNewNameWaitsWhileItWouldHideAWorkingWildcard",
            "fail-over",
            edit(
                WRITE + "DeadAnswers.java",
                "AliasResolver.answeringUntilEdit(zones, name)",
                "name")),
        ScriptedBugs.of(
            "aNewNameBelowADeadWildcardDoesNotFailClosed",
            "never empty",
            edit(
                PROTOCOL + "protocol/write/NextEndpoint.java",
                "AliasResolver.answeringUntilEdit(state.zones(), name)",
                "name")),
        ScriptedBugs.of(
            "anEditWaitsForTheClientsOfARuleThatItRemoves",
            "fail-over",
            edit(
                WRITE + "DeadAnswers.java",
                "!conditions.contains(set.conditions().get(number - 1))",
                "false")),
        ScriptedBugs.of(
            "aRollBackDoesNotWaitForDeadBackends",
            "progress",
            edit(
                PROTOCOL + "protocol/write/HealthWaits.java",
                "&& writer instanceof Writer.OfPlan)",
                ")")),
        ScriptedBugs.of(
            "anEditMovesNoClientOnAnOldVerdict",
            "fail-over",
            edit(
                PROTOCOL + "protocol/write/HealthWaits.java",
                "it.getValue().isOld() &&",
                "false &&")),
        ScriptedBugs.of(
            "anOverrideOfNeverEmptyLetsNoPlanEmptyAHealthyNameThatMayFailClosed",
            "never empty",
            edit(WRITE + "GuardCheck.java", "&& hasHealthyBackend(name)", "&& false")),
        ScriptedBugs.of(
            "aScheduleThatNobodyHasReportedKeepsADeadBackendOut",
            "fail-over",
            edit(SELECTION + "Facts.java", "verdicts.siblings(check)", "List.<String>of()")),
        ScriptedBugs.of(
            "aNewRuleOfAPersonWaitsForItsChecks",
            "fail-over",
            edit(
                PROTOCOL + "protocol/write/HealthWaits.java",
                "state.has(Feature.CHECKED_RULES)",
                "false")),
        ScriptedBugs.of(
            "aNewRuleOfAPersonWaitsForPlannersThatAreJustBackFromAPause",
            "fail-over",
            edit(
                PROTOCOL + "protocol/write/HealthWaits.java",
                "!status.isSilent(state.clock())",
                "false")),
        ScriptedBugs.of(
            "anEditedScheduleKeepsItsVotesIfAnotherZoneRunsItAlready",
            "verdicts",
            edit(VOTING, "state.has(Feature.INHERITED_BALLOTS)", "false")),
        ScriptedBugs.of(
            "clientsDoNotMoveToAPoolBecauseOfItsFirstSuccess",
            "AssertionFailedError",
            edit(SELECTION + "Steps.java", "hasVerdicts && worksWithout(pool)", "false")));
  }
}
