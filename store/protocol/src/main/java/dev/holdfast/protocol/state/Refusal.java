package dev.holdfast.protocol.state;

import dev.holdfast.access.Area;
import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.Guards;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Stored;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.source.Standing;
import dev.holdfast.zone.Serial;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// The reason why a command, or one endpoint of a command, was refused. Each cause has a record,
/// and programs decide by that record and its fields. The server's `RefusalText` writes the
/// sentence for people.
///
/// From format 6 on, replies and audit entries store the records. Earlier formats store only the
/// [Text] of a refusal. That text is part of the checksum which members of different releases
/// compare, so the wording in the `text` methods must never change.
///
/// The API shows the names of these records and of their fields, so do not rename them.
public sealed interface Refusal {

  /// This refusal as the four texts that the API has for every cause.
  Text text();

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
  record Text(String rule, String subject, String limit, String figure) implements Refusal {
    @Override
    public Text text() {
      return this;
    }
  }

  /// Replaces a [Text] for a caller who may not read all names that the text could contain.
  @Stored(2)
  record Withheld(String rule, String subject) implements Refusal {
    @Override
    public Text text() {
      return new Text(rule, subject, "", "");
    }
  }

  // The fence and plans.

  @Stored(3)
  record StaleGeneration(DomainName name, long live, long offered) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.STALE_GENERATION,
          name.toString(),
          "a generation above " + live,
          "generation " + offered);
    }
  }

  @Stored(4)
  record PlanNotFound(long plan, Needed needed, long lastGeneration) implements Refusal {
    /// Whether the generation was drawn, so that a plan may have had it.
    public boolean wasDrawn() {
      return plan >= 1 && plan <= lastGeneration;
    }

    @Override
    public Text text() {
      return new Text(
          Rule.PLAN_NOT_FOUND,
          "plan " + plan,
          needed.words,
          wasDrawn()
              ? "no plan kept under this generation"
              : "a generation never drawn; the last is " + lastGeneration);
    }
  }

  @Stored(5)
  record PlanNotOpen(long plan) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.PLAN_NOT_OPEN, "plan " + plan, "an open plan", "it sealed already");
    }
  }

  @Stored(6)
  record PlanNotSealed(long plan) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.PLAN_NOT_SEALED, "plan " + plan, "a sealed plan", "it still open");
    }
  }

  @Stored(7)
  record PlanCleaned(long plan, Needed needed, Instant at) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.PLAN_CLEANED, "plan " + plan, needed.words, "cleaned up at " + at);
    }
  }

  @Stored(8)
  record PlanHeld(long plan) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.PLAN_NEEDED,
          "plan " + plan,
          "a plan that no outside target holds or has claimed",
          "one that is held");
    }
  }

  @Stored(9)
  record PlanClaimed(long plan) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.PLAN_NEEDED,
          "plan " + plan,
          "a plan that no outside target holds or has claimed",
          "one that is claimed");
    }
  }

  @Stored(10)
  record ChunkGap(long plan, int expected, int chunk) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.CHUNK_GAP, "plan " + plan, "chunk " + expected + " next", "chunk " + chunk);
    }
  }

  @Stored(11)
  record EndpointTwice(DomainName name, long plan, int chunk) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.ENDPOINT_TWICE,
          name.toString(),
          "each endpoint once in a plan",
          "it again in chunk " + chunk + " of plan " + plan);
    }
  }

  @Stored(12)
  record PlanEmpty(long plan) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.PLAN_EMPTY, "plan " + plan, "at least 1 endpoint", "none staged");
    }
  }

  @Stored(13)
  record DigestMismatch(long plan, Digest staged, Digest given) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.DIGEST_MISMATCH,
          "plan " + plan,
          "the digest of what was staged, " + staged,
          given.toString());
    }
  }

  @Stored(14)
  record CountMismatch(
      long plan, long endpoints, long recordSets, long givenEndpoints, long givenRecordSets)
      implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.COUNT_MISMATCH,
          "plan " + plan,
          endpoints + " endpoints and " + recordSets + " record sets, as staged",
          givenEndpoints + " and " + givenRecordSets);
    }
  }

  @Stored(15)
  record NotAsReviewed(long plan, Digest reviewed, Digest found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.NOT_AS_REVIEWED,
          "plan " + plan,
          "plan and live state to be as reviewed, digest " + reviewed,
          "digest " + found);
    }
  }

  @Stored(16)
  record NotInPlan(DomainName name, long plan) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.NOT_IN_PLAN,
          name.toString(),
          "an endpoint that plan " + plan + " names",
          "it not named");
    }
  }

  // Roll-backs.

  /// @param kept the generations that the endpoint has, newest first; none if it does not exist
  @Stored(17)
  record NoEarlierContents(DomainName name, List<Long> kept) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.NOT_IN_HISTORY,
          name.toString(),
          "contents that were live before",
          generations(kept));
    }
  }

  /// @param kept the generations that the endpoint has, newest first; none if it does not exist
  @Stored(18)
  record NotInHistory(DomainName name, long generation, List<Long> kept)
      implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.NOT_IN_HISTORY,
          name.toString(),
          "generation " + generation + " in its history",
          generations(kept));
    }
  }

  /// The plan to roll back is live nowhere. From format 6 on the cause is [PlanChangedNothing].
  @Stored(19)
  record PlanNotLive() implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.NOT_LIVE, "the roll-back", "at least 1 endpoint that is live from the plan", "none");
    }
  }

  /// No endpoint has contents that the plan to roll back gave it.
  @Stored(20)
  record PlanChangedNothing() implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.NOT_LIVE,
          "the roll-back",
          "at least 1 endpoint that the plan changed and nothing has changed since",
          "none");
    }
  }

  // Record sets and guards.

  /// The caller expected the endpoint to hold nothing.
  @Stored(21)
  record RecordSetsPresent(DomainName name, long live) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.PRECONDITION, name.toString(), "no record set here", "live generation " + live);
    }
  }

  /// The caller expected the endpoint to hold something.
  @Stored(22)
  record RecordSetsAbsent(DomainName name) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(Rule.PRECONDITION, name.toString(), "some record set here", "no record set");
    }
  }

  /// @param live absent if the endpoint holds nothing
  @Stored(23)
  record OtherGeneration(DomainName name, long expected, Optional<Long> live)
      implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.PRECONDITION,
          name.toString(),
          "live generation " + expected,
          live.map(generation -> "live generation " + generation).orElse("no record set"));
    }
  }

  @Stored(24)
  record BadRecordSet(DomainName name, String problem) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.BAD_RECORD_SET, name.toString(), "record sets that can stand together", problem);
    }
  }

  @Stored(25)
  record CnameNotAlone(DomainName name, String problem) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Guards.CNAME_ALONE, name.toString(), "record sets that can stand together", problem);
    }
  }

  @Stored(26)
  record CnameAtApex(DomainName name) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(Guards.CNAME_ALONE, name.toString(), "no CNAME at a zone's apex", "a CNAME");
    }
  }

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

    @Override
    public Text text() {
      return new Text(violation.rule(), subject(), violation.limit() + place(), violation.figure());
    }

    private String place() {
      if (changed.isEmpty()) {
        return "";
      }
      return Guards.OF_ZONES.contains(rule())
          ? " in zone " + name
          : " at " + name + ", which changes with it";
    }
  }

  @Stored(130)
  record NoRunningRollOut(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.NO_SUCH_ROLLOUT, "zone " + zone, "a running roll-out", "none");
    }
  }

  @Stored(131)
  record NoAbortedRollOut(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.NO_SUCH_ROLLOUT, "zone " + zone, "an aborted roll-out", "none");
    }
  }

  @Stored(132)
  record StaleVerdict(DomainName zone, long step, long presentStep) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.STALE_VERDICT, "zone " + zone, "a verdict on step " + presentStep, "step " + step);
    }
  }

  @Stored(133)
  record NeedsApproval(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.STALE_VERDICT, "zone " + zone, "an approval", "the answer of a gate");
    }
  }

  @Stored(134)
  record GateDecides(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(RollOutPolicy.RULE, "zone " + zone, "the answer of a gate", "an approval");
    }
  }

  @Stored(135)
  record StageNotDue(DomainName zone, Instant dueAt) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          RollOutPolicy.RULE, "zone " + zone, "no approval before " + dueAt, "an earlier one");
    }
  }

  @Stored(136)
  record NotResumed(DomainName zone, long rollout) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.NOT_RESUMED, "zone " + zone, "no aborted roll-out", "roll-out " + rollout);
    }
  }

  @Stored(91)
  record NoSuchDrain(long drain) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.NO_SUCH_DRAIN, "drain " + drain, "a drain in force", "none of this id");
    }
  }

  @Stored(92)
  record TooManyDrains(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_DRAINS, "the store", "at most " + most + " drains", found + " with this");
    }
  }

  @Stored(138)
  @Since(Feature.FAIR_SHARES)
  record TooManyDrainsOfCaller(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_DRAINS, "the caller", "at most " + most + " drains", found + " with this");
    }
  }

  @Stored(28)
  record UnknownGuard(String guard, List<String> liftable) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.UNKNOWN_GUARD,
          "the override",
          "guards that can be lifted: " + joined(liftable),
          guard);
    }
  }

  @Stored(29)
  record OverrideUnknown(long override) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.OVERRIDE_UNKNOWN, "override " + override, "an override in force", "none of this id");
    }
  }

  @Stored(30)
  record OverrideUsedUp(long override) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.OVERRIDE_USED_UP,
          "override " + override,
          "one of the uses it was granted",
          "none left");
    }
  }

  @Stored(31)
  record OverrideExpired(long override, Instant expiredAt, Instant at) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.OVERRIDE_EXPIRED, "override " + override, "use before " + expiredAt, "it is " + at);
    }
  }

  // Freezes.

  /// @param name the endpoint or zone that the command would change
  @Stored(32)
  record Frozen(DomainName name, Freeze freeze) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(Rule.FROZEN, name.toString(), "no freeze in force", described(freeze));
    }
  }

  @Stored(33)
  record AlreadyFrozen(Freeze freeze) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.ALREADY_FROZEN, freeze.area().toString(), "it not frozen", described(freeze));
    }
  }

  @Stored(34)
  record NotFrozen(Area area) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.NOT_FROZEN, area.toString(), "a freeze of exactly this", "none");
    }
  }

  // Zones.

  @Stored(35)
  record NoSuchZone(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.NO_SUCH_ZONE, zone.toString(), "a zone of this name", "none");
    }
  }

  @Stored(36)
  record InNoZone(DomainName name) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(Rule.NO_SUCH_ZONE, name.toString(), "a zone that holds it", "none");
    }
  }

  @Stored(37)
  record ZoneExists(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.ZONE_EXISTS, zone.toString(), "a zone that does not exist yet", "it existing");
    }
  }

  @Stored(38)
  record ZoneOverlap(DomainName zone, DomainName outerZone, DomainName hidden) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.ZONE_OVERLAP,
          zone.toString(),
          "no answering endpoint of " + outerZone + " at or below it, or a delegation",
          hidden.toString());
    }
  }

  @Stored(39)
  record NoNameServer(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.ZONE_NEEDS_NAME_SERVER, zone.toString(), "at least 1 NS record at the apex", "none");
    }
  }

  @Stored(40)
  record ZoneNotEmpty(DomainName zone, int answering) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.ZONE_NOT_EMPTY,
          zone.toString(),
          "no endpoint that answers, or an override",
          answering + " that answer");
    }
  }

  /// @param foundIn the zone that holds the name instead, if there is one
  @Stored(41)
  record OutsideZone(DomainName name, DomainName zone, Optional<DomainName> foundIn)
      implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.OUTSIDE_ZONE,
          name.toString(),
          "a name in zone " + zone,
          foundIn.map(other -> "one in zone " + other).orElse("one in no zone"));
    }
  }

  // Zones that are signed elsewhere.

  @Stored(42)
  record VoidsSignatures(DomainName name, DomainName zone) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Guards.SIGNED_ZONE,
          name.toString(),
          "an import of " + zone + " with new signatures, or an override at " + zone,
          "a change that makes resolvers reject all of the zone");
    }
  }

  @Stored(120)
  record DropsVariants(DomainName name, RecordType type) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Guards.KEEP_VARIANTS,
          name.toString(),
          "variants in the record set that replaces " + type,
          "none");
    }
  }

  @Stored(43)
  record SerialBehind(DomainName zone, Serial last, Serial offered) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Guards.SIGNED_ZONE,
          zone.toString(),
          "a signed zone with serial " + last + " or later",
          offered.toString());
    }
  }

  @Stored(44)
  record NotInSignedFile(DomainName name) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Guards.SIGNED_ZONE,
          name.toString(),
          "the signed file to have it, or an import that replaces it",
          "it missing");
    }
  }

  @Stored(45)
  record BadSignatures(DomainName zone, String problem) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Guards.SIGNED_ZONE, zone.toString(), "signatures that resolvers accept", problem);
    }
  }

  /// The nodes were to sign the zone with a key that resolvers do not trust. Keys stand as tags.
  @Stored(46)
  record KeyNotTrusted(DomainName zone, int key, List<Integer> published) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Guards.SIGNED_ZONE,
          zone.toString(),
          "the keys that sign it: " + joined(published),
          "key " + key);
    }
  }

  @Stored(47)
  record TooManyOtherKeys(DomainName zone, int most, int algorithm, int found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Guards.SIGNED_ZONE,
          zone.toString(),
          "at most " + most + " other keys, of algorithm " + algorithm,
          found + " keys");
    }
  }

  /// A key of another signer has a different algorithm than the keys of the nodes.
  @Stored(48)
  record OtherAlgorithm(DomainName zone, int most, int algorithm, int key, int keyAlgorithm)
      implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Guards.SIGNED_ZONE,
          zone.toString(),
          "at most " + most + " other keys, of algorithm " + algorithm,
          "key " + key + " of algorithm " + keyAlgorithm);
    }
  }

  // Zones that the nodes sign.

  @Stored(49)
  record NotSigned(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.NOT_SIGNED, zone.toString(), "a zone that the nodes sign", "none");
    }
  }

  @Stored(50)
  record SignedAlready(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.KEYS_IN_USE, zone.toString(), "a zone without keys", "keys");
    }
  }

  /// The zone to delete has not been unsigned.
  @Stored(51)
  record StillSigned(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.KEYS_IN_USE, zone.toString(), "an unsigned zone", "keys");
    }
  }

  @Stored(52)
  record OtherValidity(DomainName zone, long seconds, long givenSeconds) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.KEYS_IN_USE, zone.toString(), "the validity " + seconds + " s", givenSeconds + " s");
    }
  }

  @Stored(53)
  record KeyStepUnderWay(DomainName zone, Stage.Kind stage) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.KEYS_IN_USE,
          zone.toString(),
          "no other step under way",
          switch (stage) {
            case STARTING -> "its signing has only begun";
            case SIGNED -> "that key is being rolled";
            case SHARED -> "another signer shares it";
            case ENDING -> "it is being unsigned";
          });
    }
  }

  /// No DS record of the parent would fit a key that signs the zone's keys. Both lists have tags.
  @Stored(100)
  record DsWithoutKey(DomainName zone, List<Integer> ds, List<Integer> keys) implements Refusal {
    /// The apex of the zone, or its side in the parent if a write there is refused.
    @Override
    public Optional<DomainName> endpoint() {
      return Optional.of(zone);
    }

    @Override
    public Text text() {
      return new Text(
          Guards.SIGNED_ZONE,
          zone.toString(),
          "a key for one of the DS records " + joined(ds),
          keys.isEmpty() ? "no key" : "the keys " + joined(keys));
    }
  }

  /// The parent has no DS record any more, but resolvers may still have one in their caches.
  @Stored(101)
  record DsStillCached(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Guards.SIGNED_ZONE, zone.toString(), "no DS record in caches", "one that was published");
    }
  }

  @Stored(102)
  record EqualKeyTags(DomainName zone, int tag) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.KEYS_IN_USE, zone.toString(), "a different tag for each key", tag + " twice");
    }
  }

  @Stored(103)
  record UnsignsOtherSigner(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.KEYS_IN_USE, zone.toString(), "no other signer", "one");
    }
  }

  @Stored(104)
  record NoRollover(DomainName zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.KEYS_IN_USE, zone.toString(), "a roll-over that can be cancelled", "none");
    }
  }

  /// An operator has confirmed something other than what the zone asks of its parent.
  ///
  /// @param awaited the tag of the key whose DS the zone asks for; empty if it asks for none
  @Stored(105)
  record DsNotAwaited(DomainName zone, List<Integer> awaited) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.KEYS_IN_USE,
          zone.toString(),
          awaited.isEmpty() ? "the deletion of the DS" : "the DS of key " + joined(awaited),
          "another confirmation");
    }
  }

  @Stored(54)
  record NoSecret(DomainName zone, String problem) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.NO_SECRET, zone.toString(), "one secret at all nodes", problem);
    }
  }

  // Reports of enactors and planners.

  @Stored(55)
  record StaleReport(DomainName name, long reported, long offered) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.STALE_REPORT,
          name.toString(),
          "a generation above " + reported,
          "generation " + offered);
    }
  }

  @Stored(56)
  record NoSuchTarget(String target) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.NO_SUCH_TARGET,
          "target " + target,
          "a target that was claimed for or reported",
          "none of this name");
    }
  }

  @Stored(57)
  record NoBackendReport(String planner) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.NO_BACKEND_REPORT, "planner " + planner, "a report that has not expired", "none");
    }
  }

  @Stored(58)
  record NoSuchPlanner(String planner) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.NO_SUCH_PLANNER, "planner " + planner, "a planner that has reported", "none");
    }
  }

  // Requests.

  @Stored(59)
  record RequestIdReused(String requestId, Instant firstSentAt) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.REQUEST_ID_REUSED,
          "request " + requestId,
          "one body per request id",
          "another body, sent at " + firstSentAt);
    }
  }

  @Stored(60)
  record RequestForgotten(String requestId, long keptMinutes, int keptRequests) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.REQUEST_FORGOTTEN,
          requestId,
          "a new request id",
          "one that was answered more than "
              + keptMinutes
              + " minutes or "
              + keptRequests
              + " requests ago");
    }
  }

  @Stored(61)
  record FormatNotYet(String command, int needed, int inUse, String waitingFor) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.FORMAT_NOT_YET,
          command,
          "format version " + needed + " in use, which every member has to know",
          "version " + inUse + " in use: " + waitingFor);
    }
  }

  // Access.

  /// @param area where the caller lacks the role; absent if `Permissions#disclosed` has hidden it
  /// @param held the first few roles that the caller has
  @Stored(62)
  record RoleMissing(String caller, Role role, Optional<Area> area, List<Grant> held)
      implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.NOT_PERMITTED,
          caller.isEmpty() ? "a caller without a name" : caller,
          "role "
              + role
              + " over "
              + area.map(Area::toString).orElse("everything that this is about"),
          roles(held));
    }
  }

  @Stored(63)
  record PlanOfAnother(String caller, long plan, String opener) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.NOT_PERMITTED, caller, "whoever opened plan " + plan + ", " + opener, "another");
    }
  }

  @Stored(64)
  record EnablerNotAdmin(String caller) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.ENABLER_NOT_ADMIN,
          "access",
          "role admin over the store, of the caller who enables it",
          (caller.isEmpty() ? "a caller" : caller) + " without it");
    }
  }

  @Stored(65)
  record LastAdmin(Principal principal) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.LAST_ADMIN,
          principal.toString(),
          "an admin over the store while access is enabled",
          "no other");
    }
  }

  @Stored(66)
  record RoleNotGranted(Grant grant, List<Grant> held) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.ROLE_NOT_GRANTED, grant.principal().toString(), grant.toString(), roles(held));
    }
  }

  @Stored(67)
  record TokenExists(String token, String addedBy) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOKEN_EXISTS, "token " + token, "an id of its own", "one added by " + addedBy);
    }
  }

  @Stored(68)
  record NoSuchToken(String token) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.NO_SUCH_TOKEN, "token " + token, "a token of this id", "none");
    }
  }

  // One cause for each Limit. The field `most` is its value, and `found` is the count that was
  // refused.

  @Stored(69)
  record TooManyOpenPlansOfCaller(String caller, long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_OPEN_PLANS,
          "the store",
          "fewer than " + most + " open plans of one caller",
          found + " of " + caller);
    }
  }

  @Stored(70)
  record TooManyOpenPlans(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_OPEN_PLANS,
          "the store",
          "fewer than " + most + " open plans",
          found + " open");
    }
  }

  @Stored(71)
  record TooManySealedPlans(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_PLANS,
          "the store",
          "fewer than " + most + " sealed plans",
          found + " sealed");
    }
  }

  @Stored(72)
  record TooManyOctetsOfCaller(long plan, String caller, long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.STAGED_OCTETS_OF_CALLER,
          "plan " + plan,
          "at most " + most + " octets in the open plans of one caller",
          found + " of " + caller + " with this chunk");
    }
  }

  @Stored(73)
  record TooManyOctets(long plan, long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.STAGED_OCTETS,
          "plan " + plan,
          "at most " + most + " octets in all plans",
          found + " with this chunk");
    }
  }

  @Stored(74)
  record PlanTooLarge(long plan, long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.PLAN_SIZE,
          "plan " + plan,
          "at most " + most + " endpoints",
          found + " with this chunk");
    }
  }

  @Stored(75)
  record TooManyRecordSets(DomainName name, long most, long found) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.ENDPOINT_SIZE,
          name.toString(),
          "at most " + most + " record sets",
          Long.toString(found));
    }
  }

  @Stored(76)
  record EndpointTooLarge(DomainName name, long most, long found) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.ENDPOINT_SIZE,
          name.toString(),
          "at most " + most + " octets of record sets at one name",
          found + " with this change");
    }
  }

  @Stored(77)
  record TooManyFrozenEndpoints(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_FREEZES,
          "the store",
          "at most " + most + " frozen endpoints; unfreeze some",
          found + " with these");
    }
  }

  @Stored(78)
  record TooManyFrozenZones(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_FREEZES,
          "the store",
          "at most " + most + " frozen zones; unfreeze some",
          found + " with these");
    }
  }

  @Stored(79)
  record TooManyGuardSettings(DomainName zone, long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_GUARD_SETTINGS,
          "zone " + zone,
          "at most " + most + " endpoints with guards of their own",
          found + " with this one");
    }
  }

  @Stored(80)
  record TooManyTargets(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_TARGETS,
          "the store",
          "at most " + most + " targets; forget some",
          found + " with this");
    }
  }

  @Stored(81)
  record TooManyClaims(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_CLAIMS,
          "the store",
          "at most " + most + " claims; clean up",
          found + " with this");
    }
  }

  @Stored(82)
  record TooManyReports(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_REPORTS,
          "the store",
          "at most " + most + " endpoints reported of all targets; forget some",
          found + " with this");
    }
  }

  @Stored(83)
  record TooManyPlanners(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_PLANNERS,
          "the store",
          "at most " + most + " planners that report backends",
          found + " with this");
    }
  }

  @Stored(84)
  record TooManyChecks(String planner, long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_CHECKS,
          "planner " + planner,
          "at most " + most + " health checks of one planner",
          found + " with this");
    }
  }

  @Stored(85)
  record TooManyPlannerReports(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_PLANNER_REPORTS,
          "the store",
          "at most " + most + " planners in the reports of planners",
          found + " with this");
    }
  }

  @Stored(86)
  record TooManyPlannerEntries(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_PLANNER_REPORTS,
          "the store",
          "at most " + most + " zones and names in the reports of planners",
          found + " with this");
    }
  }

  @Stored(87)
  record TooManyOverrides(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_OVERRIDES,
          "the override",
          "at most " + most + " overrides in force",
          found + " already");
    }
  }

  @Stored(88)
  record TooManyNamesForEnactors(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_OVERRIDES,
          "the override",
          "at most " + most + " names in overrides for enactors",
          found + " with this one");
    }
  }

  @Stored(89)
  record TooManyGrants(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_GRANTS, "access", "at most " + most + " roles granted", found + " already");
    }
  }

  @Stored(90)
  record TooManyTokens(long most, long found) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.TOO_MANY_TOKENS, "access", "at most " + most + " tokens", found + " already");
    }
  }

  /// The plan waits at the name until planners have checked its new backends.
  @Stored(137)
  @Since(Feature.DEFINITIONS)
  record Unchecked(DomainName name, int checks) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.UNCHECKED, name.toString(), "a result of each new check", checks + " without one");
    }
  }

  /// The plan waits at the name until one of the backends that it would answer with works.
  ///
  /// @param dead the first few of those backends
  @Stored(150)
  @Since(Feature.WORKING_ANSWERS)
  record DeadAnswer(DomainName name, List<String> dead) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Guards.DEAD_ANSWER,
          name.toString(),
          "a working value for all clients that have one",
          "down: " + String.join(", ", dead));
    }
  }

  /// The plan would bring a value that the roll-back of `plan` has rejected.
  @Stored(151)
  @Since(Feature.ONE_UNDO)
  record Rejected(DomainName name, String type, long plan, String author)
      implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.ROLLED_BACK,
          name.toString(),
          "no value that was rolled back",
          "%s as in plan %d".formatted(type, plan));
    }
  }

  @Stored(142)
  @Since(Feature.SOURCES)
  record NotNewer(DomainName zone, String source, Standing standing) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.STALE_FILES,
          "zone " + zone,
          "the head or a newer version",
          standing.name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }
  }

  @Stored(143)
  @Since(Feature.SOURCES)
  record VersionMissing(long generation) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.STALE_FILES,
          "plan " + generation,
          "a version for each of its zones",
          "none, or that of other files");
    }
  }

  @Stored(144)
  @Since(Feature.SOURCES)
  record NoSuchSource(String source, Optional<DomainName> zone) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.NO_SUCH_SOURCE, "source " + source, "a known source", "none");
    }
  }

  @Stored(145)
  @Since(Feature.SOURCES)
  record SourceOfOthers(String source) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.OTHER_SOURCE,
          "source " + source,
          "the role planner at all its names",
          "a name without it");
    }
  }

  @Stored(146)
  @Since(Feature.SOURCES)
  record NameOfOtherSource(DomainName name, String source) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.OTHER_SOURCE,
          name.toString(),
          "a name that no other source had first",
          "source " + source);
    }
  }

  @Stored(147)
  @Since(Feature.SOURCES)
  record TooManySources(int most) implements Refusal {
    @Override
    public Text text() {
      return new Text(Rule.TOO_MANY_SOURCES, "the caller", "at most " + most + " sources", "more");
    }
  }

  @Stored(148)
  @Since(Feature.SOURCES)
  record StillAHost(DomainName name) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.RETIREMENT,
          name.toString(),
          "no MX, SRV, NS, HTTPS or SVCB record that points to it",
          "at least 1");
    }
  }

  @Stored(149)
  @Since(Feature.SOURCES)
  record StillInFiles(DomainName name) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.RETIREMENT,
          name.toString(),
          "a name that is in no plan files",
          "a source that has it");
    }
  }

  @Stored(139)
  @Since(Feature.RETIREMENT)
  record StillATarget(DomainName name) implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.RETIREMENT,
          name.toString(),
          "no alias or name server that leads to it",
          "at least 1");
    }
  }

  /// @param names how many the command would delete under the same permission
  @Stored(140)
  @Since(Feature.RETIREMENT)
  record OverRetirementBudget(DomainName name, int budget, Duration window, int left, int names)
      implements Refusal, OfEndpoint {
    @Override
    public Text text() {
      return new Text(
          Rule.RETIREMENT,
          name.toString(),
          "at most %d more deleted names".formatted(left),
          String.valueOf(names));
    }
  }

  @Stored(141)
  @Since(Feature.RETIREMENT)
  record TooManyRetirements(DomainName zone, int most) implements Refusal {
    @Override
    public Text text() {
      return new Text(
          Rule.RETIREMENT,
          "zone " + zone,
          "at most %d permissions".formatted(most),
          String.valueOf(most + 1));
    }
  }

  /// The stage in which a command needs its plan.
  enum Needed {
    ANY("a plan"),
    OPEN("an open plan"),
    SEALED("a sealed plan");

    private final String words;

    Needed(String words) {
      this.words = words;
    }
  }

  /// Where the guard that refused was switched on.
  enum SetBy {
    /// The guard has no setting, and is always on.
    DEFAULT,
    ZONE,
    ENDPOINT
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
}
