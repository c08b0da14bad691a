package dev.holdfast.protocol.state;

import dev.holdfast.access.Area;
import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.guard.Guard;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Stored;
import dev.holdfast.signing.Stage;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.zone.Serial;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The reason why a command, or one endpoint of a command, was refused. Each cause has a record,
/// and programs decide by that record and its fields. The server's `RefusalText` writes the
/// sentence for people.
///
/// From format 6 on, replies and audit entries store the records. Earlier formats store only the
/// [Text] of a refusal. [FixedTexts] has those texts.
///
/// The API shows the names of these records and of their fields, so do not rename them.
public sealed interface Refusal {

  /// This refusal as the four texts that the API has for every cause.
  default Text text() {
    return FixedTexts.of(this);
  }

  /// The name of the rule: a constant of [Rule], or the name of a guard.
  default String rule() {
    return text().rule();
  }

  /// The endpoint that was refused. It is empty if the subject is anything else, such as a plan,
  /// and for a refusal of which only the [Text] was stored.
  default Optional<DomainName> endpoint() {
    return this instanceof OfEndpoint it ? Optional.of(it.name()) : Optional.empty();
  }

  /// Marks a cause whose subject is the endpoint `name`.
  interface OfEndpoint {
    DomainName name();
  }

  /// The thing that was refused, in words for people. Programs use [#endpoint] or the record's
  /// fields.
  default String subject() {
    return text().subject();
  }

  /// The four texts in one line, as audit entries have them before format 6.
  default String message() {
    Text text = text();
    return "%s at %s: the rule asks for %s; found %s"
        .formatted(text.rule(), text.subject(), text.limit(), text.figure());
  }

  /// A refusal that was stored before format 6. Its cause is not known, and nothing may parse it.
  ///
  /// @param limit what the rule allows
  /// @param figure what was found instead
  @Stored(1)
  record Text(String rule, String subject, String limit, String figure) implements Refusal {}

  /// Replaces a [Text] for a caller who may not read all names that the text could contain.
  @Stored(2)
  record Withheld(String rule, String subject) implements Refusal {}

  // The fence and plans.

  @Stored(3)
  record StaleGeneration(DomainName name, long live, long offered) implements Refusal, OfEndpoint {}

  @Stored(4)
  record PlanNotFound(long plan, Needed needed, long lastGeneration) implements Refusal {
    /// Whether the generation was drawn, so that a plan may have had it.
    public boolean wasDrawn() {
      return plan >= 1 && plan <= lastGeneration;
    }
  }

  @Stored(5)
  record PlanNotOpen(long plan) implements Refusal {}

  @Stored(6)
  record PlanNotSealed(long plan) implements Refusal {}

  @Stored(7)
  record PlanCleaned(long plan, Needed needed, Instant at) implements Refusal {}

  @Stored(8)
  record PlanHeld(long plan) implements Refusal {}

  @Stored(9)
  record PlanClaimed(long plan) implements Refusal {}

  @Stored(10)
  record ChunkGap(long plan, int expected, int chunk) implements Refusal {}

  @Stored(11)
  record EndpointTwice(DomainName name, long plan, int chunk) implements Refusal, OfEndpoint {}

  @Stored(12)
  record PlanEmpty(long plan) implements Refusal {}

  @Stored(13)
  record DigestMismatch(long plan, Digest staged, Digest given) implements Refusal {}

  @Stored(14)
  record CountMismatch(
      long plan, long endpoints, long recordSets, long givenEndpoints, long givenRecordSets)
      implements Refusal {}

  @Stored(15)
  record NotAsReviewed(long plan, Digest reviewed, Digest found) implements Refusal {}

  @Stored(16)
  record NotInPlan(DomainName name, long plan) implements Refusal, OfEndpoint {}

  /// The command leaves out a name of an atomic plan, or needs the plan to be live already.
  @Stored(152)
  @Since(Feature.ATOMIC_PLANS)
  record PartOfAtomicPlan(long plan) implements Refusal {}

