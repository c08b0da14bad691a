package dev.holdfast.server.translation.refusal;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.contract.Plural;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Change;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.guard.DurationText;
import dev.holdfast.guard.Guard.Violation;
import dev.holdfast.guard.Guards;
import dev.holdfast.mapping.Advice;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.source.VersionComparison;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/// Writes refusals as sentences for people: what is wrong, the values, the rule, and the next step.
///
/// These sentences are never stored, so their wording may change.
public final class RefusalText {

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm 'UTC'");
  private static final DateTimeFormatter DATE_AND_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'");

  // The next steps that several causes share.
  private static final String LIST_PLANS = "'holdfast plan list' shows the plans";
  private static final String RELEASE_PLAN =
      "Wait until the claim expires, or forget the target with 'holdfast target forget TARGET'";
  private static final String NOTHING_TO_ROLL_BACK = "There is nothing to roll back";
  private static final String READ_AGAIN =
      "Read the name again, and retry if the change still applies";
  private static final String NEVER_FITS = "A change of this size can never fit. ";
  private static final String CREATE_ZONE = "Create or import the zone first";
  private static final String SIGN_AGAIN =
      "Sign the zone again and import it, or grant an override that names the zone";
  private static final String LEAVE_OUT = "Leave the name out, or import it into its own zone";
  private static final String LIST_ROLES = "'holdfast access list' shows who has which role";
  private static final String UNSIGN = "Unsign it first, with 'holdfast zone unsign'";

  /// @param showsRule whether the name of the rule follows `problem`
  /// @param nextStep empty if it is not known
  private record Sentence(String problem, boolean showsRule, String nextStep) {

    Sentence then(String step) {
      return new Sentence(problem, showsRule, step);
    }

    Sentence until(String time) {
      return new Sentence(problem + " until " + time, showsRule, nextStep);
    }

    Sentence withoutRule() {
      return new Sentence(problem, false, nextStep);
    }

    /// Adds the value of the limit that was reached, and takes the next step from that limit.
    Sentence over(Limit limit, long most) {
      return new Sentence(problem + "; the limit is " + most, showsRule, limit.remedy());
    }
  }

  private final LocalDate today;

  /// When the refused change would pass, for a refusal that does not store that time.
  private final Optional<Instant> fitsAt;

  /// @param now times of the same day are written without a date
  RefusalText(Instant now) {
    this(now, Optional.empty());
  }

  private RefusalText(Instant now, Optional<Instant> fitsAt) {
    this.fitsAt = fitsAt;
    this.today = LocalDate.ofInstant(now, ZoneOffset.UTC);
  }

  /// What is wrong, and what the caller can do.
  public static String of(Refusal refusal) {
    return new RefusalText(Instant.now()).withNextStep(refusal);
  }

  /// As [#of(Refusal)], and with the end of the wait if `state` shows it.
  public static String of(Refusal refusal, State state) {
    return new RefusalText(Instant.now(), WaitEnds.of(refusal, state))
        .withNextStep(asWorded(refusal, state));
  }

  /// A put of a CNAME at an apex is refused for the NS records beside it, which cannot be left out.
  private static Refusal asWorded(Refusal refusal, State state) {
    return refusal instanceof Refusal.CnameNotAlone it && state.zones().find(it.name()).isPresent()
        ? new Refusal.CnameAtApex(it.name())
        : refusal;
  }

  /// Only what is wrong, and the end of the wait if `state` shows it.
  public static String withoutNextStep(Refusal refusal, State state) {
    RefusalText text = new RefusalText(Instant.now(), WaitEnds.of(refusal, state));
    return withRule(text.sentence(refusal), refusal);
  }

  /// Only what is wrong.
  public static String withoutNextStep(Refusal refusal) {
    return withRule(new RefusalText(Instant.now()).sentence(refusal), refusal);
  }

  /// Only what the caller can do; empty if that is not known.
  public static String nextStep(Refusal refusal) {
    return new RefusalText(Instant.now()).sentence(refusal).nextStep();
  }

  String withNextStep(Refusal refusal) {
    Sentence sentence = sentence(refusal);
    String problem = withRule(sentence, refusal);
    return sentence.nextStep().isEmpty()
        ? problem
        : problem + (problem.endsWith(".") ? " " : ". ") + sentence.nextStep();
  }

  private static String withRule(Sentence sentence, Refusal refusal) {
    return sentence.problem() + (sentence.showsRule() ? " (" + refusal.rule() + ")" : "");
  }

