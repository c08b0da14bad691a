package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;

/// The bugs that the comparison with `Verdicts.tla` must find.
final class VerdictMutations {
  private VerdictMutations() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.in(
            "Verdicts_blind",
            "only unexpired reports counted",
            "(Tick|Report|Outage)",
            edit(
                "protocol/selection/Facts.java",
                "state.has(Feature.VERDICTS)",
                "state.revision() < 0")),
        Mutation.in(
            "Verdicts_exclusion",
            "a ballot without votes counted",
            "Report",
            edit("backend/Ballot.java", "remaining.isEmpty() ? verdict : ", "")),
        Mutation.in(
            "Verdicts_late",
            "the weight of a dead backend forgotten",
            "Report",
            edit("backend/Ballot.java", "count.weight() : verdict.weight()", "count.weight() : 0")),
        Mutation.in(
            "Verdicts_restarts",
            "a tentative result counted",
            "Report",
            edit("backend/Ballot.java", "return !isTentative", "return true")),
        Mutation.in(
            "Verdicts",
            "the old checks of a woken planner counted",
            "Report",
            edit("backend/Ballot.java", ".orElse(revision)", ".orElse(0L)")),
        Mutation.in(
            "Verdicts_weights",
            "an old weight counted",
            "Report",
            edit("backend/Vote.java", "weight == 0 ||", "weight >= 0 ||")),
        Mutation.in(
            "Verdicts_blind",
            "a lost vote that dates no result",
            "Report",
            edit("backend/Ballot.java", "losesVote || next", "next")),
        Mutation.in(
            "Verdicts_late",
            "a late report counted",
            "LateReport",
            edit("backend/Ballot.java", "own.map(Vote::checkedAfter)", "own.map(_ -> 0L)")),
        Mutation.in(
            "Verdicts_blind",
            "a silent planner that keeps its vote",
            "Report",
            edit("protocol/verdicts/Voting.java", "removeSilentVotes(planner, expiredPeers);", "")),
        Mutation.in(
            "Verdicts_blind",
            "a whole gap counted as silence",
            "Report",
            edit("backend/ReporterSession.java", "atMost(MAX_GAP, gap)", "gap")),
        Mutation.in(
            "Verdicts",
            "a long gap counted as silence",
            "Report",
            edit("backend/ReporterSession.java", "isSilent(now) ? Duration.ZERO : ", "")),
        Mutation.in(
            "Verdicts_exclusion",
            "a removed check that keeps its vote",
            "Report",
            edit(
                "protocol/verdicts/Voting.java",
                "vote.planner().equals(report.planner())",
                "false")),
        Mutation.in(
            "Verdicts_exclusion",
            "an unconfirmed vote kept",
            "Report",
            edit("protocol/verdicts/Voting.java", "removeUnconfirmedVotes(planner);", "")),
        Mutation.in(
            "Verdicts_roles",
            "a vote that outlasts its role",
            "RevokeRole",
            edit("protocol/verdicts/BallotBox.java", "!group.contains(vote.caller())", "false")),
        Mutation.in(
            "Verdicts_roles",
            "a stored report counted with a new role",
            "GrantRole",
            edit("protocol/verdicts/Voting.java", "!hasCounted.test(check, vote)", "false")),
        Mutation.in(
            "Verdicts_schedule",
            "an edited schedule without votes",
            "Report",
            edit("protocol/verdicts/Voting.java", "inherit(backend.check(), planner);", "")),
        Mutation.in(
            "Verdicts_fallback",
            "a verdict forgotten that a name uses",
            "(Restore|Tick)",
            edit(
                "protocol/refresh/UnusedChecks.java",
                "|| defined.needsVerdict(check, state.verdicts())",
                "")),
        Mutation.in(
            "Verdicts_upgrade",
            "an upgrade without verdicts",
            "Upgrade",
            edit("protocol/Upgrade.java", "next = Voting.begun(next);", "")));
  }
}