  /// The store has abandoned an atomic plan, because a newer write came first at one of its names.
  @Stored(153)
  @Since(Feature.ATOMIC_PLANS)
  record AtomicPlanOvertaken(long plan, Instant at) implements Refusal {}

  @Stored(154)
  @Since(Feature.ATOMIC_PLANS)
  record PlanOfImport(long plan) implements Refusal {}

  /// @param plan the waiting plan that brings `parent`
  @Stored(155)
  @Since(Feature.PARENTS_FIRST)
  record WaitsForParent(DomainName name, DomainName parent, long plan)
      implements Refusal, OfEndpoint {}

  /// The new name would hide a wildcard from `held`, which waits for its own address.
  @Stored(156)
  @Since(Feature.PARENTS_FIRST)
  record WouldHideWildcard(DomainName name, DomainName held) implements Refusal, OfEndpoint {}

  // Rollbacks.

  /// @param kept the generations that the endpoint has, newest first; none if it does not exist
  @Stored(17)
  record NoEarlierContents(DomainName name, List<Long> kept) implements Refusal, OfEndpoint {}

  /// @param kept the generations that the endpoint has, newest first; none if it does not exist
  @Stored(18)
  record NotInHistory(DomainName name, long generation, List<Long> kept)
      implements Refusal, OfEndpoint {}

  /// The plan to roll back is live nowhere. From format 6 on the cause is [PlanChangedNothing].
  @Stored(19)
  record PlanNotLive() implements Refusal {}

  /// No endpoint has contents that the plan to roll back gave it.
  @Stored(20)
  record PlanChangedNothing() implements Refusal {}

  // Record sets and guards.

  /// The caller expected the endpoint to hold nothing.
  @Stored(21)
  record RecordSetsPresent(DomainName name, long live) implements Refusal, OfEndpoint {}

  /// The caller expected the endpoint to hold something.
  @Stored(22)
  record RecordSetsAbsent(DomainName name) implements Refusal, OfEndpoint {}

  /// @param live absent if the endpoint holds nothing
  @Stored(23)
  record OtherGeneration(DomainName name, long expected, Optional<Long> live)
      implements Refusal, OfEndpoint {}

  @Stored(24)
  record BadRecordSet(DomainName name, String problem) implements Refusal, OfEndpoint {}

  @Stored(25)
  record CnameNotAlone(DomainName name, String problem) implements Refusal, OfEndpoint {}

  @Stored(26)
  record CnameAtApex(DomainName name) implements Refusal, OfEndpoint {}

  /// @param name the endpoint or zone that the guard protects. An override has to name it
  /// @param changed in an independent enactment, the endpoint whose change would affect `name`, for
  ///   example the target of an alias. It is absent if that endpoint is `name` itself
  @Stored(27)
  record GuardBroken(
      DomainName name, Guard.Violation violation, SetBy setBy, Optional<DomainName> changed)
      implements Refusal {
    /// This refusal as the result of the change of `owner`.
    public GuardBroken reportedAt(DomainName owner) {
      return name.equals(owner)
          ? this
          : new GuardBroken(name, violation, setBy, Optional.of(owner));
    }

    @Override
    public String rule() {
      return violation.rule();
    }

    @Override
    public Optional<DomainName> endpoint() {
      return Optional.of(changed.orElse(name));
    }

    @Override
    public String subject() {
      return changed.orElse(name).toString();
    }
  }

  @Stored(130)
  record NoRunningRollOut(DomainName zone) implements Refusal {}

  @Stored(131)
  record NoAbortedRollOut(DomainName zone) implements Refusal {}

  @Stored(132)
  record StaleVerdict(DomainName zone, long step, long presentStep) implements Refusal {}

  @Stored(133)
  record NeedsApproval(DomainName zone) implements Refusal {}

