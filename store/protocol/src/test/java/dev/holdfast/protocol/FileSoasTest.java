package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.sources.SoaUpdates;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.FileSoa;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: a zone follows the edits of the SOA in its zone file, in the order of the file's versions.
class FileSoasTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final DomainName WWW = DomainName.of("www.example.");
  private static final DomainName SHOP = DomainName.of("shop.example.");
  private static final Soa DEFAULT =
      new Soa(3_600, SHOP, DomainName.of("hostmaster.example."), 3_600, 600, 604_800, 60);
  private static final long UNVERSIONED = 0;

  private final StoreFixture store = StoreFixture.withZone();

  /// Stands for the records in the files, which each plan changes.
  private long digest = 1;

  @BeforeEach
  void joinTwoSources() {
    FilesSample files = new FilesSample("zones", "", List.of(), 0);
    store.apply(new Command.JoinSource("", "web", files));
    store.apply(new Command.JoinSource("", "mail", files));
  }

  @Test
  void anEditAndItsRevertGoLiveAndALateVersionDoesNot() {
    offer(1, soa(100, 3600));
    assertThat(live()).isEqualTo(soa(100, 3600));
    offer(2, soa(100, 45));
    assertThat(live()).isEqualTo(soa(101, 45));

    assertThat(offer(1, soa(100, 3600))).isOne();
    assertThat(offer(2, soa(100, 45))).isZero();
    assertThat(live()).isEqualTo(soa(101, 45));

    offer(3, soa(100, 3600));
    assertThat(live()).isEqualTo(soa(102, 3600));
  }

  @Test
  void unversionedFilesWithAnEarlierSoaOrALowerSerialAreRefused() {
    offer(UNVERSIONED, soa(100, 3600));
    offer(UNVERSIONED, soa(100, 45));

    assertThat(offer(UNVERSIONED, soa(100, 3600))).isOne();
    assertThat(offer(UNVERSIONED, soa(99, 10))).isOne();
    assertThat(live()).isEqualTo(soa(101, 45));
  }

  @Test
  void theSerialOnlyMovesForwardOnItsCircle() {
    offer(1, soa(2_000_000_000L, 60));
    offer(2, soa(4_000_000_000L, 60));
    assertThat(live()).isEqualTo(soa(4_000_000_000L, 60));
    offer(3, soa(3_000_000_000L, 60));
    assertThat(live()).isEqualTo(soa(4_000_000_000L, 60));
    offer(4, soa(5, 60));
    assertThat(live()).isEqualTo(soa(5, 60));
  }

  @Test
  void anEditWithoutAPlanIsAudited() {
    offer(1, soa(100, 3600));
    long next = store.state().audit().next();
    offer(2, soa(100, 3600));
    assertThat(store.state().audit().next()).isEqualTo(next);
    offer(3, soa(100, 45));
    assertThat(store.state().audit().next()).isEqualTo(next + 1);
    assertThat(store.state().audit().entries().get(next).subjects())
        .contains("the SOA of zone example.");
  }

  @Test
  void anSoaThatAnEarlierReleaseIgnoredStaysOutEvenWhenTheSerialRises() {
    Soa before = live().fields();
    store.apply(new Command.OfferVersions(of("web", 1, Optional.empty(), List.of(ZONE))));

    offer(1, soa(100, 3600));
    assertThat(live()).isEqualTo(new FileSoa(before, Serial.FIRST));
    offer(2, soa(101, 3600));
    assertThat(live()).isEqualTo(new FileSoa(before, Serial.of(101)));
    offer(3, soa(102, 45));
    assertThat(live().fields().minimumSeconds()).isEqualTo(45);
    assertThat(live().fields().primary()).isEqualTo(before.primary());
  }

  @Test
  void theFirstSoaOfAFileThatIsBehindTheZoneIsNotTaken() {
    store.apply(store.put("www.example.", a(1)));
    FileSoa before = live();
    offer(1, soa(1, 45));
    assertThat(live()).isEqualTo(before);
  }

  @Test
  void aZoneWithTheDefaultSoaTakesTheFirstFieldsOfAFileThatIsBehind() {
    importSoa(DEFAULT, 500);
    offer(1, soa(1, 45));
    assertThat(live()).isEqualTo(soa(501, 45));
  }

  @Test
  void theDefaultSoaStaysBeforeFormatTen() {
    importSoa(DEFAULT, 500);
    store.format(9);
    offer(1, soa(1, 45));
    store.format(10);
    offer(2, soa(1, 45));
    assertThat(live()).isEqualTo(new FileSoa(DEFAULT, Serial.of(500)));
  }

  @Test
  void theDefaultSoaStaysInAZoneThatAnEarlierReleaseHasPlanned() {
    importSoa(DEFAULT, 500);
    store.apply(new Command.OfferVersions(of("web", 1, Optional.empty(), List.of(ZONE))));
    offer(1, soa(1, 45));
    assertThat(live()).isEqualTo(new FileSoa(DEFAULT, Serial.of(500)));
  }

  @Test
  void oneChosenTimerOrAChosenMailboxIsNoDefault() {
    DomainName mailbox = DEFAULT.mailbox();
    assertThat(
            List.of(
                new Soa(60, WWW, SHOP, 3_600, 600, 604_800, 60),
                new Soa(60, WWW, mailbox, 1, 600, 604_800, 60),
                new Soa(60, WWW, mailbox, 3_600, 1, 604_800, 60),
                new Soa(60, WWW, mailbox, 3_600, 600, 1, 60),
                new Soa(60, WWW, mailbox, 3_600, 600, 604_800, 1)))
        .noneMatch(it -> it.isDefaultOf(ZONE));
    assertThat(Soa.defaultMailbox(".")).isEqualTo("hostmaster.");
  }

  private void importSoa(Soa fields, long serial) {
    long plan = store.plan("www.example.", only(a(1)));
    store.apply(new Command.ImportZone(ZONE, fields, Serial.of(serial), plan, List.of()));
  }

  @Test
  void aManualChangeStaysUntilTheFileEditsTheSameField() {
    offer(1, soa(100, 3600));
    long plan = store.plan("www.example.", only(a(1)));
    store.apply(new Command.ImportZone(ZONE, soa(1, 7).fields(), Serial.of(500), plan, List.of()));

    offer(2, soa(101, 3600));
    assertThat(live()).isEqualTo(soa(500, 7));
    offer(3, soa(102, 45));
    assertThat(live()).isEqualTo(soa(501, 45));
  }

  @Test
  void anEditWaitsForTheEndOfAFreeze() {
    offer(1, soa(100, 3600));
    store.apply(new Command.Freeze(new Command.Held.WholeZone(ZONE)));
    offer(2, soa(200, 45));
    assertThat(live()).isEqualTo(soa(100, 3600));
    assertThat(obstacle("web")).contains(SoaUpdates.Obstacle.FROZEN);

    store.apply(new Command.Unfreeze(new Command.Held.WholeZone(ZONE)));
    assertThat(live()).isEqualTo(soa(200, 45));
  }

  @Test
  void anEditGoesLiveInOneStepWithThePlanOfItsVersion() {
    offer(1, soa(100, 3600));
    long plan = seal(2, soa(101, 45));
    offer(2, soa(101, 45));
    assertThat(live()).isEqualTo(soa(100, 3600));

    store.apply(store.enact(plan, Command.Mode.ATOMIC));
    assertThat(live()).isEqualTo(soa(101, 45));
  }

  @Test
  void aCommitOfOtherFilesDoesNotFreeTheSoaButAnEditOfTheSoaDoes() {
    offer(1, soa(100, 3600));
    seal(2, soa(101, 45));

    offer(3, soa(101, 45));
    assertThat(live()).isEqualTo(soa(100, 3600));
    assertThat(obstacle("web")).contains(SoaUpdates.Obstacle.PLAN_WAITS);

    offer(4, soa(102, 30));
    assertThat(live()).isEqualTo(soa(102, 30));
  }

  @Test
  void aPutAtOneNameOfThePlanDoesNotFreeTheSoa() {
    offer(1, soa(100, 3600));
    long plan = seal(2, soa(200, 45));
    store.apply(store.put("www.example.", a(2)));

    offer(2, soa(200, 45));
    assertThat(live()).isEqualTo(soa(101, 3600));

    store.apply(store.enact(plan, Command.Mode.INDEPENDENT));
    assertThat(live()).isEqualTo(soa(200, 45));
  }

  @Test
  void anEditWaitsUntilTheImportedSignaturesAreDeleted() {
    offer(1, soa(100, 3600));
    RecordSet signature = RecordSet.of(RecordType.RRSIG, 60, Rdata.of(new byte[20]));
    long plan = store.plan("example.", store.contents("example.").with(signature));
    store.apply(
        new Command.ImportZone(ZONE, soa(1, 3600).fields(), Serial.of(150), plan, List.of()));

    offer(2, soa(200, 45));
    assertThat(live()).isEqualTo(soa(150, 3600));
    assertThat(obstacle("web")).contains(SoaUpdates.Obstacle.SIGNED_ELSEWHERE);

    Command.Deletion deletion = new Command.Deletion(ZONE, Optional.of(RecordType.RRSIG));
    assertThat(
            store.refusals(new Command.DeleteRecordSets(List.of(deletion), List.of(), List.of())))
        .isEmpty();
    assertThat(live()).isEqualTo(soa(200, 45));
  }

  @Test
  void theSoaOfAnAbandonedPlanStaysOut() {
    offer(1, soa(100, 3600));
    store.apply(new Command.AbandonPlan(seal(2, soa(101, 45))));
    store.apply(new Command.Freeze(new Command.Held.WholeStore()));
    store.apply(new Command.Unfreeze(new Command.Held.WholeStore()));
    assertThat(live()).isEqualTo(soa(100, 3600));
  }

  @Test
  void theSourceThatHadTheApexFirstDecides() {
    offer(1, soa(100, 3600));
    store.apply(new Command.OfferVersions(of("mail", 1, Optional.of(soa(200, 45)), List.of(ZONE))));
    assertThat(live()).isEqualTo(soa(100, 3600));
    assertThat(obstacle("mail")).contains(SoaUpdates.Obstacle.OTHER_SOURCE);

    store.apply(new Command.ForgetSource("web", Optional.empty()));
    assertThat(live()).isEqualTo(soa(200, 45));
  }

  @Test
  void aPlannerNeedsItsRoleAtTheApex() {
    grant("someone", Role.ADMIN, Scope.STORE);
    grant("team", Role.PLANNER, new Scope.Suffix(WWW));
    store.apply(new Command.EnableAccess());
    FileSoa before = live();

    store.apply(
        "team",
        "",
        new Command.OfferVersions(of("web", 1, Optional.of(soa(100, 45)), List.of(WWW))));
    assertThat(live()).isEqualTo(before);
    assertThat(obstacle("web")).contains(SoaUpdates.Obstacle.NO_ROLE);

    grant("team", Role.PLANNER, new Scope.OneZone(ZONE));
    assertThat(live()).isEqualTo(soa(100, 45));
  }

  private void grant(String principal, Role role, Scope scope) {
    assertThat(
            store.refusals(new Command.GrantRole(new Grant(new Principal(principal), role, scope))))
        .isEmpty();
  }

  private Optional<SoaUpdates.Obstacle> obstacle(String source) {
    return SoaUpdates.obstacle(
        store.state(), store.state().sources().find(source, ZONE).orElseThrow());
  }

  private FileSoa live() {
    Zone zone = store.state().zones().find(ZONE).orElseThrow();
    return new FileSoa(zone.soa(), zone.serial());
  }

  private static FileSoa soa(long serial, int minimum) {
    return new FileSoa(new Soa(300, WWW, ZONE, 7200, 3600, 1_209_600, minimum), Serial.of(serial));
  }

  /// Returns the number of refused zones.
  private int offer(long number, FileSoa soa) {
    Offer offer = of("web", number, Optional.of(soa), List.of(ZONE));
    return ((Outcome.VersionsOffered) store.apply(new Command.OfferVersions(offer))).refused();
  }

  private Offer of(String source, long number, Optional<FileSoa> soa, List<DomainName> names) {
    Optional<Offer.Move> move = Optional.of(new Offer.Move(Extent.PLANNED, names, List.of()));
    return new Offer(
        source,
        "",
        store.state().revision(),
        number == UNVERSIONED ? Checkout.NONE : Checkout.of(number),
        List.of(),
        List.of(
            new Offer.OfZone(ZONE, digest, false, Checkout.Ancestry.UNKNOWN, false, move, soa)));
  }

  private long seal(long number, FileSoa soa) {
    digest++;
    PlanOrigin origin =
        new PlanOrigin(
            PlanOrigin.Source.OTHER,
            "",
            new FilesVersion(1, 1),
            false,
            true,
            Optional.of(new SourceFiles("web", Checkout.of(number), false)));
    long plan =
        ((Outcome.PlanOpened) store.apply(new Command.OpenPlan(Optional.of(origin)))).generation();
    var staged =
        (Outcome.RecordSetsStaged)
            store.apply(
                new Command.StageRecordSets(
                    plan,
                    0,
                    List.of(
                        new Command.Desired(SHOP, only(a(1))),
                        new Command.Desired(WWW, only(a(1))))));
    Offer offer = of("web", number, Optional.of(soa), List.of());
    assertThat(
            store.refusals(new Command.SealPlan(plan, staged.digest(), 2, 2, Optional.of(offer))))
        .isEmpty();
    return plan;
  }
}