  private Sentence sentence(Refusal refusal) {
    return switch (refusal) {
      case Refusal.Text it -> text("%s", it.message()).withoutRule();
      case Refusal.Withheld it ->
          text("%s was refused", it.subject())
              .then("A reader of the whole store can see the details");

      // The fence and plans.
      case Refusal.StaleGeneration it ->
          text(
                  "%s is at generation %d already, and generation %d is not newer",
                  it.name(), it.live(), it.offered())
              .then("Drop this change, or open a new plan and enact that");
      case Refusal.PlanNotFound it when it.wasDrawn() ->
          text("there is no plan %d", it.plan()).then(LIST_PLANS);
      case Refusal.PlanNotFound it ->
          text("there is no plan %d; the last generation is %d", it.plan(), it.lastGeneration())
              .then(LIST_PLANS);
      case Refusal.PlanNotOpen it ->
          text("plan %d is sealed already, and a sealed plan does not change", it.plan())
              .then("Open a new plan for other record sets");
      case Refusal.PlanNotSealed it ->
          text("plan %d is still open", it.plan()).then("Seal it first");
      case Refusal.PlanCleaned it ->
          text("the record sets of plan %d were deleted at %s", it.plan(), time(it.at()))
              .then("Open a new plan, or roll back to a version in the history");
      case Refusal.PlanHeld it ->
          text("an external provider holds plan %d", it.plan()).then(RELEASE_PLAN);
      case Refusal.PlanClaimed it ->
          text("an external provider has claimed plan %d", it.plan()).then(RELEASE_PLAN);
      case Refusal.ChunkGap it ->
          text(
                  "plan %d needs chunk %d next, and got chunk %d",
                  it.plan(), it.expected(), it.chunk())
              .then("Stage the chunks before it first");
      case Refusal.EndpointTwice it ->
          text("chunk %d of plan %d names %s a second time", it.chunk(), it.plan(), it.name())
              .then("Open a new plan that has each name only once");
      case Refusal.PlanEmpty it ->
          text("plan %d has no names", it.plan())
              .then("Stage its record sets, or leave it to cleanup");
      case Refusal.DigestMismatch it ->
          text("plan %d has digest %s, not %s", it.plan(), it.staged(), it.given())
              .then(
                  "Stage it again as a new plan, and seal it with the digest that staging"
                      + " returned");
      case Refusal.CountMismatch it ->
          text(
                  "plan %d has %d {name|names} and %d record {set|sets}, not %d and %d",
                  it.plan(),
                  it.endpoints(),
                  it.recordSets(),
                  it.givenEndpoints(),
                  it.givenRecordSets())
              .then("Stage it again as a new plan, and seal it with the right counts");
      case Refusal.NotAsReviewed it ->
          text("plan %d or the live record sets have changed since the review", it.plan())
              .then("Review it again, and enact it with the new digest");
      case Refusal.NotInPlan it ->
          text("plan %d does not contain %s", it.plan(), it.name())
              .then("Give only names that are in the plan");

      case Refusal.NotNewer it ->
          text(
                  "the files of zone %s are not newer than those that the store has from source %s",
                  it.zone(), it.source())
              .then(stepFor(it.standing()));
      case Refusal.VersionMissing it ->
          text(
                  "plan %d is not sealed with a version for each zone of the files with which it was opened",
                  it.generation())
              .then("Open and seal it with the same source and commit");
      case Refusal.NoSuchSource it ->
          text(
                  "the store has no source %s%s",
                  it.source(), it.zone().map(zone -> " in zone " + zone).orElse(""))
              .then("'holdfast source list' shows the sources");
      case Refusal.SourceOfOthers it ->
          text("source %s has names at which the client lacks the role planner", it.source())
              .then("Choose another name with --source, or ask for the role");
      case Refusal.NameOfOtherSource it ->
          text("%s belongs to source %s", it.name(), it.source())
              .then("Remove the name from the files of one of the two sources");
      case Refusal.TooManySources it ->
          text("the client has created %d sources, which is the limit", it.most())
              .then("Remove unused ones with 'holdfast source forget'");
      case Refusal.StillAHost it ->
          text("%s is the target of a live MX, SRV, NS, HTTPS or SVCB record", it.name())
              .then("Change or delete the records that point to it first");
      case Refusal.StillInFiles it ->
          text(
                  "%s is not known to have left the plan files, so the permission to retire names does not cover it",
                  it.name())
              .then("Remove it from the files, or run 'holdfast drift' to check their planners");
      case Refusal.StillATarget it ->
          text("%s is the target of a live alias, or a name server of its zone", it.name())
              .then("Change or delete the records that lead to it first");
      case Refusal.OverRetirementBudget it when it.names() > it.budget() ->
          text(
                  "%s is one of %d names that the change deletes, which can never fit into the budget of %d within %s",
                  it.name(), it.names(), it.budget(), DurationText.text(it.window()))
              .then(
                  "Delete fewer names in one change, or raise the budget with 'holdfast retire allow'");
      case Refusal.OverRetirementBudget it ->
          text(
                  "%s is beyond the budget for deletions: %d of %d within %s remain, and the change needs %d%s",
                  it.name(),
                  it.left(),
                  it.budget(),
                  DurationText.text(it.window()),
                  it.names(),
                  endOfWait())
              .then("Wait, or raise the budget with 'holdfast retire allow'");
      case Refusal.TooManyRetirements it ->
          text(
                  "zone %s has %d permissions to retire names, which is the limit",
                  it.zone(), it.most())
              .then("Replace some of them by one for a shorter suffix");
      case Refusal.Unchecked it ->
          text(
                  "%s waits for the first results of its new health checks; %d {is|are} missing",
                  it.name(), it.checks())
              .then("A planner of the zone makes these checks, and enactors then try again");
      case Refusal.PartOfAtomicPlan it ->
          text("plan %d is atomic, so none of its names goes live before all of them do", it.plan())
              .then(
                  "'holdfast plan diff %d' shows what holds it, and 'holdfast plan enact %d' enacts all of it"
                      .formatted(it.plan(), it.plan()));
      case Refusal.AtomicPlanOvertaken it ->
          text(
                  "atomic plan %d was abandoned and is live nowhere, because a newer change came first at one of its names",
                  it.plan())
              .then("Submit its files again with 'holdfast plan submit'");
      case Refusal.PlanOfImport it ->
          text(
                  "plan %d belongs to the import of a zone, and only that import makes it live",
                  it.plan())
              .then(
                  "If the import has failed, run 'holdfast plan abandon %d' and import the zone again"
                      .formatted(it.plan()));
      case Refusal.WaitsForParent it ->
          text(
                  "%s waits for its parent %s of plan %d, which must go live first",
                  it.name(), it.parent(), it.plan())
              .then(
                  Advice.command(
                      "Enactors add it after the parent. 'holdfast plan diff %d %s' shows what holds the parent",
                      it.plan(), it.parent()));
      case Refusal.WouldHideWildcard it ->
          text(
                  "%s waits, because it would hide the wildcard that answers for %s while that name is held",
                  it.name(), it.held())
              .then(
                  Advice.command(
                      "Enactors add both names together. 'holdfast explain %s' shows what holds that name",
                      it.held()));
      case Refusal.DeadAnswer it ->
          text(
                  "%s keeps its working answer, because the plan would leave clients with only backends that are down: %s",
                  it.name(), String.join(", ", it.dead()))
              .then("The plan goes live by itself when they work");

      // Rollbacks.
      case Refusal.Rejected it ->
          text(
                  "%s would get the %s records of plan %d, which %s has rolled back",
                  it.name(), it.type(), it.plan(), it.author())
              .then(
                  Advice.command(
                      "Correct the plan. If the records are right after all, run 'holdfast records give-back %s'",
                      it.name()));
      case Refusal.NoEarlierContents it when it.kept().isEmpty() -> neverExisted(it.name());
      case Refusal.NoEarlierContents it ->
          text("%s has no earlier record sets", it.name()).then(NOTHING_TO_ROLL_BACK);
      case Refusal.NotInHistory it when it.kept().isEmpty() -> neverExisted(it.name());
      case Refusal.NotInHistory it ->
          text(
                  "generation %d is not in the history of %s, which has generations %s",
                  it.generation(), it.name(), list(it.kept()))
              .then("Choose one of these generations");
      case Refusal.PlanNotLive _ ->
          text("the plan is not live at any name").then(NOTHING_TO_ROLL_BACK);
      case Refusal.PlanChangedNothing _ ->
          text("no name has records that this plan changed")
              .then("'holdfast records history NAME' shows what changed a name");

      // Record sets and guards.
      case Refusal.RecordSetsPresent it ->
          text("%s has record sets already, of generation %d", it.name(), it.live())
              .then(READ_AGAIN);
      case Refusal.RecordSetsAbsent it -> text("%s has no record sets", it.name()).then(READ_AGAIN);
      case Refusal.OtherGeneration it when it.live().isEmpty() ->
          text("%s has no record sets, and generation %d was expected", it.name(), it.expected())
              .then(READ_AGAIN);
      case Refusal.OtherGeneration it ->
          text(
                  "%s is at generation %d, and generation %d was expected",
                  it.name(), it.live().get(), it.expected())
              .then(READ_AGAIN);
      case Refusal.BadRecordSet it ->
          text("%s cannot have these record sets: %s", it.name(), it.problem())
              .then("Change the name's record sets");
      case Refusal.CnameNotAlone it ->
          text("%s cannot have these record sets: %s", it.name(), it.problem())
              .then("Leave the CNAME or the other record sets out");
      case Refusal.CnameAtApex it ->
          text("%s is the apex of its zone and cannot have a CNAME", it.name())
              .then("Use an ALIAS in a plan file");
      case Refusal.GuardBroken it -> guard(it);
      case Refusal.UnknownGuard it ->
          text(
                  "%s is not a guard that an override can lift; those are %s",
                  it.guard(), list(it.liftable()))
              .then("Name only those");
      case Refusal.NoSuchDrain it ->
          text("drain %d is not in force", it.drain())
              .then("'holdfast drains' lists the drains in force");
      case Refusal.TooManyDrainsOfCaller it ->
          text("%d of your drains would be in force", it.found())
              .over(Limit.DRAINS_OF_CALLER, it.most());
      case Refusal.TooManyDrains it ->
          text("%d drains would be in force", it.found()).over(Limit.DRAINS, it.most());
      case Refusal.OverrideUnknown it ->
          text("there is no override %d", it.override())
              .then("'holdfast override list' shows the overrides");
      case Refusal.OverrideUsedUp it ->
          text("override %d has no uses left", it.override()).then("Grant a new one");
      case Refusal.OverrideExpired it ->
          text("override %d expired at %s", it.override(), time(it.expiredAt()))
              .then("Grant a new one");

      // Rollouts.
      case Refusal.NoRunningRollOut it ->
          text("no such rollout is running in zone %s", it.zone()).then(showRollOut(it.zone()));
      case Refusal.NoAbortedRollOut it ->
          text("no such aborted rollout holds zone %s", it.zone()).then(showRollOut(it.zone()));
      case Refusal.StaleVerdict it ->
          text(
                  "the gate's result is for step %d, and the rollout of zone %s is at step %d",
                  it.step(), it.zone(), it.presentStep())
              .then(showRollOut(it.zone()));
      case Refusal.NeedsApproval it ->
          text("the stages of zone %s need an operator's approval", it.zone())
              .then(Advice.command("Run 'holdfast rollout approve %s'", it.zone()));
      case Refusal.GateDecides it ->
          text("a gate decides about the stages of zone %s, and not an operator", it.zone())
              .then("Wait for the gate, or grant %s an override".formatted(it.zone()));
      case Refusal.StageNotDue it ->
          text("the stage of zone %s has to wait", it.zone())
              .until(time(it.dueAt().plusSeconds(60).minusNanos(1)))
              .then("Approve it then, or grant %s an override".formatted(it.zone()));
      case Refusal.NotResumed it ->
          text("zone %s holds its plans, because rollout %d was aborted", it.zone(), it.rollout())
              .then(Advice.command("Run 'holdfast rollout resume %s' first", it.zone()));

      // Freezes.
      case Refusal.Frozen it ->
          text("%s", FreezeText.refuses(it.freeze(), it.name(), frozenBy(it.freeze())))
              .withoutRule()
              .then(FreezeText.afterRefusal(it.freeze()));
      case Refusal.AlreadyFrozen it ->
          text("%s", FreezeText.exists(it.freeze(), frozenBy(it.freeze())))
              .withoutRule()
              .then(FreezeText.END_BEFORE_NEXT);
      case Refusal.NotFrozen it -> text("%s", FreezeText.missing(it.area())).then(FreezeText.LIST);

      // Zones.
      case Refusal.NoSuchZone it -> text("there is no zone %s", it.zone()).then(CREATE_ZONE);
      case Refusal.InNoZone it -> text("no zone holds %s", it.name()).then(CREATE_ZONE);
      case Refusal.ZoneExists it ->
          text("zone %s exists already", it.zone()).then("Change it by a plan, or import into it");
      case Refusal.ZoneOverlap it ->
          text(
                  "a new zone %s would hide %s, which zone %s answers",
                  it.zone(), it.hidden(), it.outerZone())
              .then("Delegate %s in the zone above first".formatted(it.zone()));
      case Refusal.NoNameServer it ->
          text("zone %s would have no name server", it.zone()).then("Add its NS records");
      case Refusal.ZoneNotEmpty it ->
          text("zone %s has %d {name|names} with live records", it.zone(), it.answering())
              .then("Retire its names first, or grant %s an override".formatted(it.zone()));
      case Refusal.OutsideZone it when it.foundIn().isEmpty() ->
          text("%s is not in zone %s", it.name(), it.zone()).then(LEAVE_OUT);
      case Refusal.OutsideZone it ->
          text("%s is in zone %s, not in zone %s", it.name(), it.foundIn().get(), it.zone())
              .then(LEAVE_OUT);

      // Zones that are signed elsewhere.
      case Refusal.VoidsSignatures it ->
          text(
                  "a change of %s would invalidate the signatures of zone %s, and"
                      + " resolvers would reject all of it",
                  it.name(), it.zone())
              .then(SIGN_AGAIN);
      case Refusal.DropsVariants it ->
          text(
                  "%s %s has variants for some subnets or locations, and the change would replace it with records that have none",
                  it.name(), it.type())
              .then(
                  "Change it with a plan file that has its rules, or grant an override to drop the variants");
      case Refusal.SerialBehind it ->
          text(
                  "the signed zone %s has serial %s, and secondaries have %s already",
                  it.zone(), it.offered(), it.last())
              .then(SIGN_AGAIN);
      case Refusal.NotInSignedFile it ->
          text("%s answers, and the signed zone lacks it", it.name())
              .then("Add it and sign the zone again, or replace the whole zone");
      case Refusal.BadSignatures it ->
          text("resolvers would reject zone %s: %s", it.zone(), it.problem()).then(SIGN_AGAIN);
      case Refusal.KeyNotTrusted it ->
          text(
                  "%s is signed with the keys %s, and resolvers would reject key %d",
                  it.zone(), list(it.published()), it.key())
              .then(
                  "Give its private keys with --ksk and --zsk, or sign beside the present"
                      + " signer with --shared");
      case Refusal.TooManyOtherKeys it ->
          text(
                  "%s can publish %d keys of another signer, all of algorithm %d; it has %d keys",
                  it.zone(), it.most(), it.algorithm(), it.found())
              .then("Remove the keys that the other signer no longer uses");
      case Refusal.OtherAlgorithm it ->
          text(
                  "%s can publish %d keys of another signer, all of algorithm %d; it has"
                      + " key %d of algorithm %d",
                  it.zone(), it.most(), it.algorithm(), it.key(), it.keyAlgorithm())
              .then(
                  "Roll the zone to algorithm 8, 13 or 15 at that signer, and sign with the same");

      // Zones that the nodes sign.
      case Refusal.NotSigned it ->
          text("Holdfast does not sign %s", it.zone()).then("'holdfast zone sign' signs it");
      case Refusal.SignedAlready it ->
          text("%s is signed already, with other keys or another algorithm", it.zone())
              .then("Replace its keys with 'holdfast zone roll', which also takes --algorithm");
      case Refusal.StillSigned it ->
          text("%s is signed, and its parent may have a DS", it.zone()).then(UNSIGN);
      case Refusal.OtherValidity it ->
          text(
                  "%s is signed with a validity of %d s, and the request assumes %d s",
                  it.zone(), it.seconds(), it.givenSeconds())
              .then("Look at the settings with 'holdfast zone signing', and repeat the command");
      case Refusal.KeyStepUnderWay it ->
          text("no key of %s can be rolled: %s", it.zone(), it.text().figure())
              .then("'holdfast zone signing' shows the next step");
      case Refusal.DsWithoutKey it ->
          text(
                  "resolvers would reject zone %s: its parent's DS names key %s, and %s",
                  it.zone().plain(),
                  list(it.ds()),
                  it.keys().isEmpty()
                      ? "the zone would not be signed"
                      : "its keys would be signed by key " + list(it.keys()))
              .then(
                  "Correct or delete the DS record first, or grant an override that names %s"
                      .formatted(it.zone().plain()));
      case Refusal.DsStillCached it ->
          text("resolvers may still have the DS record of %s, and would reject the zone", it.zone())
              .then(
                  "Unsign it without --now, or grant an override that names %s"
                      .formatted(it.zone()));
      case Refusal.EqualKeyTags it ->
          text(
                  "two keys of %s would have the tag %d, and some resolvers try only one of them",
                  it.zone(), it.tag())
              .then("Use another key");
      case Refusal.UnsignsOtherSigner it ->
          text(
                  "another signer shares %s, and unsigning would ask the parent to delete its DS"
                      + " record too",
                  it.zone())
              .then(
                  "Add --now to leave the zone to that signer, or first run 'holdfast zone sign"
                      + " --alone'");
      case Refusal.NoRollover it ->
          text("%s has no such rollover, or its old key is already withdrawn", it.zone())
              .then("'holdfast zone signing' shows the keys");
      case Refusal.DsNotAwaited it ->
          text("%s asks its parent for %s, and nothing else", it.zone(), it.text().limit())
              .then("'holdfast zone signing' shows the next step");
      case Refusal.NoSecret it ->
          text("the keys of %s need the cluster's secret, and %s", it.zone(), it.problem())
              .then(
                  "Configure the same secret file on all nodes; 'openssl rand -hex 32'"
                      + " makes its content");

      // Reports of enactors and planners.
      case Refusal.StaleReport it ->
          text(
                  "the target has reported generation %d of %s already, and generation %d"
                      + " is older",
                  it.reported(), it.name(), it.offered())
              .then("Drop the report");
      case Refusal.NoSuchTarget it ->
          text("there is no target %s", it.target())
              .then("'holdfast target list' shows the targets");
      case Refusal.NoBackendReport it ->
          text("the last report of planner %s has expired", it.planner())
              .then("Send the report in full");
      case Refusal.NoSuchPlanner it ->
          text("planner %s has no report in the store", it.planner())
              .then("List the planners with 'holdfast drift'");

      // Requests.
      case Refusal.RequestIdReused it ->
          text(
                  "request %s was sent with other contents at %s",
                  it.requestId(), time(it.firstSentAt()))
              .then("Make a new request id for each new request");
      case Refusal.RequestForgotten it ->
          text(
                  "request %s was answered more than %d minutes or %d requests ago, and"
                      + " its outcome is forgotten",
                  it.requestId(), it.keptMinutes(), it.keptRequests())
              .then(
                  "Check the live records before you make the change again, under a"
                      + " new request id");
      case Refusal.FormatNotYet it ->
          text(
                  "%s needs format version %d, and the cluster uses version %d: %s",
                  it.command(), it.needed(), it.inUse(), it.waitingFor())
              .then("Upgrade the members that run an older release");

      // Access.
      case Refusal.RoleMissing it ->
          text(
                  "%s needs the role %s%s, and has %s",
                  caller(it.caller()),
                  it.role(),
                  over(it),
                  it.held().isEmpty() ? "no role" : "only " + list(it.held()))
              .then(
                  it.role() == Role.OPERATOR
                          && it.held().stream().anyMatch(grant -> grant.role() == Role.WRITER)
                      ? "A writer only puts and deletes records, and uses no override but those for"
                          + " DHCP leases. Ask an operator to make this change"
                      : "An admin of that scope can grant the role");
      case Refusal.PlanOfAnother it ->
          text(
                  "%s cannot add to plan %d, which %s opened",
                  caller(it.caller()), it.plan(), caller(it.opener()))
              .then("Open a plan of your own");
      case Refusal.EnablerNotAdmin it ->
          text(
                  "only an admin of the whole store can enable access control, and %s is not one",
                  caller(it.caller()))
              .then("Grant yourself the role admin over the whole store first");
      case Refusal.LastAdmin it ->
          text("%s is the last admin of the whole store", it.principal())
              .then("Grant somebody else the role first, or disable access first");
      case Refusal.RoleNotGranted it when it.held().isEmpty() ->
          text("%s has no role", it.grant().principal()).then(LIST_ROLES);
      case Refusal.RoleNotGranted it ->
          text(
                  "%s does not have the role %s, but %s",
                  it.grant().principal(), it.grant(), list(it.held()))
              .then(LIST_ROLES);
      case Refusal.TokenExists it ->
          text("token %s exists already; %s added it", it.token(), caller(it.addedBy()))
              .then("Choose another id, or revoke that one first");
      case Refusal.NoSuchToken it ->
          text("there is no token %s", it.token()).then("List the tokens to see which exist");

      // Limits.
      case Refusal.TooManyOpenPlansOfCaller it ->
          text("%s has %d open {plan|plans}", caller(it.caller()), it.found())
              .over(Limit.OPEN_PLANS_OF_CALLER, it.most());
      case Refusal.TooManyOpenPlans it ->
          text("%d plans are open", it.found()).over(Limit.OPEN_PLANS, it.most());
      case Refusal.TooManySealedPlans it ->
          text("the store keeps %d sealed plans", it.found()).over(Limit.SEALED_PLANS, it.most());
      case Refusal.TooManyOctetsOfCaller it ->
          text("the open plans of %s would have %d bytes", caller(it.caller()), it.found())
              .over(Limit.STAGED_OCTETS_OF_CALLER, it.most());
      case Refusal.TooManyOctets it ->
          text("all plans together would have %d bytes", it.found())
              .over(Limit.STAGED_OCTETS, it.most());
      case Refusal.PlanTooLarge it ->
          text("plan %d would have %d names", it.plan(), it.found())
              .over(Limit.PLAN_ENDPOINTS, it.most());
      case Refusal.TooManyRecordSets it ->
          text("%s would have %d record sets", it.name(), it.found())
              .over(Limit.RECORD_SETS, it.most());
      case Refusal.EndpointTooLarge it ->
          text("the record sets of %s would have %d bytes", it.name(), it.found())
              .over(Limit.ENDPOINT_OCTETS, it.most());
      case Refusal.TooManyFrozenEndpoints it ->
          text("%d names would be frozen", it.found()).over(Limit.FROZEN_ENDPOINTS, it.most());
      case Refusal.TooManyFrozenZones it ->
          text("%d zones would be frozen", it.found()).over(Limit.FROZEN_ZONES, it.most());
      case Refusal.TooManyGuardSettings it ->
          text("%d names of zone %s would have guards of their own", it.found(), it.zone())
              .over(Limit.GUARDED_ENDPOINTS, it.most());
      case Refusal.TooManyTargets it ->
          text("there would be %d targets", it.found()).over(Limit.TARGETS, it.most());
      case Refusal.TooManyClaims it ->
          text("there would be %d claims on plans", it.found()).over(Limit.CLAIMS, it.most());
      case Refusal.TooManyReports it ->
          text("targets would report %d names", it.found()).over(Limit.REPORTS, it.most());
      case Refusal.TooManyPlanners it ->
          text("%d planners would report backends", it.found()).over(Limit.PLANNERS, it.most());
      case Refusal.TooManyChecks it ->
          text("planner %s would report %d health checks", it.planner(), it.found())
              .over(Limit.CHECKS, it.most());
      case Refusal.TooManyPlannerReports it ->
          text("%d planners would report drift", it.found())
              .over(Limit.REPORTING_PLANNERS, it.most());
      case Refusal.TooManyPlannerEntries it ->
          text("the reports of planners would hold %d entries", it.found())
              .over(Limit.PLANNER_ENTRIES, it.most());
      case Refusal.TooManyOverrides it ->
          text("%d overrides are in force", it.found()).over(Limit.OVERRIDES, it.most());
      case Refusal.TooManyNamesForEnactors it ->
          text("the overrides for enactors would have %d names", it.found())
              .over(Limit.NAMES_FOR_ENACTORS, it.most());
      case Refusal.TooManyGrants it ->
          text("%d roles are granted", it.found()).over(Limit.GRANTS, it.most());
      case Refusal.TooManyTokens it ->
          text("there are %d tokens", it.found()).over(Limit.TOKENS, it.most());
    };
  }