  @Stored(134)
  record GateDecides(DomainName zone) implements Refusal {}

  @Stored(135)
  record StageNotDue(DomainName zone, Instant dueAt) implements Refusal {}

  @Stored(136)
  record NotResumed(DomainName zone, long rollout) implements Refusal {}

  @Stored(91)
  record NoSuchDrain(long drain) implements Refusal {}

  @Stored(92)
  record TooManyDrains(long most, long found) implements Refusal {}

  @Stored(138)
  @Since(Feature.FAIR_SHARES)
  record TooManyDrainsOfCaller(long most, long found) implements Refusal {}

  @Stored(28)
  record UnknownGuard(String guard, List<String> liftable) implements Refusal {}

  @Stored(29)
  record OverrideUnknown(long override) implements Refusal {}

  @Stored(30)
  record OverrideUsedUp(long override) implements Refusal {}

  @Stored(31)
  record OverrideExpired(long override, Instant expiredAt, Instant at) implements Refusal {}

  // Freezes.

  /// @param name the endpoint or zone that the command would change
  @Stored(32)
  record Frozen(DomainName name, Freeze freeze) implements Refusal, OfEndpoint {}

  @Stored(33)
  record AlreadyFrozen(Freeze freeze) implements Refusal {}

  @Stored(34)
  record NotFrozen(Area area) implements Refusal {}

  // Zones.

  @Stored(35)
  record NoSuchZone(DomainName zone) implements Refusal {}

  @Stored(36)
  record InNoZone(DomainName name) implements Refusal, OfEndpoint {}

  @Stored(37)
  record ZoneExists(DomainName zone) implements Refusal {}

  @Stored(38)
  record ZoneOverlap(DomainName zone, DomainName outerZone, DomainName hidden) implements Refusal {}

  @Stored(39)
  record NoNameServer(DomainName zone) implements Refusal {}

  @Stored(40)
  record ZoneNotEmpty(DomainName zone, int answering) implements Refusal {}

  /// @param foundIn the zone that holds the name instead, if there is one
  @Stored(41)
  record OutsideZone(DomainName name, DomainName zone, Optional<DomainName> foundIn)
      implements Refusal, OfEndpoint {}

  // Zones that are signed elsewhere.

  @Stored(42)
  record VoidsSignatures(DomainName name, DomainName zone) implements Refusal, OfEndpoint {}

  @Stored(120)
  record DropsVariants(DomainName name, RecordType type) implements Refusal, OfEndpoint {}

  @Stored(43)
  record SerialBehind(DomainName zone, Serial last, Serial offered) implements Refusal {}

  @Stored(44)
  record NotInSignedFile(DomainName name) implements Refusal, OfEndpoint {}

  @Stored(45)
  record BadSignatures(DomainName zone, String problem) implements Refusal {}

  /// The nodes were to sign the zone with a key that resolvers do not trust. Keys stand as tags.
  @Stored(46)
  record KeyNotTrusted(DomainName zone, int key, List<Integer> published) implements Refusal {}

  @Stored(47)
  record TooManyOtherKeys(DomainName zone, int most, int algorithm, int found) implements Refusal {}

  /// A key of another signer has a different algorithm than the keys of the nodes.
  @Stored(48)
  record OtherAlgorithm(DomainName zone, int most, int algorithm, int key, int keyAlgorithm)
      implements Refusal {}

  // Zones that the nodes sign.

  @Stored(49)
  record NotSigned(DomainName zone) implements Refusal {}

  @Stored(50)
  record SignedAlready(DomainName zone) implements Refusal {}

  /// The zone to delete has not been unsigned.
  @Stored(51)
  record StillSigned(DomainName zone) implements Refusal {}

  @Stored(52)
  record OtherValidity(DomainName zone, long seconds, long givenSeconds) implements Refusal {}

  @Stored(53)
  record KeyStepUnderWay(DomainName zone, Stage.Kind stage) implements Refusal {}

