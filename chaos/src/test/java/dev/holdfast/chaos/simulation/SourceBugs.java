package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import java.util.List;
import java.util.stream.Stream;

/// Bugs that the simulation of sources must find. Each takes away one rule by which the store
/// orders plan files and retires their names.
final class SourceBugs {
  private static final String SOURCES = PROTOCOL + "protocol/sources/";
  private static final String PLANNER =
      "../store/agents/src/main/java/dev/holdfast/agents/planner/";
  private static final String ORDER = SOURCES + "VersionOrder.java";
  private static final String BRANCH = SOURCES + "BranchOrder.java";
  private static final String NAMING = SOURCES + "SourceBranches.java";
  private static final String MOVES = SOURCES + "HeadMoves.java";
  private static final String LIVENESS = SOURCES + "HeadLiveness.java";
  private static final String MARKED = SOURCES + "MarkedNames.java";
  private static final String LIMIT = PROTOCOL + "protocol/write/RetirementLimit.java";
  private static final String ZONE = PLANNER + "FollowedZone.java";
  private static final List<String> BACK = List.of("no way back");
  private static final List<String> STRAY = List.of("production branch");
  private static final List<String> LOCKED_OUT = List.of("progress");
  private static final List<String> RACE = List.of("no way back", "fully applied", "retirement");
  private static final List<String> STUCK = List.of("newest or listed", "progress");
  private static final List<String> NOT_LIVE = List.of("fully applied", "newest or listed");
  private static final List<String> DELETED = List.of("retirement", "keeps answering");

  private SourceBugs() {}

  static List<Mutation> all() {
    return Stream.of(
            ofOrder(),
            ofWaysBack(),
            ofMoves(),
            ofLiveness(),
            ofRetirement(),
            ofUpgrade(),
            ofOtherBranches(),
            ofProductionBranch())
        .flatMap(List::stream)
        .toList();
  }

