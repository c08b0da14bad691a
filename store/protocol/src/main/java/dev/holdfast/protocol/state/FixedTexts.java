package dev.holdfast.protocol.state;

import dev.holdfast.access.Area;
import dev.holdfast.access.Grant;
import dev.holdfast.endpoint.Change;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.guard.DurationText;
import dev.holdfast.guard.Guard.Violation;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.protocol.state.Refusal.Text;
import dev.holdfast.record.Network;
import dev.holdfast.rollout.RollOutPolicy;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/// The rule, subject, limit and figure of each [Refusal], as the API has them.
///
/// Never reword a released text. Formats before 6 store it, and members of different releases
/// compare checksums that include it. The sentences for people are in the server's `RefusalText`,
/// and may change.
public final class FixedTexts {

  private FixedTexts() {}

  static Text of(Refusal refusal) {
    return switch (refusal) {
      case Text it -> it;
      case Refusal.Withheld it -> new Text(it.rule(), it.subject(), "", "");
      case Refusal.StaleGeneration it ->
          new Text(
              Rule.STALE_GENERATION,
              it.name().toString(),
              "a generation above " + it.live(),
              "generation " + it.offered());
      case Refusal.PlanNotFound it ->
          new Text(
              Rule.PLAN_NOT_FOUND,
              "plan " + it.plan(),
              words(it.needed()),
              it.wasDrawn()
                  ? "no plan kept under this generation"
                  : "a generation never drawn; the last is " + it.lastGeneration());
      case Refusal.PlanNotOpen it ->
          new Text(Rule.PLAN_NOT_OPEN, "plan " + it.plan(), "an open plan", "it sealed already");
      case Refusal.PlanNotSealed it ->
          new Text(Rule.PLAN_NOT_SEALED, "plan " + it.plan(), "a sealed plan", "it still open");
      case Refusal.PlanCleaned it ->
          new Text(
              Rule.PLAN_CLEANED,
              "plan " + it.plan(),
              words(it.needed()),
              "cleaned up at " + it.at());
      case Refusal.AtomicPlanOvertaken it ->
          new Text(
              Rule.PLAN_CLEANED, "plan " + it.plan(), "a sealed plan", "overtaken at " + it.at());
      case Refusal.PartOfAtomicPlan it ->
          new Text(Rule.ATOMIC_PLAN, "plan " + it.plan(), "all of its names in one step", "a part");
      case Refusal.PlanOfImport it ->
          new Text(Rule.ATOMIC_PLAN, "plan " + it.plan(), "its import", "an enactment");
      case Refusal.WaitsForParent it ->
          new Text(
              Rule.NAME_ORDER,
              it.name().toString(),
              "its parent first",
              "%s waiting in plan %d".formatted(it.parent(), it.plan()));
      case Refusal.WouldHideWildcard it ->
          new Text(
              Rule.NAME_ORDER,
              it.name().toString(),
              "that held names keep their wildcard",
              it.held() + " held");
      case Refusal.PlanHeld it ->
          new Text(
              Rule.PLAN_NEEDED,
              "plan " + it.plan(),
              "a plan that no outside target holds or has claimed",
              "one that is held");
      case Refusal.PlanClaimed it ->
          new Text(
              Rule.PLAN_NEEDED,
              "plan " + it.plan(),
              "a plan that no outside target holds or has claimed",
              "one that is claimed");
      case Refusal.ChunkGap it ->
          new Text(
              Rule.CHUNK_GAP,
              "plan " + it.plan(),
              "chunk " + it.expected() + " next",
              "chunk " + it.chunk());
      case Refusal.EndpointTwice it ->
          new Text(
              Rule.ENDPOINT_TWICE,
              it.name().toString(),
              "each endpoint once in a plan",
              "it again in chunk " + it.chunk() + " of plan " + it.plan());
      case Refusal.PlanEmpty it ->
          new Text(Rule.PLAN_EMPTY, "plan " + it.plan(), "at least 1 endpoint", "none staged");
      case Refusal.DigestMismatch it ->
          new Text(
              Rule.DIGEST_MISMATCH,
              "plan " + it.plan(),
              "the digest of what was staged, " + it.staged(),
              it.given().toString());
      case Refusal.CountMismatch it ->
          new Text(
              Rule.COUNT_MISMATCH,
              "plan " + it.plan(),
              it.endpoints() + " endpoints and " + it.recordSets() + " record sets, as staged",
              it.givenEndpoints() + " and " + it.givenRecordSets());
      case Refusal.NotAsReviewed it ->
          new Text(
              Rule.NOT_AS_REVIEWED,
              "plan " + it.plan(),
              "plan and live state to be as reviewed, digest " + it.reviewed(),
              "digest " + it.found());
      case Refusal.NotInPlan it ->
          new Text(
              Rule.NOT_IN_PLAN,
              it.name().toString(),
              "an endpoint that plan " + it.plan() + " names",
              "it not named");
      case Refusal.NoEarlierContents it ->
          new Text(
              Rule.NOT_IN_HISTORY,
              it.name().toString(),
              "contents that were live before",
              generations(it.kept()));
      case Refusal.NotInHistory it ->
          new Text(
              Rule.NOT_IN_HISTORY,
              it.name().toString(),
              "generation " + it.generation() + " in its history",
              generations(it.kept()));
      case Refusal.PlanNotLive _ ->
          new Text(
              Rule.NOT_LIVE,
              "the roll-back",
              "at least 1 endpoint that is live from the plan",
              "none");
      case Refusal.PlanChangedNothing _ ->
          new Text(
              Rule.NOT_LIVE,
              "the roll-back",
              "at least 1 endpoint that the plan changed and nothing has changed since",
              "none");
      case Refusal.RecordSetsPresent it ->
          new Text(
              Rule.PRECONDITION,
              it.name().toString(),
              "no record set here",
              "live generation " + it.live());
      case Refusal.RecordSetsAbsent it ->
          new Text(
              Rule.PRECONDITION, it.name().toString(), "some record set here", "no record set");
      case Refusal.OtherGeneration it ->
          new Text(
              Rule.PRECONDITION,
              it.name().toString(),
              "live generation " + it.expected(),
              it.live().map(generation -> "live generation " + generation).orElse("no record set"));
      case Refusal.BadRecordSet it ->
          new Text(
              Rule.BAD_RECORD_SET,
              it.name().toString(),
              "record sets that can stand together",
              it.problem());
      case Refusal.CnameNotAlone it ->
          new Text(
              Guards.CNAME_ALONE,
              it.name().toString(),
              "record sets that can stand together",
              it.problem());
      case Refusal.CnameAtApex it ->
          new Text(
              Guards.CNAME_ALONE, it.name().toString(), "no CNAME at a zone's apex", "a CNAME");
      case Refusal.GuardBroken it ->
          new Text(
              it.rule(), it.subject(), limit(it.violation()) + place(it), figure(it.violation()));
      case Refusal.NoRunningRollOut it ->
          new Text(Rule.NO_SUCH_ROLLOUT, "zone " + it.zone(), "a running roll-out", "none");
      case Refusal.NoAbortedRollOut it ->
          new Text(Rule.NO_SUCH_ROLLOUT, "zone " + it.zone(), "an aborted roll-out", "none");
      case Refusal.StaleVerdict it ->
          new Text(
              Rule.STALE_VERDICT,
              "zone " + it.zone(),
              "a verdict on step " + it.presentStep(),
              "step " + it.step());
      case Refusal.NeedsApproval it ->
          new Text(Rule.STALE_VERDICT, "zone " + it.zone(), "an approval", "the answer of a gate");
      case Refusal.GateDecides it ->
          new Text(RollOutPolicy.RULE, "zone " + it.zone(), "the answer of a gate", "an approval");
      case Refusal.StageNotDue it ->
          new Text(
              RollOutPolicy.RULE,
              "zone " + it.zone(),
              "no approval before " + it.dueAt(),
              "an earlier one");
      case Refusal.NotResumed it ->
          new Text(
              Rule.NOT_RESUMED,
              "zone " + it.zone(),
              "no aborted roll-out",
              "roll-out " + it.rollout());
      case Refusal.NoSuchDrain it ->
          new Text(
              Rule.NO_SUCH_DRAIN, "drain " + it.drain(), "a drain in force", "none of this id");
      case Refusal.TooManyDrains it ->
          new Text(
              Rule.TOO_MANY_DRAINS,
              "the store",
              "at most " + it.most() + " drains",
              it.found() + " with this");
      case Refusal.TooManyDrainsOfCaller it ->
          new Text(
              Rule.TOO_MANY_DRAINS,
              "the caller",
              "at most " + it.most() + " drains",
              it.found() + " with this");
      case Refusal.UnknownGuard it ->
          new Text(
              Rule.UNKNOWN_GUARD,
              "the override",
              "guards that can be lifted: " + joined(it.liftable()),
              it.guard());
      case Refusal.OverrideUnknown it ->
          new Text(
              Rule.OVERRIDE_UNKNOWN,
              "override " + it.override(),
              "an override in force",
              "none of this id");
      case Refusal.OverrideUsedUp it ->
          new Text(
              Rule.OVERRIDE_USED_UP,
              "override " + it.override(),
              "one of the uses it was granted",
              "none left");
      case Refusal.OverrideExpired it ->
          new Text(
              Rule.OVERRIDE_EXPIRED,
              "override " + it.override(),
              "use before " + it.expiredAt(),
              "it is " + it.at());
      case Refusal.Frozen it ->
          new Text(Rule.FROZEN, it.name().toString(), "no freeze in force", described(it.freeze()));
      case Refusal.AlreadyFrozen it ->
          new Text(
              Rule.ALREADY_FROZEN,
              it.freeze().area().toString(),
              "it not frozen",
              described(it.freeze()));
      case Refusal.NotFrozen it ->
          new Text(Rule.NOT_FROZEN, it.area().toString(), "a freeze of exactly this", "none");
      case Refusal.NoSuchZone it ->
          new Text(Rule.NO_SUCH_ZONE, it.zone().toString(), "a zone of this name", "none");
      case Refusal.InNoZone it ->
          new Text(Rule.NO_SUCH_ZONE, it.name().toString(), "a zone that holds it", "none");
      case Refusal.ZoneExists it ->
          new Text(
              Rule.ZONE_EXISTS,
              it.zone().toString(),
              "a zone that does not exist yet",
              "it existing");
      case Refusal.ZoneOverlap it ->
          new Text(
              Rule.ZONE_OVERLAP,
              it.zone().toString(),
              "no answering endpoint of " + it.outerZone() + " at or below it, or a delegation",
              it.hidden().toString());
      case Refusal.NoNameServer it ->
          new Text(
              Rule.ZONE_NEEDS_NAME_SERVER,
              it.zone().toString(),
              "at least 1 NS record at the apex",
              "none");
      case Refusal.ZoneNotEmpty it ->
          new Text(
              Rule.ZONE_NOT_EMPTY,
              it.zone().toString(),
              "no endpoint that answers, or an override",
              it.answering() + " that answer");
      case Refusal.OutsideZone it ->
          new Text(
              Rule.OUTSIDE_ZONE,
              it.name().toString(),
              "a name in zone " + it.zone(),
              it.foundIn().map(other -> "one in zone " + other).orElse("one in no zone"));
      case Refusal.VoidsSignatures it ->
          new Text(
              Guards.SIGNED_ZONE,
              it.name().toString(),
              "an import of " + it.zone() + " with new signatures, or an override at " + it.zone(),
              "a change that makes resolvers reject all of the zone");
      case Refusal.DropsVariants it ->
          new Text(
              Guards.KEEP_VARIANTS,
              it.name().toString(),
              "variants in the record set that replaces " + it.type(),
              "none");
      case Refusal.SerialBehind it ->
          new Text(
              Guards.SIGNED_ZONE,
              it.zone().toString(),
              "a signed zone with serial " + it.last() + " or later",
              it.offered().toString());
      case Refusal.NotInSignedFile it ->
          new Text(
              Guards.SIGNED_ZONE,
              it.name().toString(),
              "the signed file to have it, or an import that replaces it",
              "it missing");
      case Refusal.BadSignatures it ->
          new Text(
              Guards.SIGNED_ZONE,
              it.zone().toString(),
              "signatures that resolvers accept",
              it.problem());
      case Refusal.KeyNotTrusted it ->
          new Text(
              Guards.SIGNED_ZONE,
              it.zone().toString(),
              "the keys that sign it: " + joined(it.published()),
              "key " + it.key());
      case Refusal.TooManyOtherKeys it ->
          new Text(
              Guards.SIGNED_ZONE,
              it.zone().toString(),
              "at most " + it.most() + " other keys, of algorithm " + it.algorithm(),
              it.found() + " keys");
      case Refusal.OtherAlgorithm it ->
          new Text(
              Guards.SIGNED_ZONE,
              it.zone().toString(),
              "at most " + it.most() + " other keys, of algorithm " + it.algorithm(),
              "key " + it.key() + " of algorithm " + it.keyAlgorithm());
      case Refusal.NotSigned it ->
          new Text(Rule.NOT_SIGNED, it.zone().toString(), "a zone that the nodes sign", "none");
      case Refusal.SignedAlready it ->
          new Text(Rule.KEYS_IN_USE, it.zone().toString(), "a zone without keys", "keys");
      case Refusal.StillSigned it ->
          new Text(Rule.KEYS_IN_USE, it.zone().toString(), "an unsigned zone", "keys");
      case Refusal.OtherValidity it ->
          new Text(
              Rule.KEYS_IN_USE,
              it.zone().toString(),
              "the validity " + it.seconds() + " s",
              it.givenSeconds() + " s");
      case Refusal.KeyStepUnderWay it ->
          new Text(
              Rule.KEYS_IN_USE,
              it.zone().toString(),
              "no other step under way",
              switch (it.stage()) {
                case STARTING -> "its signing has only begun";
                case SIGNED -> "that key is being rolled";
                case SHARED -> "another signer shares it";
                case ENDING -> "it is being unsigned";
              });
      case Refusal.DsWithoutKey it ->
          new Text(
              Guards.SIGNED_ZONE,
              it.zone().toString(),
              "a key for one of the DS records " + joined(it.ds()),
              it.keys().isEmpty() ? "no key" : "the keys " + joined(it.keys()));
      case Refusal.DsStillCached it ->
          new Text(
              Guards.SIGNED_ZONE,
              it.zone().toString(),
              "no DS record in caches",
              "one that was published");
      case Refusal.EqualKeyTags it ->
          new Text(
              Rule.KEYS_IN_USE,
              it.zone().toString(),
              "a different tag for each key",
              it.tag() + " twice");
      case Refusal.UnsignsOtherSigner it ->
          new Text(Rule.KEYS_IN_USE, it.zone().toString(), "no other signer", "one");
      case Refusal.NoRollover it ->
          new Text(
              Rule.KEYS_IN_USE, it.zone().toString(), "a roll-over that can be cancelled", "none");
      case Refusal.DsNotAwaited it ->
          new Text(
              Rule.KEYS_IN_USE,
              it.zone().toString(),
              it.awaited().isEmpty()
                  ? "the deletion of the DS"
                  : "the DS of key " + joined(it.awaited()),
              "another confirmation");
      case Refusal.NoSecret it ->
          new Text(Rule.NO_SECRET, it.zone().toString(), "one secret at all nodes", it.problem());
      case Refusal.StaleReport it ->
          new Text(
              Rule.STALE_REPORT,
              it.name().toString(),
              "a generation above " + it.reported(),
              "generation " + it.offered());
      case Refusal.NoSuchTarget it ->
          new Text(
              Rule.NO_SUCH_TARGET,
              "target " + it.target(),
              "a target that was claimed for or reported",
              "none of this name");
      case Refusal.NoBackendReport it ->
          new Text(
              Rule.NO_BACKEND_REPORT,
              "planner " + it.planner(),
              "a report that has not expired",
              "none");
      case Refusal.NoSuchPlanner it ->
          new Text(
              Rule.NO_SUCH_PLANNER,
              "planner " + it.planner(),
              "a planner that has reported",
              "none");
      case Refusal.RequestIdReused it ->
          new Text(
              Rule.REQUEST_ID_REUSED,
              "request " + it.requestId(),
              "one body per request id",
              "another body, sent at " + it.firstSentAt());
      case Refusal.RequestForgotten it ->
          new Text(
              Rule.REQUEST_FORGOTTEN,
              it.requestId(),
              "a new request id",
              "one that was answered more than "
                  + it.keptMinutes()
                  + " minutes or "
                  + it.keptRequests()
                  + " requests ago");
      case Refusal.FormatNotYet it ->
          new Text(
              Rule.FORMAT_NOT_YET,
              it.command(),
              "format version " + it.needed() + " in use, which every member has to know",
              "version " + it.inUse() + " in use: " + it.waitingFor());
      case Refusal.RoleMissing it ->
          new Text(
              Rule.NOT_PERMITTED,
              it.caller().isEmpty() ? "a caller without a name" : it.caller(),
              "role "
                  + it.role()
                  + " over "
                  + it.area().map(Area::toString).orElse("everything that this is about"),
              roles(it.held()));
      case Refusal.PlanOfAnother it ->
          new Text(
              Rule.NOT_PERMITTED,
              it.caller(),
              "whoever opened plan " + it.plan() + ", " + it.opener(),
              "another");
      case Refusal.EnablerNotAdmin it ->
          new Text(
              Rule.ENABLER_NOT_ADMIN,
              "access",
              "role admin over the store, of the caller who enables it",
              (it.caller().isEmpty() ? "a caller" : it.caller()) + " without it");
      case Refusal.LastAdmin it ->
          new Text(
              Rule.LAST_ADMIN,
              it.principal().toString(),
              "an admin over the store while access is enabled",
              "no other");
      case Refusal.RoleNotGranted it ->
          new Text(
              Rule.ROLE_NOT_GRANTED,
              it.grant().principal().toString(),
              it.grant().toString(),
              roles(it.held()));
      case Refusal.TokenExists it ->
          new Text(
              Rule.TOKEN_EXISTS,
              "token " + it.token(),
              "an id of its own",
              "one added by " + it.addedBy());
      case Refusal.NoSuchToken it ->
          new Text(Rule.NO_SUCH_TOKEN, "token " + it.token(), "a token of this id", "none");
      case Refusal.TooManyOpenPlansOfCaller it ->
          new Text(
              Rule.TOO_MANY_OPEN_PLANS,
              "the store",
              "fewer than " + it.most() + " open plans of one caller",
              it.found() + " of " + it.caller());
      case Refusal.TooManyOpenPlans it ->
          new Text(
              Rule.TOO_MANY_OPEN_PLANS,
              "the store",
              "fewer than " + it.most() + " open plans",
              it.found() + " open");
      case Refusal.TooManySealedPlans it ->
          new Text(
              Rule.TOO_MANY_PLANS,
              "the store",
              "fewer than " + it.most() + " sealed plans",
              it.found() + " sealed");
      case Refusal.TooManyOctetsOfCaller it ->
          new Text(
              Rule.STAGED_OCTETS_OF_CALLER,
              "plan " + it.plan(),
              "at most " + it.most() + " octets in the open plans of one caller",
              it.found() + " of " + it.caller() + " with this chunk");
      case Refusal.TooManyOctets it ->
          new Text(
              Rule.STAGED_OCTETS,
              "plan " + it.plan(),
              "at most " + it.most() + " octets in all plans",
              it.found() + " with this chunk");
      case Refusal.PlanTooLarge it ->
          new Text(
              Rule.PLAN_SIZE,
              "plan " + it.plan(),
              "at most " + it.most() + " endpoints",
              it.found() + " with this chunk");
      case Refusal.TooManyRecordSets it ->
          new Text(
              Rule.ENDPOINT_SIZE,
              it.name().toString(),
              "at most " + it.most() + " record sets",
              Long.toString(it.found()));
      case Refusal.EndpointTooLarge it ->
          new Text(
              Rule.ENDPOINT_SIZE,
              it.name().toString(),
              "at most " + it.most() + " octets of record sets at one name",
              it.found() + " with this change");
      case Refusal.TooManyFrozenEndpoints it ->
          new Text(
              Rule.TOO_MANY_FREEZES,
              "the store",
              "at most " + it.most() + " frozen endpoints; unfreeze some",
              it.found() + " with these");
      case Refusal.TooManyFrozenZones it ->
          new Text(
              Rule.TOO_MANY_FREEZES,
              "the store",
              "at most " + it.most() + " frozen zones; unfreeze some",
              it.found() + " with these");
      case Refusal.TooManyGuardSettings it ->
          new Text(
              Rule.TOO_MANY_GUARD_SETTINGS,
              "zone " + it.zone(),
              "at most " + it.most() + " endpoints with guards of their own",
              it.found() + " with this one");
      case Refusal.TooManyTargets it ->
          new Text(
              Rule.TOO_MANY_TARGETS,
              "the store",
              "at most " + it.most() + " targets; forget some",
              it.found() + " with this");
      case Refusal.TooManyClaims it ->
          new Text(
              Rule.TOO_MANY_CLAIMS,
              "the store",
              "at most " + it.most() + " claims; clean up",
              it.found() + " with this");
      case Refusal.TooManyReports it ->
          new Text(
              Rule.TOO_MANY_REPORTS,
              "the store",
              "at most " + it.most() + " endpoints reported of all targets; forget some",
              it.found() + " with this");
      case Refusal.TooManyPlanners it ->
          new Text(
              Rule.TOO_MANY_PLANNERS,
              "the store",
              "at most " + it.most() + " planners that report backends",
              it.found() + " with this");
      case Refusal.TooManyChecks it ->
          new Text(
              Rule.TOO_MANY_CHECKS,
              "planner " + it.planner(),
              "at most " + it.most() + " health checks of one planner",
              it.found() + " with this");
      case Refusal.TooManyPlannerReports it ->
          new Text(
              Rule.TOO_MANY_PLANNER_REPORTS,
              "the store",
              "at most " + it.most() + " planners in the reports of planners",
              it.found() + " with this");
      case Refusal.TooManyPlannerEntries it ->
          new Text(
              Rule.TOO_MANY_PLANNER_REPORTS,
              "the store",
              "at most " + it.most() + " zones and names in the reports of planners",
              it.found() + " with this");
      case Refusal.TooManyOverrides it ->
          new Text(
              Rule.TOO_MANY_OVERRIDES,
              "the override",
              "at most " + it.most() + " overrides in force",
              it.found() + " already");
      case Refusal.TooManyNamesForEnactors it ->
          new Text(
              Rule.TOO_MANY_OVERRIDES,
              "the override",
              "at most " + it.most() + " names in overrides for enactors",
              it.found() + " with this one");
      case Refusal.TooManyGrants it ->
          new Text(
              Rule.TOO_MANY_GRANTS,
              "access",
              "at most " + it.most() + " roles granted",
              it.found() + " already");
      case Refusal.TooManyTokens it ->
          new Text(
              Rule.TOO_MANY_TOKENS,
              "access",
              "at most " + it.most() + " tokens",
              it.found() + " already");
      case Refusal.Unchecked it ->
          new Text(
              Rule.UNCHECKED,
              it.name().toString(),
              "a result of each new check",
              it.checks() + " without one");
      case Refusal.DeadAnswer it ->
          new Text(
              Guards.DEAD_ANSWER,
              it.name().toString(),
              "a working value for all clients that have one",
              "down: " + String.join(", ", it.dead()));
      case Refusal.Rejected it ->
          new Text(
              Rule.ROLLED_BACK,
              it.name().toString(),
              "no value that was rolled back",
              "%s as in plan %d".formatted(it.type(), it.plan()));
      case Refusal.NotNewer it ->
          new Text(
              Rule.STALE_FILES,
              "zone " + it.zone(),
              "the head or a newer version",
              it.standing().name().toLowerCase(Locale.ROOT).replace('_', ' '));
      case Refusal.VersionMissing it ->
          new Text(
              Rule.STALE_FILES,
              "plan " + it.generation(),
              "a version for each of its zones",
              "none, or that of other files");
      case Refusal.NoSuchSource it ->
          new Text(Rule.NO_SUCH_SOURCE, "source " + it.source(), "a known source", "none");
      case Refusal.SourceOfOthers it ->
          new Text(
              Rule.OTHER_SOURCE,
              "source " + it.source(),
              "the role planner at all its names",
              "a name without it");
      case Refusal.NameOfOtherSource it ->
          new Text(
              Rule.OTHER_SOURCE,
              it.name().toString(),
              "a name that no other source had first",
              "source " + it.source());
      case Refusal.TooManySources it ->
          new Text(
              Rule.TOO_MANY_SOURCES, "the caller", "at most " + it.most() + " sources", "more");
      case Refusal.StillAHost it ->
          new Text(
              Rule.RETIREMENT,
              it.name().toString(),
              "no MX, SRV, NS, HTTPS or SVCB record that points to it",
              "at least 1");
      case Refusal.StillInFiles it ->
          new Text(
              Rule.RETIREMENT,
              it.name().toString(),
              "a name that is in no plan files",
              "a source that has it");
      case Refusal.StillATarget it ->
          new Text(
              Rule.RETIREMENT,
              it.name().toString(),
              "no alias or name server that leads to it",
              "at least 1");
      case Refusal.OverRetirementBudget it ->
          new Text(
              Rule.RETIREMENT,
              it.name().toString(),
              "at most %d more deleted names".formatted(it.left()),
              String.valueOf(it.names()));
      case Refusal.TooManyRetirements it ->
          new Text(
              Rule.RETIREMENT,
              "zone " + it.zone(),
              "at most %d permissions".formatted(it.most()),
              String.valueOf(it.most() + 1));
    };
  }