  /// No DS record of the parent would fit a key that signs the zone's keys. Both lists have tags.
  @Stored(100)
  record DsWithoutKey(DomainName zone, List<Integer> ds, List<Integer> keys) implements Refusal {
    /// The apex of the zone, or its side in the parent if a write there is refused.
    @Override
    public Optional<DomainName> endpoint() {
      return Optional.of(zone);
    }
  }

  /// The parent has no DS record any more, but resolvers may still have one in their caches.
  @Stored(101)
  record DsStillCached(DomainName zone) implements Refusal {}

  @Stored(102)
  record EqualKeyTags(DomainName zone, int tag) implements Refusal {}

  @Stored(103)
  record UnsignsOtherSigner(DomainName zone) implements Refusal {}

  @Stored(104)
  record NoRollover(DomainName zone) implements Refusal {}

  /// An operator has confirmed something other than what the zone asks of its parent.
  ///
  /// @param awaited the tag of the key whose DS the zone asks for; empty if it asks for none
  @Stored(105)
  record DsNotAwaited(DomainName zone, List<Integer> awaited) implements Refusal {}

  @Stored(54)
  record NoSecret(DomainName zone, String problem) implements Refusal {}

  // Reports of enactors and planners.

  @Stored(55)
  record StaleReport(DomainName name, long reported, long offered) implements Refusal, OfEndpoint {}

  @Stored(56)
  record NoSuchTarget(String target) implements Refusal {}

  @Stored(57)
  record NoBackendReport(String planner) implements Refusal {}

  @Stored(58)
  record NoSuchPlanner(String planner) implements Refusal {}

  // Requests.

  @Stored(59)
  record RequestIdReused(String requestId, Instant firstSentAt) implements Refusal {}

  @Stored(60)
  record RequestForgotten(String requestId, long keptMinutes, int keptRequests)
      implements Refusal {}

  @Stored(61)
  record FormatNotYet(String command, int needed, int inUse, String waitingFor)
      implements Refusal {}

  // Access.

  /// @param area where the caller lacks the role; absent if `Permissions#disclosed` has hidden it
  /// @param held the first few roles that the caller has
  @Stored(62)
  record RoleMissing(String caller, Role role, Optional<Area> area, List<Grant> held)
      implements Refusal {}

  @Stored(63)
  record PlanOfAnother(String caller, long plan, String opener) implements Refusal {}

  @Stored(64)
  record EnablerNotAdmin(String caller) implements Refusal {}

  @Stored(65)
  record LastAdmin(Principal principal) implements Refusal {}

  @Stored(66)
  record RoleNotGranted(Grant grant, List<Grant> held) implements Refusal {}

  @Stored(67)
  record TokenExists(String token, String addedBy) implements Refusal {}

  @Stored(68)
  record NoSuchToken(String token) implements Refusal {}

  // One cause for each Limit. The field `most` is its value, and `found` is the count that was
  // refused.

  @Stored(69)
  record TooManyOpenPlansOfCaller(String caller, long most, long found) implements Refusal {}

  @Stored(70)
  record TooManyOpenPlans(long most, long found) implements Refusal {}

  @Stored(71)
  record TooManySealedPlans(long most, long found) implements Refusal {}

  @Stored(72)
  record TooManyOctetsOfCaller(long plan, String caller, long most, long found)
      implements Refusal {}

  @Stored(73)
  record TooManyOctets(long plan, long most, long found) implements Refusal {}

  @Stored(74)
  record PlanTooLarge(long plan, long most, long found) implements Refusal {}

  @Stored(75)
  record TooManyRecordSets(DomainName name, long most, long found) implements Refusal, OfEndpoint {}

  @Stored(76)
  record EndpointTooLarge(DomainName name, long most, long found) implements Refusal, OfEndpoint {}

  @Stored(77)
  record TooManyFrozenEndpoints(long most, long found) implements Refusal {}

