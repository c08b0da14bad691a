package dev.holdfast.server.translation.refusal;

import dev.holdfast.access.Area;
import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.endpoint.Change;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.guard.Guard.Essential;
import dev.holdfast.guard.Guard.Violation;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Refusal.Needed;
import dev.holdfast.protocol.state.Refusal.SetBy;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Stage;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.zone.Serial;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// An example of each cause of refusal, and of each variant of its wording.
final class RefusalSamples {

  private static final DomainName ZONE = name("example.");
  private static final DomainName EU = name("eu.example.");
  private static final DomainName NET = name("example.net.");
  private static final DomainName A = name("a.example.");
  private static final DomainName API = name("api.example.");
  private static final DomainName MAIL = name("mail.example.");
  private static final DomainName WWW = name("www.example.");
  private static final String TODAY = "2025-10-19T20:15:07.5Z";
  private static final String YESTERDAY = "2025-10-18T20:15:07Z";
  private static final String MAINTENANCE = "maintenance of the network";
  private static final Principal ADA = new Principal("ada");

  /// The causes that can occur before format 6. Their texts are in `released-refusals.txt`.
  static final List<Refusal> RELEASED =
      List.of(
          new Refusal.StaleGeneration(A, 4, 3),
          new Refusal.PlanNotFound(9, Needed.SEALED, 3),
          new Refusal.PlanNotFound(9, Needed.OPEN, 3),
          new Refusal.PlanNotFound(2, Needed.ANY, 3),
          new Refusal.PlanNotOpen(2),
          new Refusal.PlanNotSealed(3),
          new Refusal.PlanCleaned(2, Needed.SEALED, Instant.parse("2025-10-18T22:27:00Z")),
          new Refusal.PlanClaimed(4),
          new Refusal.PlanHeld(4),
          new Refusal.ChunkGap(2, 2, 3),
          new Refusal.EndpointTwice(A, 2, 2),
          new Refusal.PlanEmpty(3),
          new Refusal.PlanTooLarge(3, 2_000_000, 2_000_001),
          new Refusal.TooManyRecordSets(A, 100, 101),
          new Refusal.EndpointTooLarge(A, 1_048_576, 1_048_600),
          new Refusal.TooManyOpenPlans(1024, 1024),
          new Refusal.TooManyOpenPlansOfCaller("planner-1", 64, 64),
          new Refusal.TooManySealedPlans(2000, 2000),
          new Refusal.TooManyOctetsOfCaller(7, "planner-1", 134_217_728, 134_217_800),
          new Refusal.TooManyOctets(7, 536_870_912, 536_871_000),
          new Refusal.DigestMismatch(
              2,
              digest("6dd38d26b471272828a4e10076b871d82784ead5e2b0649dc42f4f6cc5fcf0f8"),
              Digest.ofContent(new byte[0])),
          new Refusal.CountMismatch(2, 3, 4, 4, 4),
          new Refusal.NotAsReviewed(
              8,
              digest("d9298a10d1b0735837dc4bd85dac641b0f3cef27a47e5d53a54f2f3f5b2fcffa"),
              digest("c6a8ae4f9d591074a6fc6d1c13026e318d4667a2db77cdc651b3d12070e1f6ec")),
          new Refusal.NotInPlan(name("d.example."), 5),
          new Refusal.NotInHistory(A, 77, List.of(6L, 4L, 3L, 2L)),
          new Refusal.NotInHistory(name("unknown.example."), 77, List.of()),
          new Refusal.NoEarlierContents(name("c.example."), List.of(7L)),
          new Refusal.NoEarlierContents(name("unknown.example."), List.of()),
          new Refusal.PlanNotLive(),
          new Refusal.Frozen(A, freeze(new Area.Name(A), TODAY, MAINTENANCE)),
          new Refusal.Frozen(A, freeze(Area.zone(ZONE), YESTERDAY, "")),
          new Refusal.Frozen(
              ZONE, freeze(Area.zone(ZONE), YESTERDAY, "moved at 2025-10-20T20:15:07Z")),
          new Refusal.Frozen(A, freeze(Area.store(), TODAY, MAINTENANCE + ".")),
          new Refusal.AlreadyFrozen(freeze(Area.store(), TODAY, MAINTENANCE)),
          new Refusal.NotFrozen(new Area.Name(A)),
          new Refusal.TooManyFrozenZones(100_000, 100_001),
          new Refusal.TooManyFrozenEndpoints(2_000_000, 2_000_001),
          new Refusal.UnknownGuard(
              "no-such-guard", List.of("families", "max-removal", "never-empty")),
          new Refusal.TooManyGuardSettings(ZONE, 100_000, 100_001),
          new Refusal.StaleReport(A, 3, 2),
          new Refusal.NoSuchTarget("route53"),
          new Refusal.TooManyTargets(64, 65),
          new Refusal.TooManyClaims(256, 257),
          new Refusal.TooManyReports(2_000_000, 2_000_001),
          new Refusal.NoBackendReport("planner-1"),
          new Refusal.TooManyPlanners(64, 65),
          new Refusal.NoSuchZone(NET),
          new Refusal.InNoZone(name("www.example.net.")),
          new Refusal.ZoneExists(ZONE),
          new Refusal.ZoneOverlap(EU, ZONE, name("www.eu.example.")),
          new Refusal.NoNameServer(ZONE),
          new Refusal.ZoneNotEmpty(EU, 1),
          new Refusal.ZoneNotEmpty(EU, 12),
          new Refusal.OutsideZone(WWW, NET, Optional.of(ZONE)),
          new Refusal.OutsideZone(WWW, NET, Optional.empty()),
          new Refusal.BadRecordSet(
              ZONE, "the SOA belongs to the zone; it is not a record set here"),
          new Refusal.OtherGeneration(WWW, 4, Optional.of(5L)),
          new Refusal.OtherGeneration(WWW, 4, Optional.empty()),
          new Refusal.RecordSetsPresent(WWW, 2),
          new Refusal.RecordSetsAbsent(WWW),
          new Refusal.OverrideUnknown(2),
          new Refusal.OverrideUsedUp(1),
          new Refusal.OverrideExpired(
              3, Instant.parse("2025-10-19T20:10:00.123Z"), Instant.parse("2025-10-19T20:10:01Z")),
          new Refusal.TooManyOverrides(10_000, 10_000),
          new Refusal.RequestIdReused("2", Instant.parse("2025-10-19T20:00:00Z")),
          new Refusal.RequestForgotten("3", 15, 100_000),
          new Refusal.RoleMissing(
              "planner-1", Role.PLANNER, Optional.of(new Area.Nowhere()), List.of()),
          new Refusal.RoleMissing(
              "planner-1",
              Role.PLANNER,
              Optional.of(new Area.Name(name("lb.example."))),
              List.of(new Grant(new Principal("planner-1"), Role.PLANNER, new Scope.Suffix(EU)))),
          new Refusal.RoleMissing("", Role.ADMIN, Optional.of(Area.store()), List.of()),
          new Refusal.PlanOfAnother("planner-2", 7, "planner-1"),
          new Refusal.EnablerNotAdmin("ada"),
          new Refusal.EnablerNotAdmin(""),
          new Refusal.LastAdmin(ADA),
          new Refusal.RoleNotGranted(ofAda(Role.OPERATOR), List.of(ofAda(Role.ADMIN))),
          new Refusal.RoleNotGranted(ofAda(Role.OPERATOR), List.of()),
          new Refusal.TooManyGrants(10_000, 10_000),
          new Refusal.TokenExists("ci-1", "ada"),
          new Refusal.NoSuchToken("ci-1"),
          new Refusal.TooManyTokens(10_000, 10_000),
          new Refusal.FormatNotYet(
              "Transact", 4, 3, "the leader raises it once every member knows it"),
          new Refusal.CnameAtApex(ZONE),
          new Refusal.CnameNotAlone(
              WWW, "a CNAME stands beside other record sets; it must be alone"),
          new Refusal.VoidsSignatures(WWW, ZONE),
          new Refusal.NotSigned(ZONE),
          new Refusal.NoSecret(ZONE, "node b has none"),
          new Refusal.StillSigned(ZONE),
          new Refusal.SignedAlready(ZONE),
          new Refusal.OtherValidity(ZONE, 1_209_600, 3600),
          new Refusal.KeyStepUnderWay(ZONE, Stage.Kind.SIGNED),
          new Refusal.KeyStepUnderWay(ZONE, Stage.Kind.STARTING),
          new Refusal.KeyStepUnderWay(ZONE, Stage.Kind.SHARED),
          new Refusal.KeyStepUnderWay(ZONE, Stage.Kind.ENDING),
          new Refusal.KeyNotTrusted(ZONE, 77, List.of(1042, 5123)),
          new Refusal.OtherAlgorithm(ZONE, 8, 13, 77, 8),
          new Refusal.TooManyOtherKeys(ZONE, 8, 13, 9),
          new Refusal.SerialBehind(ZONE, Serial.of(12), Serial.of(11)),
          new Refusal.NotInSignedFile(WWW),
          new Refusal.BadSignatures(ZONE, "www.example. A has no signature that fits it"),
          always(API, new Violation.RunsOut(Essential.ADDRESS, 2)),
          always(ZONE, new Violation.RunsOut(Essential.NAME_SERVER, 1)),
          always(API, new Violation.RunsOut(Essential.ANSWER, 1)),
          always(API, new Violation.RunsOut(Essential.DNAME, 1)),
          new Refusal.GuardBroken(
              WWW,
              new Violation.RunsOut(Essential.ADDRESS, 1),
              SetBy.DEFAULT,
              Optional.of(name("pool.example."))),
          always(name("www.eu.example."), new Violation.Hidden(EU)),
          byZone(MAIL, new Violation.TooFewAddresses(2, 1, 4)),
          byZone(MAIL, new Violation.TooFewAddresses(3, 2, 4)),
          new Refusal.GuardBroken(
              MAIL, new Violation.TooFewAddresses(1, 0, 4), SetBy.ENDPOINT, Optional.empty()),
          byZone(API, new Violation.TooManyRemoved(50, 3, 4)),
          byZone(API, new Violation.RemovedTooFast(30, Duration.ofHours(1), 3, 4, 1)),
          byZone(ZONE, new Violation.TooManyChanged(40, 4, 5)),
          byZone(API, new Violation.TtlOutOfRange(30, 300, RecordType.of(29), 10)),
          byZone(API, new Violation.OneFamily(RecordType.A)),
          byZone(
              API,
              new Violation.AddressNotAllowed(
                  "198.51.100.1",
                  List.of(Network.of("192.0.2.0/24"), Network.of("2001:db8::/32")))));