  /// What the guard allows, such as `at least 1 address`.
  public static String limit(Violation violation) {
    return switch (violation) {
      case Violation.RunsOut it -> "at least 1 " + it.thing().words();
      case Violation.Hidden _ -> "no new delegation or DNAME that hides it";
      case Violation.TooFewAddresses it -> MinAddresses.limit(it.least());
      case Violation.TooManyRemoved it ->
          "at most " + it.percent() + " % of the addresses removed in one change";
      case Violation.RemovedTooFast it ->
          "at most "
              + it.percent()
              + " % of the addresses removed within "
              + DurationText.text(it.window());
      case Violation.TooManyChanged it ->
          "at most "
              + it.percent()
              + " % of the zone's endpoints changed at once"
              + orFloor(it.floor());
      case Violation.OverBudget it ->
          "at most %d %% of the zone's endpoints changed within %s%s"
              .formatted(it.percent(), DurationText.text(it.window()), orFloor(it.floor()));
      case Violation.StageFull it ->
          "at most %d endpoints changed in stage %d of %d"
              .formatted(it.room(), it.stage(), it.stages());
      case Violation.LargerThanStage it ->
          "at most %d endpoints changed in stage %d".formatted(it.room(), it.stage());
      case Violation.RollOutAborted _ -> "no aborted roll-out";
      case Violation.TtlOutOfRange it ->
          "TTLs of " + it.minSeconds() + " to " + it.maxSeconds() + " seconds";
      case Violation.OneFamily _ -> "both A and AAAA";
      case Violation.AddressNotAllowed it ->
          "addresses in "
              + it.allowed().stream().map(Network::toString).collect(Collectors.joining(", "));
    };
  }