  @Stored(78)
  record TooManyFrozenZones(long most, long found) implements Refusal {}

  @Stored(79)
  record TooManyGuardSettings(DomainName zone, long most, long found) implements Refusal {}

  @Stored(80)
  record TooManyTargets(long most, long found) implements Refusal {}

  @Stored(81)
  record TooManyClaims(long most, long found) implements Refusal {}

  @Stored(82)
  record TooManyReports(long most, long found) implements Refusal {}

  @Stored(83)
  record TooManyPlanners(long most, long found) implements Refusal {}

  @Stored(84)
  record TooManyChecks(String planner, long most, long found) implements Refusal {}

  @Stored(85)
  record TooManyPlannerReports(long most, long found) implements Refusal {}

  @Stored(86)
  record TooManyPlannerEntries(long most, long found) implements Refusal {}

  @Stored(87)
  record TooManyOverrides(long most, long found) implements Refusal {}

  @Stored(88)
  record TooManyNamesForEnactors(long most, long found) implements Refusal {}

  @Stored(89)
  record TooManyGrants(long most, long found) implements Refusal {}

  @Stored(90)
  record TooManyTokens(long most, long found) implements Refusal {}

  /// The plan waits at the name until planners have checked its new backends.
  @Stored(137)
  @Since(Feature.DEFINITIONS)
  record Unchecked(DomainName name, int checks) implements Refusal, OfEndpoint {}

  /// The plan waits at the name until one of the backends that it would answer with works.
  ///
  /// @param dead the first few of those backends
  @Stored(150)
  @Since(Feature.WORKING_ANSWERS)
  record DeadAnswer(DomainName name, List<String> dead) implements Refusal, OfEndpoint {}

  /// The plan would bring a value that the rollback of `plan` has rejected.
  @Stored(151)
  @Since(Feature.ONE_UNDO)
  record Rejected(DomainName name, String type, long plan, String author)
      implements Refusal, OfEndpoint {}

  @Stored(142)
  @Since(Feature.SOURCES)
  record NotNewer(DomainName zone, String source, VersionComparison standing) implements Refusal {}

  @Stored(143)
  @Since(Feature.SOURCES)
  record VersionMissing(long generation) implements Refusal {}

  @Stored(144)
  @Since(Feature.SOURCES)
  record NoSuchSource(String source, Optional<DomainName> zone) implements Refusal {}

  @Stored(145)
  @Since(Feature.SOURCES)
  record SourceOfOthers(String source) implements Refusal {}

  @Stored(146)
  @Since(Feature.SOURCES)
  record NameOfOtherSource(DomainName name, String source) implements Refusal, OfEndpoint {}

  @Stored(147)
  @Since(Feature.SOURCES)
  record TooManySources(int most) implements Refusal {}

  @Stored(148)
  @Since(Feature.SOURCES)
  record StillAHost(DomainName name) implements Refusal, OfEndpoint {}

  @Stored(149)
  @Since(Feature.SOURCES)
  record StillInFiles(DomainName name) implements Refusal, OfEndpoint {}

  @Stored(139)
  @Since(Feature.RETIREMENT)
  record StillATarget(DomainName name) implements Refusal, OfEndpoint {}

  /// @param names how many the command would delete under the same permission
  @Stored(140)
  @Since(Feature.RETIREMENT)
  record OverRetirementBudget(DomainName name, int budget, Duration window, int left, int names)
      implements Refusal, OfEndpoint {}

  @Stored(141)
  @Since(Feature.RETIREMENT)
  record TooManyRetirements(DomainName zone, int most) implements Refusal {}

  /// The stage in which a command needs its plan.
  enum Needed {
    ANY,
    OPEN,
    SEALED
  }

  /// Where the guard that refused was switched on.
  enum SetBy {
    /// The guard has no setting, and is always on.
    DEFAULT,
    ZONE,
    ENDPOINT
  }
}