  /// The causes that no release before format 6 stores, and variants that are only shown.
  static final List<Refusal> OTHERS =
      List.of(
          new Refusal.Text(
              "frozen", "a.example.", "no freeze in force", "TYPE257 2026-01-01T10:00Z"),
          new Refusal.Withheld("frozen", "a.example."),
          new Refusal.NoRunningRollOut(ZONE),
          new Refusal.NoAbortedRollOut(ZONE),
          new Refusal.StaleVerdict(ZONE, 41, 43),
          new Refusal.NeedsApproval(ZONE),
          new Refusal.GateDecides(ZONE),
          new Refusal.StageNotDue(ZONE, Instant.parse("2025-10-19T20:42:00Z")),
          new Refusal.NotResumed(ZONE, 41),
          byZone(ZONE, new Violation.StageFull(1, 3, 10, 10)),
          byZone(ZONE, new Violation.LargerThanStage(1, 10, 500)),
          byZone(ZONE, new Violation.RollOutAborted(41)),
          new Refusal.Unchecked(A, 2),
          new Refusal.Rejected(A, "A", 7, "ada"),
          new Refusal.DeadAnswer(A, List.of("192.0.2.4")),
          new Refusal.PartOfAtomicPlan(7),
          new Refusal.AtomicPlanOvertaken(7, Instant.EPOCH),
          new Refusal.PlanOfImport(7),
          new Refusal.WaitsForParent(DomainName.of("www.a.example."), A, 7),
          new Refusal.WouldHideWildcard(A, DomainName.of("www.a.example.")),
          new Refusal.NotNewer(A, "zones", VersionComparison.BEHIND),
          new Refusal.VersionMissing(7),
          new Refusal.NoSuchSource("zones", Optional.of(A)),
          new Refusal.SourceOfOthers("zones"),
          new Refusal.NameOfOtherSource(A, "zones"),
          new Refusal.TooManySources(1_000),
          new Refusal.StillAHost(A),
          new Refusal.StillInFiles(A),
          new Refusal.StillATarget(A),
          new Refusal.OverRetirementBudget(A, 10, Duration.ofDays(1), 2, 3),
          new Refusal.OverRetirementBudget(A, 10, Duration.ofDays(1), 10, 11),
          byZone(API, new Violation.RemovedTooFast(50, Duration.ofHours(1), 3, 4, 2)),
          byZone(ZONE, new Violation.OverBudget(20, Duration.ofHours(1), 0, 7, 30, Instant.EPOCH)),
          byZone(ZONE, new Violation.TooManyChanged(20, 6, 9, OptionalInt.of(5))),
          new Refusal.TooManyRetirements(A, 100),
          new Refusal.NoSuchDrain(41),
          new Refusal.TooManyDrains(1_000, 1_001),
          new Refusal.TooManyDrainsOfCaller(500, 501),
          byZone(
              ZONE,
              new Violation.OverBudget(
                  20, Duration.ofHours(1), 3, 19, 100, Instant.parse("2025-10-19T20:42:00Z"))),
          new Refusal.RoleMissing("planner-1", Role.PLANNER, Optional.empty(), List.of()),
          new Refusal.PlanChangedNothing(),
          new Refusal.DsWithoutKey(ZONE, List.of(1042), List.of()),
          new Refusal.DsWithoutKey(ZONE, List.of(1042), List.of(77)),
          new Refusal.DsStillCached(ZONE),
          new Refusal.EqualKeyTags(ZONE, 77),
          new Refusal.UnsignsOtherSigner(ZONE),
          new Refusal.NoRollover(ZONE),
          new Refusal.DsNotAwaited(ZONE, List.of(77)),
          new Refusal.DsNotAwaited(ZONE, List.of()),
          new Refusal.TooManyChecks("planner-1", 250_000, 250_001),
          new Refusal.TooManyNamesForEnactors(100_000, 100_001),
          new Refusal.NoSuchPlanner("planner-1"),
          new Refusal.TooManyPlannerReports(256, 257),
          new Refusal.DropsVariants(WWW, RecordType.A),
          new Refusal.TooManyPlannerEntries(1_000_000, 1_000_001));

  private RefusalSamples() {}

  private static Refusal always(DomainName name, Violation violation) {
    return new Refusal.GuardBroken(name, violation, SetBy.DEFAULT, Optional.empty());
  }

  private static Refusal byZone(DomainName name, Violation violation) {
    return new Refusal.GuardBroken(name, violation, SetBy.ZONE, Optional.empty());
  }

  private static Freeze freeze(Area area, String at, String reason) {
    return new Freeze(area, new Change("ada", reason, Instant.parse(at), 1));
  }

  private static Grant ofAda(Role role) {
    return new Grant(ADA, role, Scope.STORE);
  }

  private static Digest digest(String hex) {
    return Digest.of(HexFormat.of().parseHex(hex));
  }

  private static DomainName name(String text) {
    return DomainName.of(text);
  }
}