  /// The bug that each script of `RareDeliveriesTest`, `RareBranchesTest` and `RepeatedNamesTest`
  /// must find.
  static List<Mutation> scripted() {
    return Stream.of(
            ofScriptsOnHeads(), ofScriptsOnNames(), ofScriptsOnBranches(), ofScriptsOnRepeats())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutation> ofScriptsOnHeads() {
    return List.of(
        ScriptedBugs.of(
            "unknownFilesWaitWhileAnotherPlannerHasTheHead",
            "no way back",
            edit(ORDER, "hadHead() || isUncontested", "true")),
        ScriptedBugs.of(
            "outvotedFilesDoNotPassWhenTheOtherPlannerFallsSilent",
            "AssertionFailedError",
            edit(ORDER, "it.standing() == VersionComparison.OUTVOTED", "false")),
        ScriptedBugs.of(
            "aForcedPushPassesOnceAllPlannersHaveIt",
            "AssertionFailedError",
            edit(ORDER, "if (haveAllLeftTheHead()) {", "if (head == null) {")),
        ScriptedBugs.of(
            "aCommitAndItsRevertInOnePullCancelThePlanOfTheCommit",
            "fully applied",
            edit(ZONE, "if (!knowsAllChanges) {", "if (agreed.isEmpty()) {")),
        ScriptedBugs.of(
            "theFirstOfTwoSourcesDecidesTheirName",
            "progress",
            edit(
                PROTOCOL + "source/Sources.java",
                ".map(SourceZone::source)",
                ".map(SourceZone::source).filter(String::isEmpty)")),
        ScriptedBugs.of(
            "anOfferFromBeforeARestoreDoesNotBeginTheHeadThatTheRestoreHasTakenAway",
            "fully applied",
            edit(ORDER, "source.headsLostAt() > offer.base()", "false")),
        ScriptedBugs.of(
            "noPermissionCoversTheDeletionOfANameOfAnUncertainPlanner",
            "retirement",
            edit(LIMIT, "state.has(Feature.UNLISTED_NAMES)", "false")),
        ScriptedBugs.of(
            "aFirstHeadIsNotFullyAppliedAfterAnAbortThatItsPlannerHasNotSeen",
            "fully applied",
            edit(MOVES, "state.has(Feature.UNDO_BEFORE_FIRST_HEAD)", "false")),
        ScriptedBugs.of(
            "anAcceptedFirstHeadReplacesWhatAnEarlierPlannerHasWritten",
            "progress",
            edit(MOVES, "state.has(Feature.ACCEPTED_FIRST_HEADS)", "false")),
        ScriptedBugs.of(
            "aFirstHeadIsNotFullyAppliedIfAnEarlierPlannerHasRetiredOneOfItsNames",
            "fully applied",
            edit(MOVES, "PlannersWithoutSource.mayHaveRetired(state, offer, move)", "false")),
        ScriptedBugs.of(
            "aNameThatOnlyALatePlannerCouldRepairIsListed",
            "newest or listed",
            edit(
                PLANNER + "Proposer.java",
                "return isUnlisted",
                "return isUnlisted && owner == null")),
        ScriptedBugs.of(
            "aLatePlannerKeepsAManualChangeFromAfterTheReturnOfItsName",
            "AssertionFailedError",
            edit(PLANNER + "Reconciler.java", " && name.revision() <= at", "")),
        ScriptedBugs.of(
            "aComparisonFromBeforeAnAbandonmentConfirmsNothing",
            "fully applied",
            edit(MOVES, "before.doubtedAt() > offer.base()", "false")),
        ScriptedBugs.of(
            "aNewNameIsPlannedAgainIfThePlanOfAnotherPlannerIsAbandonedBeforeTheOffer",
            "fully applied",
            edit(ZONE, "if (added.contains(owner.plain())) {", "if (owner == null) {")),
        ScriptedBugs.of(
            "aHeadIsNotFullyAppliedWhileItsNewNameWaitsForThePlanOfAnotherPlanner",
            "fully applied",
            edit(ZONE, "if (added.contains(owner.plain())) {", "if (owner == null) {")),
        ScriptedBugs.of(
            "aPlanOfTheEarlierReleaseEndsTheLivenessOfTheHead",
            "no way back",
            edit(LIVENESS, "liveness.markDirtyWherePending(plan, true)", "{}")),
        ScriptedBugs.of(
            "anEarlierPlannerYieldsToThePlanThatReplacesItsOwn",
            "AssertionFailedError",
            edit(PLANNER + "Proposer.java", "replaced.since() + 1", "0")),
        ScriptedBugs.of(
            "aTeamKeepsItsOwnSourceAfterAnotherHasListedItsNames",
            "newest or listed",
            edit(SOURCES + "SourceTransitions.java", "shared > 0 ? marked : 0", "marked")));
  }

  private static List<Mutation> ofScriptsOnNames() {
    return List.of(
        ScriptedBugs.of(
            "aHostStaysWhileARecordByHandPointsToIt",
            "keeps answering",
            edit(LIMIT, "isHost(update, draft.zones())", "false")),
        ScriptedBugs.of(
            "nothingIsRetiredAfterAPutHasOvertakenAnOpenPlan",
            "keeps answering",
            edit(MOVES, "return next.markedDirty(change);", "return next;")),
        ScriptedBugs.of(
            "nothingIsRetiredAfterAPutHasOvertakenASealedPlan",
            "keeps answering",
            edit(LIVENESS, "|| isAwaited(was)", "")),
        ScriptedBugs.of(
            "aNameReturnsThatIsRetiredWhileItsPlannerPauses",
            "fully applied",
            edit(SOURCES + "RetirementTransitions.java", ".moved(change.revision(), 0)", "")),
        ScriptedBugs.of(
            "aRollBackOutsideTheHeadKeepsTheWildcard",
            "fully applied",
            edit(MOVES, "if (isRolledBack(name)) {", "if (name == null) {")),
        ScriptedBugs.of(
            "theDelayStopsWhenANameReturnsThatWasRolledBackOutsideTheHead",
            "retirement",
            edit(MOVES, "state.has(Feature.ROLLED_BACK_RETURNS)", "false")),
        ScriptedBugs.of(
            "aHeadIsRolledBackIfARollBackKeepsOutThePlanOfAnotherPlanner",
            "fully applied",
            edit(LIVENESS, "after.has(Feature.ROLLED_BACK_RETURNS)", "false")),
        ScriptedBugs.of(
            "aSourceDoesNotRetireTheOrphansOfAnotherTeam",
            "retirement",
            edit(SOURCES + "OldOrphanVotes.java", "owners(it).equals(owners(list))", "true")));
  }

  private static List<Mutation> ofScriptsOnRepeats() {
    String proposer = PLANNER + "Proposer.java";
    String job = PLANNER + "SourceSubmission.java";
    String holds = PROTOCOL + "protocol/write/CountedHolds.java";
    return List.of(
        ScriptedBugs.of(
            "anUnrelatedCommitLeavesAnAtomicPlanWholeThatIsLargerThanAStage",
            "AssertionFailedError",
            edit(proposer, "overtaken.containsAll(plan.atomicPlans())", "true")),
        ScriptedBugs.of(
            "anEditOfOneNameDoesNotCutARefusedAtomicPlanDownToPartsThatPass",
            "AssertionError",
            edit(
                proposer,
                "overtaken.containsAll(plan.atomicPlans())",
                "plan.atomicPlans().isEmpty()")),
        ScriptedBugs.of(
            "aNameThatOnlyAFreezeHoldsStaysInItsOwnPlan",
            "AssertionFailedError",
            edit(proposer, "!plan.fitsZoneLimits()", "true")),
        ScriptedBugs.of(
            "frozenNamesThatTheBudgetHoldsTooAreRepeatedAfterARestart",
            "AssertionError",
            edit(holds, ".refusal(zone.get(), kind, none).isPresent()", " == null")),
        ScriptedBugs.of(
            "namesThatWaitForAStageAreRepeatedBeforeTheStageIsFull",
            "AssertionFailedError",
            edit(holds, "effect.get().waiting()", "1")),
        ScriptedBugs.of(
            "aJobWithAnUnrelatedCommitLeavesAWaitingAtomicPlanWhole",
            "AssertionFailedError",
            edit(job, "hasSameCheckout(name.owner(), plan)", "true")),
        ScriptedBugs.of(
            "aJobThatEditsOneNameOfARefusedAtomicPlanRepeatsTheOthers",
            "AssertionError",
            edit(job, "overtakenAtomic.containsAll(plan.atomicPlans())", "false")));
  }

  private static List<Mutation> ofScriptsOnBranches() {
    return List.of(
        ScriptedBugs.of(
            "aHalfWrittenFileDoesNotPassWhenTheOtherPlannerStops",
            "AssertionFailedError",
            edit(ORDER, "peers.isEmpty() ? !isOutvoted()", "peers.isEmpty() ? true")),
        ScriptedBugs.of(
            "aWaitingDelegationToAMissingZoneIsNotPlannedAgain",
            "progress",
            edit(
                PROTOCOL + "protocol/reports/EndpointStatus.java",
                "provenances.waiting(name, owner)",
                "provenances.waiting(name)")),
        ScriptedBugs.of(
            "aSideBranchNeedsThePlannersThatLackItsZoneToo",
            "production branch",
            edit(ORDER, "peers = othersOfSource()", "peers = others()")),
        ScriptedBugs.of(
            "aPlannerThatHasLeftASideBranchNoLongerAgreesInTheZoneOfThatBranch",
            "production branch",
            edit(ORDER, "state.has(Feature.AGREEMENT_NEEDS_FILES)", "head == null")),
        ScriptedBugs.of(
            "onePlannerDoesNotTakeBackAZoneThatTheOthersLack",
            "no way back",
            edit(ORDER, "branch.isKnown() ? othersOfSource() : others()", "others()")),
        ScriptedBugs.of(
            "aStrayCheckoutDuringAnOutageDoesNotLockMainOut",
            "progress",
            edit(NAMING, "!isHeldBySilentPlanner(noted, source)", "true")),
        ScriptedBugs.of(
            "aDroppedCommitDoesNotReturnThroughALatePlanner",
            "no way back",
            edit(BRANCH, "isCleanOnBranch(zone) && !isRejected", "isCleanOnBranch(zone)")),
        Mutation.of(
            "mainContinuesFromTheCommitThatPeopleWentBackTo",
            LOCKED_OUT,
            edit(BRANCH, "return branch.map(it -> it.at(commit, 0));", "return Optional.empty();"),
            edit(
                BRANCH,
                "position == Position.NO_LAST || isLastRejected",
                "position == Position.NO_LAST")),
        ScriptedBugs.of(
            "theLastCommitDoesNotUndoTheEditOfAJob",
            "AssertionFailedError",
            edit(BRANCH, "case SAME -> hasNotReached(head);", "case SAME -> true;")),
        ScriptedBugs.of(
            "anOutdatedCommitIsBehindInAZoneThatLags",
            "no way back",
            edit(ORDER, "if (branch.isOutdated()) {", "if (branch == null) {")),
        ScriptedBugs.of(
            "anOutdatedCommitIsBehindInAZoneWithoutAHead",
            "AssertionFailedError",
            edit(
                BRANCH,
                "this.isOutdated = isAncestorOfAHead() || isAncestorOfLast();",
                "this.isOutdated = false;")));
  }

  private static List<Mutation> ofOtherBranches() {
    return List.of(
        Mutation.of(
                "one planner publishes a side branch",
                STRAY,
                edit(BRANCH, "&& !isCleanOnBranch(zone);", "&& zone.isEdited();"))
            .from(9),
        Mutation.of(
                "one planner publishes a half-written file",
                STRAY,
                edit(
                    BRANCH,
                    "&& !isCleanOnBranch(zone);",
                    "&& !isCleanOnBranch(zone) && !zone.isEdited();"))
            .from(3),
        Mutation.of(
                "a commit that was not pushed counts as on the branch",
                STRAY,
                edit(
                    PLANNER + "CloneBranches.java",
                    "local.equals(production) ? \"\" : local",
                    "local"))
            .from(5),
        Mutation.of(
                "a strict planner offers any files",
                STRAY,
                edit(
                    PLANNER + "FollowedHeads.java",
                    "version.filter(_ -> objection.isEmpty())",
                    "version"))
            .from(5),
        Mutation.of(
                "a strict planner goes back by itself",
                BACK,
                edit(ORDER, "if (branch.isStrict()) {", "if (branch == null) {"))
            .from(189),
        Mutation.of(
                "one planner changes the production branch",
                List.of("production branch", "progress"),
                edit(NAMING, "&& doAllName(noted, source, named)", ""),
                edit(NAMING, "!isHeldBySilentPlanner(noted, source)", "true"))
            .from(17),
        Mutation.of(
                "a job changes the production branch",
                LOCKED_OUT,
                edit(
                    NAMING,
                    "boolean isNamedByJob =",
                    "boolean isNamedByJob = offer.planner().isEmpty() && !offer.checkout().branch().isEmpty() ||"))
            .from(7));
  }

  private static List<Mutation> ofProductionBranch() {
    return List.of(
        Mutation.of(
                "a new commit of the branch must descend from the head",
                LOCKED_OUT,
                edit(BRANCH, "case LATER -> true;", "case LATER -> false;"))
            .from(7),
        Mutation.of(
                "a new commit of the branch passes only in its first zone",
                LOCKED_OUT,
                edit(BRANCH, "case SAME -> hasNotReached(head);", "case SAME -> false;"))
            .from(7),
        Mutation.of(
            "the names of a missing inner zone go to the zone around it",
            LOCKED_OUT,
            edit(PLANNER + "FileZones.java", "waits(owner, zone, stored, files));", "false);")));
  }

  private static List<Mutation> ofOrder() {
    return List.of(
        Mutation.of(
            "the files read last win",
            BACK,
            edit(
                ORDER,
                "if (byItself == VersionComparison.NEWER) {",
                "if (!offered.hadHead() && reported.isEmpty()) { return VersionComparison.NEWER; } if (byItself == VersionComparison.NEWER) {")),
        Mutation.of(
                "a commit that lacks the head is newer",
                BACK,
                edit(
                    ORDER,
                    "case APART -> VersionComparison.DIVERGED",
                    "case APART -> VersionComparison.NEWER"))
            .from(11),
        Mutation.of(
                "times decide although the clone has the history",
                STUCK,
                edit(
                    ORDER,
                    "switch (offered.ancestry())",
                    "switch (offered.ancestry() == Checkout.Ancestry.AFTER ? Checkout.Ancestry.UNKNOWN : offered.ancestry())"))
            .from(29),
        Mutation.of(
                "a shallow clone is always newer",
                BACK,
                edit(
                    ORDER,
                    "source.isLaterByTime(own.commit().get(), ofHead.commit().orElseThrow())",
                    "ofHead.isOrdered()"))
            .from(145),
        Mutation.of(
                "a lower number is newer",
                BACK,
                edit(ORDER, "own.number() > ofHead.number()", "true"))
            .from(7),
        Mutation.of(
                "former digests are forgotten",
                BACK,
                edit(ORDER, "head.formerDigests().contains(version.digest())", "false"))
            .from(51));
  }

  private static List<Mutation> ofWaysBack() {
    return List.of(
        Mutation.of(
                "one planner takes the zone back for all",
                BACK,
                edit(ORDER, "if (others.isEmpty()) {", "if (others.isEmpty() || hadHead()) {"))
            .from(7),
        Mutation.of(
                "a planner that never had the head goes back",
                BACK,
                edit(
                    ORDER,
                    "return hadHead() && !isOutvoted();",
                    "return !offer.planner().isEmpty();"))
            .from(2),
        Mutation.of(
                "a restart with an old clone counts as a forced push",
                BACK,
                edit(ORDER, "isOrdered() && version.checkout().commit().isPresent()", "false"))
            .from(2),
        Mutation.of(
                "a commit that people went back from returns",
                BACK,
                edit(ORDER, "source.rejected().contains(own.key())", "false"))
            .from(52),
        Mutation.of(
                "an operator accepts every version at once",
                BACK,
                edit(ORDER, "head.accepted().filter(version::isSameAs)", "head.accepted()"))
            .from(3),
        Mutation.of(
            "an accepted version stays refused",
            STUCK,
            edit(ORDER, "head.accepted().filter(version::isSameAs).isPresent()", "false")));
  }

  private static List<Mutation> ofMoves() {
    return List.of(
        Mutation.of(
                "a head moves without compare-and-set",
                RACE,
                edit(ORDER, "head.movedAt() > offer.base()", "false"))
            .from(51),
        Mutation.of(
                "a plan is sealed without a check of its version",
                RACE,
                edit(MOVES, "if (!comparison.mayPlan()) {", "if (plan == null) {"))
            .from(13),
        Mutation.of(
                "a version without edits leaves the head",
                STUCK,
                edit(
                    ZONE,
                    "comparison != VersionComparison.AT_HEAD",
                    "comparison != VersionComparison.AT_HEAD && !saysWhatHeadSays()"))
            .from(2));
  }

  private static List<Mutation> ofLiveness() {
    return List.of(
        Mutation.of(
            "what a planner has proposed counts as live",
            NOT_LIVE,
            edit(
                PLANNER + "DriftingNames.java",
                "if (!decision.isSettled()) {",
                "if (decision.drift().isPresent()) {"),
            edit(ZONE, "head.orElseThrow().doubtedAt() <= agreed.get().at", "true")),
        Mutation.of(
            "a head is live while its plan waits",
            NOT_LIVE,
            edit(LIVENESS, "&& planWaits.getAsBoolean()", "&& false")),
        Mutation.of(
                "an abandoned plan leaves no doubt",
                NOT_LIVE,
                edit(LIVENESS, "liveness.markDirtyWherePending(plan, false)", "{}"))
            .from(4),
        Mutation.of(
                "an aborted rollout leaves no doubt",
                NOT_LIVE,
                edit(LIVENESS, "it.live().change().isUndo()", "false"))
            .from(74),
        Mutation.of(
                "a rolled-back name counts as live",
                NOT_LIVE,
                edit(LIVENESS, "if (!stored.rolledBack().isEmpty()) {", "if (stored == null) {"))
            .from(22),
        Mutation.of(
            "a restored head counts as live",
            NOT_LIVE,
            edit(PROTOCOL + "protocol/Restoration.java", ".markedDirty(by)", "")));
  }

  private static List<Mutation> ofRetirement() {
    return List.of(
        Mutation.of(
                "the delay runs while the head is not live",
                DELETED,
                edit(
                    MARKED,
                    ".plus(it.marks().get(name.owner().plain()).liveTime())",
                    ".with(it.marks().get(name.owner().plain()).at())"))
            .from(4),
        Mutation.of(
                "a script deletes a name that is in the files",
                DELETED,
                edit(
                    LIMIT,
                    "state.sources().haveOnItsSide(update.before(), state.zones())",
                    "false"))
            .from(12),
        Mutation.of(
                "a name is retired that another source has",
                DELETED,
                edit(
                    LIMIT,
                    "state.sources().haveOnItsSide(update.before(), state.zones())",
                    "!isOfOrphans && state.sources().haveOnItsSide(update.before(), state.zones())"),
                edit(
                    MARKED,
                    "if (state.sources().haveOnItsSide(name, state.zones())) {",
                    "if (name == null) {"),
                edit(
                    SOURCES + "RetirementTransitions.java",
                    "|| state.sources().haveOnItsSide(name, state.zones())",
                    ""))
            .from(11),
        Mutation.of(
                "an orphan that stays hides the wildcard from a retired name",
                DELETED,
                edit(SOURCES + "OrphanScan.java", "keepHiddenNames(when, due);", ""))
            .from(139),
        Mutation.of(
                "a stage takes a part of a new subtree",
                List.of("keeps answering"),
                edit(
                    PROTOCOL + "protocol/write/StageLimit.java",
                    "state.has(Feature.WHOLE_SUBTREES)",
                    "false"))
            .from(509),
        Mutation.of(
            "a name that leaves the files gets no mark",
            STUCK,
            edit(MOVES, "if (!stored.names().containsKey(owner)) {", "if (owner != null) {")));
  }

  private static List<Mutation> ofUpgrade() {
    return List.of(
        Mutation.of(
                "accepting one version lets another replace what the earlier release wrote",
                BACK,
                edit(
                    SOURCES + "SourceTransitions.java",
                    "!one.version().isSameAs(head.version())",
                    "false"))
            .from(1995),
        Mutation.of(
                "a planner that a restored store has forgotten disputes the marks",
                STUCK,
                edit(SOURCES + "OldOrphanReports.java", "status.summary().knowsSources()", "false"))
            .from(914),
        Mutation.of(
                "an upgraded planner overwrites newer files of the earlier release",
                BACK,
                edit(
                    PLANNER + "EarlierPlanners.java",
                    "!commit.get().time().isAfter(name.editedAt())",
                    "false"))
            .from(20),
        Mutation.of(
                "a name is retired beside a planner of the earlier release",
                DELETED,
                edit(
                    MARKED,
                    "return own.isEmpty()",
                    "if (own.isEmpty()) { return false; } return own.isEmpty()"))
            .from(15));
  }
}
