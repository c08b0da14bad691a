package dev.holdfast.spec.conformance;

import static dev.holdfast.spec.conformance.Mutation.edit;

import java.util.List;
import java.util.stream.Stream;

/// The bugs that the comparison with `Head.tla`, `Versions.tla`, `Branches.tla`, `Returns.tla`,
/// `FileSoas.tla` and `Pointers.tla` must find.
final class SourceMutations {
  private static final String ORDER = "protocol/sources/VersionOrder.java";
  private static final String BRANCH = "protocol/sources/BranchOrder.java";
  private static final String NAMING = "protocol/sources/SourceBranches.java";
  private static final String SOURCE = "source/Source.java";
  private static final String MOVES = "protocol/sources/HeadMoves.java";
  private static final String LIVENESS = "protocol/sources/HeadLiveness.java";
  private static final String RETIREMENT = "protocol/sources/RetirementTransitions.java";
  private static final String LIMIT = "protocol/write/RetirementLimit.java";
  private static final String KIND = "protocol/write/ChangeKind.java";
  private static final String MARKED = "protocol/sources/MarkedNames.java";
  private static final String SOA_UPDATES = "protocol/sources/SoaUpdates.java";

  private SourceMutations() {}

  static List<Mutation> all() {
    return Stream.of(
            ofPlans(), ofLiveness(), ofDeletions(), ofOrder(), ofBranches(), ofReturns(), ofSoas())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutation> ofPlans() {
    return List.of(
        Mutation.in(
            "Head",
            "a commit that lacks the head taken for newer",
            "PlanAtOnce",
            edit(
                ORDER,
                "case APART -> VersionComparison.DIVERGED;",
                "case APART -> VersionComparison.NEWER;")),
        Mutation.in(
            "Head",
            "a plan of old files sealed",
            "PlanAtOnce",
            edit(
                MOVES,
                "if (!comparison.mayPlan()) {",
                "if (comparison == VersionComparison.HEAD_MOVED) {")),
        Mutation.in(
            "Head",
            "no compare-and-set",
            "(SealPlan|OfferVersions)",
            edit(ORDER, "head.movedAt() > offer.base()", "false")),
        Mutation.in(
            "Head",
            "a plan sealed that was opened before the last move",
            "SealPlan",
            edit(MOVES, "Math.min(given.base(), plan.opened().revision())", "given.base()")),
        Mutation.in(
            "Head",
            "a version without edits only noted",
            "PlanAtOnce",
            edit(
                MOVES,
                "moves.move(zone, comparison, 0, List.of());",
                "moves.note(zone, comparison);")),
        Mutation.in(
            "Head",
            "no name marked",
            "PlanAtOnce",
            edit(MOVES, "new TreeSet<>(move.left())", "new TreeSet<>()")),
        Mutation.in(
            "Head",
            "a returning name still marked",
            "PlanAtOnce",
            edit(MOVES, "other.marks().minus(owner)", "other.marks()")),
        Mutation.in(
            "Head_teams",
            "another source's name planned",
            "PlanAtOnce",
            edit(MOVES, "if (other.isPresent()) {", "if (false) {")));
  }

  private static List<Mutation> ofLiveness() {
    return List.of(
        Mutation.in(
            "Head",
            "a waiting plan taken for live",
            "PlanAtOnce",
            edit(LIVENESS, "Optional.of(Obstacle.PLAN_WAITS)", "Optional.empty()")),
        Mutation.in(
            "Head",
            "a delay that runs on beside a new plan",
            "(PlanAtOnce|SealPlan)",
            edit(MOVES, "next.stopped(change.at())", "next")),
        Mutation.in(
            "Head",
            "a partly planned head taken for live",
            "PlanAtOnce",
            edit(LIVENESS, "stored.extent() != Extent.PLANNED", "false")),
        Mutation.in(
            "Head",
            "an abandoned plan unnoticed",
            "AbandonPlan",
            edit(LIVENESS, "liveness.markDirtyWherePending(plan, false)", "{}")),
        Mutation.in(
            "Head",
            "an overtaken plan unnoticed",
            "Overtake",
            edit(LIVENESS, "|| isAwaited(was)", "")),
        Mutation.in(
            "Head",
            "an overtaken plan unnoticed at a marked name",
            "Overtake",
            edit(LIVENESS, "stored.marks().containsKey(owner)", "false")),
        Mutation.in(
            "Head_doubts",
            "an overtaken open plan unnoticed",
            "SealPlan",
            edit(MOVES, "return next.markedDirty(change);", "return next;")),
        Mutation.in(
            "Head_doubts",
            "a doubt ended by an earlier comparison",
            "(SealPlan|OfferVersions)",
            edit(MOVES, "before.doubtedAt() > offer.base()", "false")),
        Mutation.in(
            "Head_mail",
            "a rolled-back head taken for live",
            "PlanAtOnce",
            edit(
                LIVENESS,
                "Optional.of(Obstacle.ROLLED_BACK)",
                "stored.extent() == Extent.PLANNED ? Optional.empty() : Optional.of(Obstacle.NOT_PLANNED)")),
        Mutation.in(
            "Head_mail",
            "a give-back unnoticed",
            "GiveBack",
            edit(LIVENESS, "released.markedDirty(change)", "released")),
        Mutation.in(
            "Head_reverts",
            "a reverted name that waits for the delay",
            "Retire",
            edit(
                "protocol/sources/RevertedNames.java",
                "state.has(Feature.REVERTED_NAMES)",
                "false")),
        Mutation.in(
            "Head_returns",
            "a delay that runs on beside a rolled-back name",
            "(PlanAtOnce|OfferVersions)",
            edit(MOVES, "state.has(Feature.ROLLED_BACK_RETURNS)", "false")),
        Mutation.in(
            "Head_shared",
            "another source's edit unnoticed",
            "OtherEdit",
            edit(LIVENESS, "noted.markedDirty(change)", "noted")),
        Mutation.in(
            "Head_shared",
            "another source's edit of an added name unnoticed",
            "(SealPlan|OfferVersions)",
            edit(MOVES, "editedAt > offer.base()", "false")));
  }

  private static List<Mutation> ofDeletions() {
    return List.of(
        Mutation.in(
            "Head",
            "a marked name retired at once",
            "Retire",
            edit("protocol/sources/MarkedNames.java", ".plus(permission.terms().delay())", "")),
        Mutation.in(
            "Head",
            "a retirement that does not move the head",
            "(SealPlan|OfferVersions)",
            edit(RETIREMENT, "over.head().moved(change.revision(), 0)", "over.head()")),
        Mutation.in(
            "Head_mail",
            "the target of an MX retired",
            "Retire",
            edit(LIMIT, "isHost(update, draft.zones())", "false")),
        Mutation.in(
            "Head_wildcard_mail",
            "the target of an MX deleted by a revert",
            "Retire",
            edit("protocol/sources/RevertedNames.java", " || isTarget(owner, after)", "")),
        Mutation.in(
            "Pointers",
            "a PTR record retired while the edit of its host is held",
            "RetirePointer",
            edit(MARKED, "isHeld(it) || awaitsRetirement(host)", "awaitsRetirement(host)")),
        Mutation.in(
            "Pointers",
            "a PTR record retired before its host",
            "RetirePointer",
            edit(MARKED, "isHeld(it) || awaitsRetirement(host)", "isHeld(it)")),
        Mutation.in(
            "Pointers",
            "a PTR record retired while its zone lags behind that of its host",
            "RetirePointer",
            edit(MARKED, "isAhead(it) || ", "")),
        Mutation.in(
            "Pointers",
            "a dropped PTR record kept for its live address",
            "RetirePointer",
            edit(MARKED, "isHeld(it) || awaitsRetirement(host)", "true")),
        Mutation.in(
            "Head_teams",
            "other sources' names overlooked",
            "(Retire|Delete)",
            edit(
                "source/Sources.java",
                "onSideOf(name, zones).stream()",
                "onSideOf(name, zones).stream().limit(1)")),
        Mutation.in(
            "Head_teams",
            "a name of the files deleted directly",
            "Delete",
            edit(LIMIT, "state.sources().haveOnItsSide(update.before(), state.zones())", "false")),
        Mutation.in(
            "Head_teams",
            "a forgotten head kept",
            "ForgetSource",
            edit("protocol/sources/SourceTransitions.java", "sources = sources.without(one);", "")),
        Mutation.in(
            "Head_forgotten",
            "an offer against a lost head accepted",
            "(OfferVersions|SealPlan)",
            edit(
                "protocol/sources/VersionOrder.java",
                "source.headsLostAt() > offer.base()",
                "false")));
  }

  private static List<Mutation> ofOrder() {
    return List.of(
        Mutation.in(
            "Versions",
            "no way back",
            "(Pull|OfferVersions|Wait)",
            edit(ORDER, "if (haveAllLeftTheHead()) {", "if (false) {")),
        Mutation.in(
            "Versions_reset",
            "one planner going back alone",
            "Reset",
            edit(ORDER, "if (others.isEmpty()) {", "if (true) {")),
        Mutation.in(
            "Versions",
            "a late planner going back once it is alone",
            "Wait",
            edit(ORDER, "return hadHead() && !isOutvoted();", "return !isOutvoted();")),
        Mutation.in(
            "Versions",
            "an old clone taken for a forced push",
            "Restart",
            edit(ORDER, "isOrdered() && version.checkout().commit().isPresent()", "false")),
        Mutation.in(
            "Versions",
            "a rejected commit taken for newer",
            "(OfferVersions|Restart)",
            edit(ORDER, "source.rejected().contains(own.key())", "false")),
        Mutation.in(
            "Versions_unordered",
            "former digests forgotten",
            "OfferVersions",
            edit(ORDER, "head.formerDigests().contains(version.digest())", "false")),
        Mutation.in(
            "Versions_unordered",
            "all unknown files taken for an edit",
            "Pull",
            edit(ORDER, "hadHead() || isUncontested", "true")),
        Mutation.in(
            "Versions_outvoted",
            "an outvoted version passing by silence",
            "Wait",
            edit(ORDER, "return hadHead() && !isOutvoted();", "return hadHead();")),
        Mutation.in(
            "Versions",
            "an acceptance that outlasts its move",
            "OfferVersions",
            edit(
                "source/Head.java",
                "List.copyOf(left),\n        Optional.empty()",
                "List.copyOf(left), accepted")));
  }

  private static List<Mutation> ofBranches() {
    return List.of(
        Mutation.in(
            "Branches_zones",
            "a commit of the branch compared only with the head",
            "Push",
            edit(ORDER, "|| branch.passes(offered, head)", "")),
        Mutation.in(
            "Branches_zones",
            "the last commit passing in only one zone",
            "OfferVersions",
            edit(BRANCH, "case SAME -> hasNotReached(head);", "case SAME -> false;")),
        Mutation.in(
            "Branches_merged",
            "any head taken for the last commit",
            "OfferVersions",
            edit(BRANCH, "&& followsLast()", "")),
        Mutation.in(
            "Branches_forced",
            "a dropped commit kept as the last one",
            "OfferVersions",
            edit(BRANCH, "branch.map(it -> it.at(commit, 0))", "Optional.empty()")),
        Mutation.in(
            "Branches_new_zone",
            "a late pull taken for going back",
            "RunJob",
            edit(
                ORDER,
                "return isAccepted() ? VersionComparison.CHOSEN",
                "return haveAllLeftTheHead() ? VersionComparison.CHOSEN")),
        Mutation.in(
            "Branches_outvoted",
            "an edit in one clone passing alone",
            "Edit",
            edit(ORDER, "!branch.needsAgreement(offered)", "true")),
        Mutation.in(
            "Branches_outvoted",
            "silence taken for agreement",
            "Wait",
            edit(ORDER, "peers.isEmpty() ? !isOutvoted()", "peers.isEmpty() ? true")),
        Mutation.in(
            "Branches_new_zone",
            "the heads of other zones overlooked",
            "RunJob",
            edit(BRANCH, "isAncestorOfAHead() || ", "")),
        Mutation.in(
            "Branches_limit_far_behind",
            "an unlisted ancestor of the last commit overlooked",
            "RunJob",
            edit(BRANCH, " || isAncestorOfLast()", "")),
        Mutation.in(
            "Branches_forced",
            "a rejected commit passing in a new zone",
            "OfferVersions",
            edit(ORDER, " || branch.isRejected()", "")),
        Mutation.in(
            "Branches_strict",
            "a strict planner going back",
            "CheckOut",
            edit(ORDER, "if (branch.isStrict()) {", "if (false) {")),
        Mutation.in(
            "Branches_new_zone",
            "an unreadable repository taken for none",
            "LoseRepository",
            edit(ORDER, "&& !branch.hidesItsCommit()", "")),
        Mutation.in(
            "Branches_wrong_clock",
            "the last commit of a former branch forgotten",
            "ReportPlanner",
            edit(SOURCE, "Optional.of(resumed)", "Optional.of(Branch.named(resumed.name()))")),
        Mutation.in(
            "Branches_shallow",
            "the time of a dropped head forgotten",
            "OfferVersions",
            edit(SOURCE, "rejectedUntil.map(commit.time()::isAfter).orElse(true)", "true")),
        Mutation.in(
            "Branches_shallow_return",
            "the time of a later head ignored",
            "ReportPlanner",
            edit(
                "protocol/sources/BranchOrder.java",
                "state.has(Feature.SHALLOW_BRANCH_HEADS)",
                "false")),
        Mutation.in(
            "Branches_naming",
            "the branch changed by one planner",
            "ReportPlanner",
            edit(NAMING, "&& !isHeldBySilentPlanner(noted, source)", ""),
            edit(NAMING, "&& doAllName(noted, source, named)", "")),
        Mutation.in(
            "Branches_naming",
            "the branch changed while a planner is silent",
            "ReportPlanner",
            edit(NAMING, "&& !isHeldBySilentPlanner(noted, source)", "")));
  }

  private static List<Mutation> ofReturns() {
    return List.of(
        Mutation.in(
            "Returns",
            "the plan after a give-back taken for a return",
            "Repair",
            edit(KIND, "!isGivenBack &&", "")),
        Mutation.in(
            "Returns",
            "an undo taken back for free",
            "PlanNewer",
            edit(KIND, "last.cause().isEmpty()", "true")));
  }

  private static List<Mutation> ofSoas() {
    return List.of(
        Mutation.in(
            "FileSoas_unordered",
            "an SOA that makes no other version",
            "OfferVersions",
            edit("source/Version.java", "&& !hasOtherSoaThan(other)", "")),
        Mutation.in(
            "FileSoas_unordered",
            "the SOAs of earlier heads forgotten",
            "OfferVersions",
            edit(ORDER, "|| head.soa().orElseThrow().former().contains(own)", "")),
        Mutation.in(
            "FileSoas_unordered",
            "a lower serial taken for an edit",
            "OfferVersions",
            edit(
                ORDER,
                "head.version().soa().orElseThrow().serial().isAfter(own.serial())",
                "false")),
        Mutation.in(
            "FileSoas",
            "the serial of a file taken although it is behind",
            "OfferVersions",
            edit("source/FileSoa.java", "&& serial.isAfter(live.serial) ?", "?"),
            edit(
                SOA_UPDATES,
                "wanted.serial().isAfter(next.serial())",
                "!wanted.serial().equals(published)")),
        Mutation.in(
            "FileSoas",
            "a field changed under the same serial",
            "OfferVersions",
            edit(SOA_UPDATES, ".with(zone.serial().orAfter(published))", "")),
        Mutation.in(
            "FileSoas",
            "a field taken that the file has not edited",
            "OfferVersions",
            edit("source/FileSoa.java", "? live : to", "? to : to")),
        Mutation.in(
            "FileSoas",
            "the SOA of a frozen zone changed",
            "OfferVersions",
            edit(SOA_UPDATES, "state.freezes().holding(apex, apex).isPresent()", "false")),
        Mutation.in(
            "FileSoas",
            "an SOA forgotten at the end of a freeze",
            "Unfreeze",
            edit(SOA_UPDATES, "before.freezes() != after.freezes()", "false")),
        Mutation.in(
            "FileSoas",
            "an SOA published before its plan",
            "OfferVersions",
            edit(SOA_UPDATES, "_ -> planWaits(state, stored)", "_ -> false")),
        Mutation.in(
            "FileSoas",
            "an SOA freed by a commit of other files",
            "OfferVersions",
            edit(
                SOA_UPDATES,
                "|| head.soa().orElseThrow().former().stream().allMatch(soa::equals)",
                "")),
        Mutation.in(
            "FileSoas",
            "an overtaken name taken for a live one",
            "OfferVersions",
            edit(
                SOA_UPDATES,
                "Fence.isAlreadyLive(plan.generation(), name)",
                "!Fence.passes(plan.generation(), name)")),
        Mutation.in(
            "FileSoas",
            "the SOA of a dirty head published",
            "EnactPlan",
            edit(SOA_UPDATES, "head.progress().doubtedAt() > head.movedAt()", "false")),
        Mutation.in(
            "FileSoas",
            "an SOA that waits for all names",
            "EnactPlan",
            edit(SOA_UPDATES, "Fence.isAlreadyLive(plan.generation(), name)", "false")),
        Mutation.in(
            "FileSoas",
            "an SOA held by the plan of an earlier version",
            "OfferVersions",
            edit(SOA_UPDATES, "|| !cameWith(plan, head)", "")));
  }
}