  /// What the change would do instead.
  public static String figure(Violation violation) {
    return switch (violation) {
      case Violation.RunsOut it -> "0 would be left of " + it.live() + " now live";
      case Violation.Hidden it -> "one at " + it.by();
      case Violation.TooFewAddresses it -> it.left() + ", " + it.live() + " now";
      case Violation.TooManyRemoved it -> it.removed() + " of " + it.live();
      case Violation.RemovedTooFast it ->
          it.removed()
              + " of "
              + it.total()
              + ", "
              + it.removedEarlier()
              + " of them before this change";
      case Violation.TooManyChanged it -> it.endpoints() + " of " + it.answering();
      case Violation.OverBudget it ->
          "%d of %d, %d of them before this change"
              .formatted(it.spent() + it.endpoints(), it.answering(), it.spent());
      case Violation.StageFull it -> it.changed() + " before this change";
      case Violation.LargerThanStage it -> it.endpoints() + " in one step";
      case Violation.RollOutAborted it -> "roll-out " + it.rollout();
      case Violation.TtlOutOfRange it -> it.type() + " with " + it.ttlSeconds() + " seconds";
      case Violation.OneFamily it -> it.type() + " alone";
      case Violation.AddressNotAllowed it -> it.address();
    };
  }

  private static String place(Refusal.GuardBroken broken) {
    if (broken.changed().isEmpty()) {
      return "";
    }
    return Guards.OF_ZONES.contains(broken.rule())
        ? " in zone " + broken.name()
        : " at " + broken.name() + ", which changes with it";
  }

  private static String words(Refusal.Needed needed) {
    return switch (needed) {
      case ANY -> "a plan";
      case OPEN -> "an open plan";
      case SEALED -> "a sealed plan";
    };
  }

  private static String described(Freeze freeze) {
    Change by = freeze.by();
    return "%s frozen by %s at %s: %s"
        .formatted(
            freeze.area(),
            by.author(),
            by.at().truncatedTo(ChronoUnit.SECONDS),
            by.reason().isEmpty() ? "no reason given" : by.reason());
  }

  private static String generations(List<Long> kept) {
    return kept.isEmpty() ? "no such endpoint" : "generations " + joined(kept);
  }

  private static String roles(List<Grant> held) {
    return held.isEmpty() ? "no role" : joined(held);
  }

  private static String joined(List<?> values) {
    return values.stream().map(Object::toString).collect(Collectors.joining(", "));
  }

  private static String orFloor(OptionalInt floor) {
    return floor.isPresent() ? " (floor " + floor.getAsInt() + ")" : "";
  }
}