  private Sentence guard(Refusal.GuardBroken broken) {
    DomainName name = broken.name();
    String setting = broken.setBy() == Refusal.SetBy.ENDPOINT ? "its own setting" : "the zone";
    String changeIt = "Change the name's record sets, or grant %s an override".formatted(name);
    Sentence sentence =
        switch (broken.violation()) {
          case Violation.RunsOut it ->
              text("%s would have no %s left; it has %d now", name, it.thing().words(), it.live())
                  .then("Give it another answer, or grant %s an override".formatted(name));
          case Violation.Hidden it ->
              text("a new delegation or DNAME at %s would hide %s", it.by(), name)
                  .then("Move %s away first, or grant it an override".formatted(name));
          case Violation.TooFewAddresses it ->
              text(
                      "%s would have %d {address|addresses}; %s requires %d",
                      name, it.left(), setting, it.least())
                  .then(changeIt);
          case Violation.TooManyRemoved it ->
              text(
                      "%s would lose %d of %d {address|addresses} at once; %s allows %d %%",
                      name, it.removed(), it.live(), setting, it.percent())
                  .then(changeIt);
          case Violation.RemovedTooFast it ->
              text(
                      "%s would lose %d of %d {address|addresses} within %s, %d of them before this change; %s allows %d %%%s",
                      name,
                      it.removed(),
                      it.total(),
                      DurationText.text(it.window()),
                      it.removedEarlier(),
                      setting,
                      it.percent(),
                      endOfWait())
                  .then(
                      it.fitsLater()
                          ? "Wait until the earlier removals no longer count, or grant %s an override"
                              .formatted(name)
                          : NEVER_FITS
                              + "Remove fewer addresses, or grant %s an override".formatted(name));
          case Violation.TooManyChanged it ->
              text(
                      "%d of %d {name|names} of zone %s would change together; the"
                          + " zone allows %d %%%s",
                      it.endpoints(), it.answering(), name, it.percent(), orFloor(it.floor()))
                  .then(
                      NEVER_FITS
                          + "Check that this is meant; if it is, grant %s an override"
                              .formatted(name));
          case Violation.OverBudget it when it.endpoints() == 0 ->
              text(
                      "zone %s has had %d {change|changes} within %s, which is over its budget of %d %% of %d {name|names}%s, so no name may be deleted",
                      name,
                      it.spent(),
                      DurationText.text(it.window()),
                      it.percent(),
                      it.answering(),
                      orFloor(it.floor()))
                  .until(time(it.fitsAt().plusSeconds(60).minusNanos(1)))
                  .then("Wait until then, or grant %s an override".formatted(name));
          case Violation.OverBudget it ->
              text(
                      "zone %s has had %d {change|changes} within %s, and %d more would exceed its budget of %d %% of %d {name|names}%s",
                      name,
                      it.spent(),
                      DurationText.text(it.window()),
                      it.endpoints(),
                      it.percent(),
                      it.answering(),
                      orFloor(it.floor()))
                  .until(time(it.fitsAt().plusSeconds(60).minusNanos(1)))
                  .then("Wait until then, or grant %s an override".formatted(name));
          case Violation.StageFull it ->
              text(
                      "zone %s is in stage %d of %d of a rollout, which allows %d {change|changes} and has had %d",
                      name, it.stage(), it.stages(), it.room(), it.changed())
                  .then(
                      Advice.command(
                          "Enactors continue when the gate has passed; 'holdfast rollout show %s' shows it",
                          name));
          case Violation.LargerThanStage it ->
              text(
                      "%d {name|names} of zone %s would change in one step; stage %d of its rollouts allows %d",
                      it.endpoints(), name, it.stage(), it.room())
                  .then(
                      "Split the change, enact the plan name by name, or grant %s an override"
                          .formatted(name));
          case Violation.RollOutAborted it ->
              text("zone %s holds its plans, because rollout %d was aborted", name, it.rollout())
                  .then(
                      Advice.command(
                          "Correct or abandon the plan, and then run 'holdfast rollout resume %s'",
                          name));
          case Violation.TtlOutOfRange it ->
              text(
                      "the TTL of %s at %s would be %d {second|seconds}; %s allows %d"
                          + " to %d seconds",
                      TypeText.print(it.type()),
                      name,
                      it.ttlSeconds(),
                      setting,
                      it.minSeconds(),
                      it.maxSeconds())
                  .then(changeIt);
          case Violation.OneFamily it ->
              text(
                      "%s would have addresses of type %s only; %s requires both A and AAAA",
                      name, it.type(), setting)
                  .then(changeIt);
          case Violation.AddressNotAllowed it ->
              text(
                      "%s would have the address %s; %s allows addresses in %s",
                      name, it.address(), setting, list(it.allowed()))
                  .then(changeIt);
        };
    return broken
        .changed()
        .filter(_ -> !Guards.OF_ZONES.contains(broken.rule()))
        .map(changed ->
            text("%s changes with %s: %s", name, changed, sentence.problem())
                .then(sentence.nextStep()))
        .orElse(sentence);
  }

  /// The time is rounded up, so that the change passes in the minute that is shown.
  private String endOfWait() {
    return fitsAt
        .map(at -> ", so the change has to wait until " + time(at.plusSeconds(60).minusNanos(1)))
        .orElse("");
  }

  private static String orFloor(OptionalInt floor) {
    return floor.isPresent() ? " or its floor of " + floor.getAsInt() : "";
  }

  private static String showRollOut(DomainName zone) {
    return Advice.command("Run 'holdfast rollout show %s' to see where it stands", zone);
  }

  private static Sentence neverExisted(DomainName name) {
    return text("%s never had record sets", name)
        .then("List the record sets to see which names exist");
  }

  /// The end of a sentence about a freeze. The name of the rule is left out after it, because it
  /// would look like a part of the author's reason.
  private String frozenBy(Freeze freeze) {
    Change by = freeze.by();
    return "by %s at %s%s"
        .formatted(
            caller(by.author()), time(by.at()), by.reason().isEmpty() ? "" : ": " + by.reason());
  }

  private String time(Instant instant) {
    OffsetDateTime time = instant.atOffset(ZoneOffset.UTC);
    return time.format(time.toLocalDate().equals(today) ? TIME : DATE_AND_TIME);
  }

  private static String caller(String name) {
    return name.isEmpty() ? "an anonymous client" : name;
  }

  /// The area of a missing role, as the words that follow the role.
  private static String over(Refusal.RoleMissing missing) {
    return missing
        .area()
        .map(area -> area instanceof Area.Nowhere ? "" : " over " + area)
        .orElse(" over all names in the request");
  }

  private static String list(List<?> values) {
    return values.stream().map(Object::toString).collect(Collectors.joining(", "));
  }

  private static Sentence text(String format, Object... values) {
    return new Sentence(Plural.format(format, values), true, "");
  }

  private static String stepFor(VersionComparison comparison) {
    return switch (comparison) {
      case DIVERGED ->
          "Check out the newest commit of the source's production branch, or merge it; 'holdfast source list' shows that branch";
      case CONTESTED, OUTVOTED ->
          "Commit the change to the production branch, or give it to all planners; 'holdfast drift' shows their versions";
      case AT_HEAD, NEWER, CHOSEN, BEHIND, NOT_COMPARABLE, FORBIDDEN, HEAD_MOVED ->
          "Update the files; 'holdfast source list' shows the version that the store has";
    };
  }
}
