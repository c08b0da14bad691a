package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.freeze.ZoneFreeze;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.PlanEffect;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.write.KnownDs;
import dev.holdfast.protocol.write.ParentDs;
import dev.holdfast.protocol.write.PlanEffects;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.AlgorithmRollover;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.ParentView;
import dev.holdfast.signing.SignatureTimes;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.signing.SteadyTime;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Serial;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What signing does to the rest of the store. `ModuleComparisonTest` has the timing of all steps.
class SigningTest {

  private static final String CHILD = "child.example.";
  private static final String CUT = "child.example.@example.";
  private static final DomainName APEX = DomainName.of(CHILD);
  private static final SigningKey KSK = key(Dnskey.KSK, 1);
  private static final SigningKey ZSK = key(Dnskey.ZSK, 2);
  private static final SigningKey NEXT_KSK = key(Dnskey.KSK, 4);
  private static final SigningKey NEXT_ZSK = key(Dnskey.ZSK, 5);
  private static final Duration FIRST_WAIT = Duration.ofMinutes(65);

  /// The end of signing also waits for the TTL of the keys.
  private static final Duration LAST_WAIT = FIRST_WAIT.plusHours(1);

  private static final Duration RECORDS_WAIT = Duration.ofDays(7).plusMinutes(5);
  private static final ParentView NO_DS = new ParentView(List.of(), List.of(), 0);
  private static final String BOGUS = "signed-zone " + CHILD;

  private final StoreFixture store = StoreFixture.withZone();
  private SteadyTime steady = SteadyTime.at(store.now());

  SigningTest() {
    store.zone(CHILD);
  }

  @Test
  void theParentGetsTheDsWhenNoCacheHasUnsignedAnswers() {
    sign();
    advance();
    pass(FIRST_WAIT.minusSeconds(1));
    advance();
    assertThat(ds()).isEmpty();
    Serial before = store.serial("example.");

    pass(Duration.ofSeconds(1));
    advance();

    assertThat(ds()).containsExactly(KSK.dnskey().ds(APEX));
    assertThat(store.serial("example.")).isEqualTo(before.next());
  }

  @Test
  void aTtlThatWasLoweredIsWaitedFor() {
    store.apply(store.put("www." + CHILD, new RecordSet(RecordType.A, 86_400, a(1).rdata())));
    store.apply(store.put("www." + CHILD, a(1)));

    sign();

    assertThat(signing().stage().earlierTtl()).isEqualTo(Duration.ofDays(1));
  }

  @Test
  void theTtlOfFormerKeysIsWaitedFor() {
    store.apply(store.put("www." + CHILD, a(1)));
    SigningPolicy shorter = validity(Duration.ofMinutes(1)).policy();
    KeyChange signAgain =
        new KeyChange.SignZone(
            APEX, shorter, NEXT_KSK, NEXT_ZSK, false, List.of(), store.now(), List.of());
    change(signAgain);
    assertThat(signing().stage().earlierTtl()).isLessThan(Duration.ofHours(1));
    change(unsignZone(APEX, true));
    sign();

    for (int times = 0; times < 2; times++) {
      assertThat(change(unsignZone(APEX, true))).isEmpty();
      assertThat(change(signAgain)).isEmpty();

      assertThat(signing().stage().earlierTtl()).isEqualTo(Duration.ofHours(1));
    }
  }

  @Test
  void aLateReportCountsForNoLaterStep() {
    signAndWait();
    long earlier = signing().version();
    change(rollKey(APEX, key(Dnskey.ZSK, 3)));

    advance(earlier);

    assertThat(signing().zsk().rollover().orElseThrow().seenAt()).isEmpty();
  }

  @Test
  void noChangeOfTheParentRemovesOrReplacesTheDs() {
    signAndWait();
    RecordSet servers = RecordSet.of(RecordType.NS, 5, StoreFixture.name("other.invalid."));
    RecordSet wrong = RecordSet.of(RecordType.DS, 5, ZSK.dnskey().ds(APEX));

    store.apply(store.enact(store.plan(CUT, RecordSets.of(servers)), Command.Mode.ATOMIC));
    store.apply(store.put(CHILD, wrong));

    assertThat(store.contents(CUT).find(RecordType.NS)).contains(servers);
    assertThat(ds()).containsExactly(KSK.dnskey().ds(APEX));
  }

  @Test
  void aFrozenParentGetsTheDsOnceItIsUnfrozen() {
    Command.Held parent = new Command.Held.WholeZone(DomainName.of("example."));
    store.apply(new Command.Freeze(parent));
    signAndWait();
    assertThat(ds()).isEmpty();

    store.apply(new Command.Unfreeze(parent));
    advance();

    assertThat(ds()).hasSize(1);
  }

  @Test
  void unsigningTakesTheDsFirstAndMustPrecedeDeletion() {
    signAndWait();

    change(unsignZone(APEX, false));

    assertThat(ds()).isEmpty();
    assertThat(signing().stage().kind()).isEqualTo(Stage.Kind.ENDING);
    assertThat(store.refusals(new Command.DeleteZone(APEX, List.of())))
        .containsExactly("keys-in-use " + CHILD);
  }

  @Test
  void anOverrideDeletesASignedZoneFromFormatSixOnAndLeavesItsDs() {
    store.format(5);
    signAndWait();
    Command delete = new Command.DeleteZone(APEX, List.of(store.grant(1, "signed-zone", CHILD)));
    assertThat(store.refusals(delete)).containsExactly("keys-in-use " + CHILD);

    store.format(6);

    assertThat(store.refusals(delete)).isEmpty();
    assertThat(store.state().zones().find(APEX)).isEmpty();
    assertThat(ds()).containsExactly(KSK.dnskey().ds(APEX));
  }

  @Test
  void changesLeaveOutSignaturesAndKeys() {
    sign();
    RecordSet keys = RecordSet.of(RecordType.DNSKEY, 60, key(Dnskey.ZSK, 9).dnskey().rdata());
    long plan = store.plan("www." + CHILD, RecordSets.of(a(1), signature(RecordType.A, ZSK)));

    assertThat(store.refusals(store.enact(plan, Command.Mode.ATOMIC))).isEmpty();
    assertThat(store.refusals(store.put(CHILD, keys))).isEmpty();

    assertThat(store.contents("www." + CHILD)).containsExactly(a(1));
    assertThat(store.contents(CHILD).has(RecordType.DNSKEY)).isFalse();
  }

  @Test
  void aZoneThatIsSignedElsewhereNeedsItsOwnKeysAndKeepsTheOthersPublished() {
    Dnskey standBy = key(Dnskey.ZSK, 9).dnskey();
    List<Rdata> keys = List.of(KSK.dnskey().rdata(), ZSK.dnskey().rdata(), standBy.rdata());
    store.apply(store.put(CHILD, new RecordSet(RecordType.DNSKEY, 60, keys)));
    store.apply(store.put(CHILD, signature(RecordType.DNSKEY, KSK)));
    store.apply(new Command.Freeze(new Command.Held.WholeStore()));

    assertThat(store.refusals(signing(key(Dnskey.KSK, 7), ZSK, false)))
        .containsExactly("signed-zone " + CHILD);
    assertThat(store.refusals(signing(KSK, key(Dnskey.ZSK, 7), false))).hasSize(1);
    assertThat(store.refusals(signing(KSK, ZSK, false))).isEmpty();

    assertThat(store.contents(CHILD)).extracting(RecordSet::type).containsExactly(RecordType.NS);
    assertThat(signing().stage().otherKeys()).containsExactly(standBy);
    assertThat(store.state().freezes().store()).isPresent();
  }

  @Test
  void aSharedZoneRollsNoKeyAndKeepsTheOtherSignersUntilCachesHaveDroppedItsSignatures() {
    Dnskey other = key(Dnskey.ZSK, 9).dnskey();
    store.apply(store.put(CHILD, RecordSet.of(RecordType.DNSKEY, 60, other.rdata())));
    store.apply(signing(KSK, ZSK, true));
    advance();
    pass(Duration.ofDays(100));
    advance();
    assertThat(signing().recordSets(APEX)).singleElement().matches(set -> set.rdata().size() == 3);
    assertThat(change(rollKey(APEX, key(Dnskey.ZSK, 3)))).hasSize(1);

    change(setSigning(APEX, SigningPolicy.DEFAULT, Optional.of(List.of())));
    advance();
    assertThat(signing().stage().otherKeys()).containsExactly(other);
    pass(FIRST_WAIT);
    advance();

    assertThat(signing().stage().otherKeys()).isEmpty();
  }

  @Test
  void anotherValidityRenewsAllSignaturesAndRaisesTheSerial() {
    signAndWait();
    Serial before = store.serial(CHILD);

    assertThat(change(validity(Duration.ofDays(1)))).isEmpty();

    assertThat(signing().times().firstExpiration())
        .isBetween(store.now().plus(Duration.ofHours(12)), store.now().plus(Duration.ofDays(1)));
    assertThat(signing().times().lastInception()).isBefore(store.now());
    assertThat(signing().policy().longestTtlSeconds()).isEqualTo(43_200);
    assertThat(store.serial(CHILD)).isEqualTo(before.next());
  }

  @Test
  void waitsFollowTheLongestValidityAlsoAfterOtherChangesOfTheSettings() {
    signAndWait();

    change(validity(Duration.ofDays(2)));
    change(validity(Duration.ofDays(1)));
    change(setSigning(APEX, validity(Duration.ofDays(1)).policy(), Optional.empty()));

    assertThat(signing().policy().recordsCachedSeconds()).isEqualTo(Duration.ofDays(7).toSeconds());
  }

  @Test
  void theValidityStaysWithoutATimeForTheNewSignatures() {
    sign();
    SigningPolicy shorter = validity(Duration.ofDays(1)).policy();

    assertThat(change(setSigning(APEX, shorter, Optional.empty())))
        .containsExactly("keys-in-use " + CHILD);
  }

  private KeyChange.SetSigning validity(Duration validity) {
    SigningPolicy policy =
        new SigningPolicy(validity, Duration.ZERO, Duration.ZERO, Duration.ZERO, false, List.of());
    return new KeyChange.SetSigning(
        APEX, policy, Optional.empty(), List.of(), Optional.of(store.now()));
  }

  @Test
  void aRenewalRaisesTheSerialAndIsNotAudited() {
    signAndWait();
    Serial before = store.serial(CHILD);
    long audited = store.state().audit().last();

    pass(Duration.ofHours(6));
    advance();
    long revision = store.state().revision();
    advance();

    assertThat(store.serial(CHILD)).isEqualTo(before.next());
    assertThat(store.state().revision()).isEqualTo(revision);
    assertThat(store.state().audit().last()).isEqualTo(audited);
  }

  @Test
  void eachPeriodRenewsAFewSignaturesAndAllOutlastTheLongestTtl() {
    Duration validity = SigningPolicy.DEFAULT.validity();
    List<DomainName> names =
        IntStream.range(0, 1600)
            .mapToObj(i -> DomainName.of("n%d.%s".formatted(i, CHILD)))
            .toList();
    for (int hour = 0; hour < 24 * 5; hour++) {
      Instant now = Instant.parse("2026-01-01T00:59:59Z").plus(Duration.ofHours(hour));
      SignatureTimes times = SignatureTimes.at(validity, now);

      assertThat(names.stream().filter(name -> times.renewal(name) == times.period()).count())
          .isBetween(50L, 150L);
      assertThat(names)
          .allMatch(name -> !times.expiration(name).isBefore(times.firstExpiration()))
          .allMatch(name -> !times.inception(name).isAfter(now.minus(Duration.ofDays(1))));
      assertThat(times.firstExpiration()).isAfter(now.plus(Duration.ofDays(10)));
    }
  }

  @Test
  void signaturesGoBackOnlyAfterClocksWereFarAhead() {
    sign();
    Instant now = store.state().clock();
    Signing ahead = signing().renewedAt(now.plus(Duration.ofDays(30)));

    assertThat(ahead.renewedAt(now).times().lastInception())
        .isBetween(now.minus(Duration.ofHours(7)), now.minus(Duration.ofHours(1)));
    assertThat(signing().renewedAt(now.minus(Duration.ofHours(22)))).isEqualTo(signing());
  }

  @Test
  void aJumpOfAllClocksEndsNoWait() {
    sign();
    advance();
    pass(FIRST_WAIT.minusSeconds(10));
    advance();
    store.pass(Duration.ofDays(2));
    steady = steady.extendedTo(store.now(), Duration.ofSeconds(1));
    advance();
    pass(FIRST_WAIT.minusSeconds(1));
    advance();
    assertThat(ds()).isEmpty();

    pass(Duration.ofSeconds(1));
    advance();

    assertThat(ds()).hasSize(1);
  }

  @Test
  void aLeaderThatHasJustStartedLosesAtMostAPeriodOfAWait() {
    signAndWait();
    change(rollKey(APEX, key(Dnskey.ZSK, 3)));
    advance();
    pass(FIRST_WAIT);
    advance();
    advance();
    Instant end = new KeySteps(APEX, signing()).zskStep().orElseThrow();
    for (int hour = 0; hour < 100; hour++) {
      pass(Duration.ofHours(1));
      advance();
    }
    pass(Duration.ofMinutes(1));

    steady = SteadyTime.at(store.now());
    advance();

    assertThat(new KeySteps(APEX, signing()).zskStep().orElseThrow())
        .isBetween(end.plusSeconds(60), end.plus(Duration.ofHours(6)));
  }

  @Test
  void aDsWhoseTtlNobodySawIsWaitedForTwoDaysUnlessItIsStated() {
    signWithParentElsewhere();
    change(unsignZone(APEX, false));
    advance(NO_DS);
    pass(Duration.ofHours(47));
    advance(NO_DS);
    assertThat(isSigned()).isTrue();

    change(new KeyChange.UnsignZone(APEX, false, Optional.of(Duration.ofDays(1)), List.of()));
    advance(NO_DS);

    assertThat(isSigned()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"7, false", "8, true"})
  void signingOutlastsTheKeysThatTheLastCachedDsHasValidated(int format, boolean outlasts) {
    store.format(format);
    signParent();
    signAndWait();
    change(unsignZone(APEX, false));
    advance(NO_DS);
    pass(LAST_WAIT.minusSeconds(1));
    advance(NO_DS);

    assertThat(isSigned()).isEqualTo(outlasts);
  }

  @Test
  void formatFiveKeepsItsShortWaitAndUnsignsUnchecked() {
    store.format(5);
    signWithParentElsewhere();
    change(unsignZone(APEX, false));
    advance(NO_DS);
    pass(FIRST_WAIT);
    advance(NO_DS);
    assertThat(isSigned()).isFalse();

    signAndWait();

    assertThat(change(unsignZone(APEX, true))).isEmpty();
    assertThat(store.refusals(store.put(CHILD, dsOf(KSK)))).isEmpty();
  }

  @Test
  void whatFormatFiveCannotStoreNeedsFormatSix() {
    Optional<Duration> ttl = Optional.of(Duration.ofDays(1));
    SigningKey rsa = new SigningKey(Dnskey.of(Dnskey.KSK, 8, new byte[1]), KSK.privateKey());

    assertThat(Formats.of(signing(KSK, ZSK, false))).isEqualTo(5);
    assertThat(Formats.of(signing(rsa, rsa, false))).isEqualTo(6);
    assertThat(
            List.of(
                setSigning(APEX, SigningPolicy.DEFAULT.stating(ttl), Optional.empty()),
                validity(Duration.ofDays(1)),
                new KeyChange.RollKey(APEX, ZSK, true),
                new KeyChange.UnsignZone(APEX, true, Optional.empty(), List.of(1L)),
                new KeyChange.UnsignZone(APEX, false, ttl, List.of()),
                new KeyChange.CancelRollover(APEX, true),
                new KeyChange.ConfirmDs(APEX, OptionalInt.empty(), ttl),
                new KeyChange.RollAlgorithm(APEX, KSK, ZSK),
                new KeyChange.ExportKeys(APEX)))
        .allMatch(it -> Formats.of(new Command.ChangeKeys(it)) == 6);
  }

  @Test
  void noChangeOfASignedParentGivesAnUnsignedChildADs() {
    signParent();
    signAndWait();
    change(unsignZone(APEX, false));
    advance(NO_DS);
    pass(LAST_WAIT);
    advance(NO_DS);
    RecordSets delegation = store.contents(CUT).with(dsOf(KSK));
    Command.Selection cut = new Command.Selection.Endpoints(List.of(DomainName.ofEndpoint(CUT)));

    assertThat(
            List.of(
                new Command.RollBack(cut, new Command.Destination.Previous(), List.of(), false),
                store.put(CHILD, dsOf(KSK)),
                store.enact(store.plan(CUT, delegation), Command.Mode.ATOMIC)))
        .allSatisfy(it -> assertThat(store.refusals(it)).containsExactly("signed-zone " + CUT));
    long plan = store.plan(CUT, delegation, "www.example.", RecordSets.of(a(1)));
    assertThat(store.refusals(store.enact(plan, Command.Mode.INDEPENDENT)))
        .containsExactly("signed-zone " + CUT);

    assertThat(ds()).isEmpty();
    assertThat(store.contents("www.example.")).containsExactly(a(1));
    long override = store.grant(1, "signed-zone", CHILD);
    assertThat(store.refusals(store.put(CHILD, dsOf(KSK), override))).isEmpty();
  }

  @Test
  void aChildThatIsSignedElsewhereKeepsTheKeyOfItsDs() {
    signParent();
    store.apply(store.put(CHILD, RecordSet.of(RecordType.DNSKEY, 60, KSK.dnskey().rdata())));
    store.apply(store.put(CHILD, signature(RecordType.DNSKEY, KSK)));
    assertThat(store.refusals(store.put(CHILD, dsOf(KSK)))).isEmpty();
    long unsigned = store.plan(CHILD, store.contents(CHILD).without(RecordType.RRSIG));

    assertThat(store.refusals(store.enact(unsigned, Command.Mode.ATOMIC))).containsExactly(BOGUS);
    assertThat(store.refusals(signing(key(Dnskey.KSK, 7), ZSK, true))).containsExactly(BOGUS);

    store.apply(store.put(CHILD, dsOf(KSK, key(Dnskey.KSK, 7))));
    assertThat(store.refusals(signing(key(Dnskey.KSK, 7), ZSK, true))).isEmpty();
  }

  @Test
  void aKeyFitsADsOnlyIfThatKeySignsTheKeysOfTheChild() {
    signParent();
    Rdata tooShort = Rdata.of(new byte[] {1});
    store.apply(
        store.put(
            CHILD, new RecordSet(RecordType.DNSKEY, 60, List.of(tooShort, KSK.dnskey().rdata()))));

    for (RecordSet wrong :
        List.of(
            signature(RecordType.NS, KSK),
            signature(RecordType.DNSKEY, ZSK),
            RecordSet.of(RecordType.RRSIG, 60, tooShort))) {
      long override = store.grant(1, "signed-zone", CHILD);
      assertThat(store.refusals(store.put(CHILD, wrong, override))).isEmpty();
      assertThat(store.refusals(store.put(CHILD, dsOf(KSK)))).containsExactly("signed-zone " + CUT);
    }
  }

  @Test
  void aBogusChildMayChangeButGetsNeitherAnotherDsNorOtherKeys() {
    signParent();
    store.apply(store.put(CHILD, dsOf(NEXT_KSK), store.grant(1, "signed-zone", CHILD)));

    assertThat(
            store.refusals(
                store.put(CHILD, RecordSet.of(RecordType.DNSKEY, 60, KSK.dnskey().rdata()))))
        .isEmpty();
    assertThat(store.refusals(store.put(CHILD, dsOf(NEXT_KSK, ZSK))))
        .containsExactly("signed-zone " + CUT);
    assertThat(store.refusals(store.put(CHILD, signature(RecordType.DNSKEY, KSK))))
        .containsExactly(BOGUS);
  }

  @Test
  void aParentGetsNoSignaturesFromElsewhereAboveADsThatFitsNoKey() {
    store.apply(store.put(CHILD, dsOf(KSK)));

    assertThat(store.refusals(store.put("example.", signature(RecordType.NS, ZSK))))
        .containsExactly(BOGUS);
    assertThat(store.refusals(store.put("example.", a(1)))).isEmpty();
  }

  @Test
  void formatFiveSignsAZoneUnderAnyDs() {
    store.format(5);
    store.apply(store.put(CHILD, dsOf(NEXT_KSK)));

    assertThat(store.refusals(signing(KSK, ZSK, false))).isEmpty();
  }

  @Test
  void aParentThatIsSignedElsewhereKeepsTheDsThatItsSignaturesCover() {
    signAndWait();
    RecordSets delegation = store.contents(CUT).with(dsOf(KSK, NEXT_KSK));
    RecordSets apex = store.contents("example.").with(signature(RecordType.NS, ZSK));
    long plan = store.plan("example.", apex, CUT, delegation);

    assertThat(
            store.refusals(
                new Command.ImportZone(
                    DomainName.of("example."), StoreFixture.SOA, new Serial(99), plan, List.of())))
        .isEmpty();
    assertThat(ds()).hasSize(2);

    long override = store.grant(1, "signed-zone", "example.");
    long other = store.plan(CUT, delegation.with(dsOf(KSK, NEXT_KSK, ZSK)));
    store.apply(
        new Command.EnactPlan(
            other, new Command.Scope.All(), Command.Mode.ATOMIC, List.of(override)));
    assertThat(ds()).hasSize(3);
  }

  @Test
  void anUnsignedImportOfTheParentKeepsTheDs() {
    signAndWait();
    long plan =
        store.plan(
            "example.",
            store.contents("example."),
            CUT,
            store.contents(CUT).without(RecordType.DS));

    assertThat(
            store.refusals(
                new Command.ImportZone(
                    DomainName.of("example."), StoreFixture.SOA, new Serial(99), plan, List.of())))
        .isEmpty();

    assertThat(ds()).containsExactly(KSK.dnskey().ds(APEX));
  }

  @Test
  void aZoneIsNoParentBelowItsOwnDelegation() {
    DomainName deep = DomainName.of("deep.far.example.");
    store.zone(deep.toString());
    assertThat(ParentDs.parent(store.state().zones(), deep)).isPresent();

    store.apply(
        store.put(
            "far.example.",
            RecordSet.of(RecordType.NS, 60, StoreFixture.name("ns.invalid.")),
            store.grant(1, "never-empty", "deep.far.example.")));

    assertThat(ParentDs.parent(store.state().zones(), deep)).isEmpty();
  }

  @Test
  void onlyTheFreezeOfAFollowerMakesAZoneFollowed() {
    store.apply(new Command.Freeze(new Command.Held.WholeZone(APEX)));

    assertThat(ParentDs.isFollowed(store.state(), APEX)).isFalse();
  }

  @Test
  void aPlanIsComparedWithoutWhatTheNodesWrite() {
    signAndWait();
    RecordSets servers = store.contents(CUT).without(RecordType.DS);
    NameState cut = store.state().zones().at(DomainName.ofEndpoint(CUT));
    RecordSets otherDs = servers.with(dsOf(ZSK));

    assertThat(PlanEffects.asWritten(cut, servers)).isEqualTo(store.contents(CUT));
    assertThat(PlanEffects.asWritten(cut, otherDs)).isEqualTo(otherDs);
    assertThat(PlanEffects.asWritten(cut, RecordSets.NONE)).isEmpty();
    assertThat(
            PlanEffects.asWritten(
                store.state().zones().at(APEX), servers.with(signature(RecordType.NS, ZSK))))
        .isEqualTo(servers);
  }

  @Test
  void neitherParentNorChildIsSignedUnderADsThatFitsNoKey() {
    store.apply(store.put(CHILD, dsOf(key(Dnskey.KSK, 7))));

    assertThat(signParent()).containsExactly(BOGUS);
    assertThat(store.refusals(signing(KSK, ZSK, false))).containsExactly(BOGUS);

    long override = store.grant(1, "signed-zone", CHILD);
    assertThat(
            change(
                new KeyChange.SignZone(
                    APEX,
                    SigningPolicy.DEFAULT,
                    KSK,
                    ZSK,
                    false,
                    List.of(),
                    store.now(),
                    List.of(override))))
        .isEmpty();
    assertThat(store.state().overrides().get(override).usesLeft()).isZero();
  }

  @Test
  void unsigningAtOnceRespectsFreezesAndEveryDsThatCachesMayHave() {
    signAndWait();
    KeyChange.UnsignZone now = unsignZone(APEX, true);
    KeyChange overriding =
        new KeyChange.UnsignZone(
            APEX, true, Optional.empty(), List.of(store.grant(1, "signed-zone", CHILD)));
    for (String zone : List.of(CHILD, "example.")) {
      Command.Held held = new Command.Held.WholeZone(DomainName.of(zone));
      store.apply(new Command.Freeze(held));
      assertThat(change(overriding)).containsExactly("frozen " + CHILD);
      store.apply(new Command.Unfreeze(held));
    }
    assertThat(change(now)).containsExactly(BOGUS);
    change(unsignZone(APEX, false));
    assertThat(ds()).isEmpty();

    assertThat(change(now)).containsExactly(BOGUS);
    assertThat(change(overriding)).isEmpty();
    assertThat(isSigned()).isFalse();
  }

  @Test
  void aZoneThatMovesOutLeavesTheDsOfItsNextSigner() {
    SigningKey next = key(Dnskey.KSK, 7);
    signParent();
    signAndWait();
    change(setSigning(APEX, SigningPolicy.DEFAULT, Optional.of(List.of(next.dnskey()))));
    store.apply(store.put(CHILD, dsOf(KSK, next)));
    assertThat(change(unsignZone(APEX, false))).containsExactly("keys-in-use " + CHILD);

    long override = store.grant(1, "signed-zone", CHILD);
    assertThat(change(new KeyChange.UnsignZone(APEX, true, Optional.empty(), List.of(override))))
        .isEmpty();

    assertThat(ds()).containsExactly(next.dnskey().ds(APEX));
  }

  @Test
  void aSharedZoneHasOneCdsSetForBothSignersAndIsNotLeftAloneWithoutItsDs() {
    SigningKey other = key(Dnskey.KSK, 7);
    store.apply(store.put(CHILD, RecordSet.of(RecordType.DNSKEY, 60, other.dnskey().rdata())));
    store.apply(signing(KSK, ZSK, true));
    advance(NO_DS);
    assertThat(cds()).isEmpty();
    advance(viewOf(other, key(Dnskey.KSK, 8)));
    assertThat(cds()).isEmpty();

    advance(viewOf(other));

    assertThat(cds()).isEqualTo(dsOf(KSK, other).rdata());
    KeyChange alone = setSigning(APEX, SigningPolicy.DEFAULT, Optional.of(List.of()));
    assertThat(change(alone)).containsExactly(BOGUS);
    advance(viewOf(other, KSK));
    assertThat(change(alone)).isEmpty();
  }

  @Test
  void aFollowedZoneAsksForNoDsEvenIfTheLeaderLookedBetweenTwoFreezes() {
    Command.Held zone = new Command.Held.WholeZone(APEX);
    sign();
    advance();
    store.apply(new Command.Freeze(zone, Optional.of(ZoneFreeze.Purpose.FOLLOWING)));
    pass(FIRST_WAIT);
    advance();
    store.apply(new Command.Unfreeze(zone));
    advance();
    assertThat(cds()).isEmpty();

    pass(FIRST_WAIT);
    advance();

    assertThat(cds()).hasSize(1);
  }

  @Test
  void noKeyHasTheTagOfAnother() {
    SigningKey twin =
        new SigningKey(Dnskey.of(Dnskey.ZSK, 15, new byte[] {1, 0, 1}), ZSK.privateKey());
    assertThat(twin.dnskey().tag()).isEqualTo(ZSK.dnskey().tag());
    List<Dnskey> others = List.of(twin.dnskey());

    assertThat(
            change(
                new KeyChange.SignZone(
                    APEX, SigningPolicy.DEFAULT, KSK, ZSK, true, others, store.now(), List.of())))
        .hasSize(1);
    signAndWait();
    assertThat(change(rollKey(APEX, twin))).hasSize(1);
    assertThat(change(setSigning(APEX, SigningPolicy.DEFAULT, Optional.of(others)))).hasSize(1);
  }

  @Test
  void aDsWithSha1CountsOnlyWithoutABetterOne() throws NoSuchAlgorithmException {
    MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
    sha1.update(APEX.toWire());
    ByteBuffer octets =
        ByteBuffer.allocate(24).putShort((short) KSK.dnskey().tag()).put((byte) 15).put((byte) 1);
    Rdata old = Rdata.of(octets.put(sha1.digest(KSK.dnskey().rdata().toBytes())).array());
    List<Rdata> mixed = List.of(old, key(Dnskey.KSK, 7).dnskey().ds(APEX));
    sign();

    advance(new ParentView(List.of(old), List.of(old), 60));
    assertThat(new KeySteps(APEX, signing()).isRejected()).isFalse();
    advance(new ParentView(mixed, mixed, 60));
    assertThat(new KeySteps(APEX, signing()).isRejected()).isTrue();
  }

  @Test
  void signingDeletesTheDigestOfTheZone() {
    store.apply(store.put(CHILD, RecordSet.of(Signing.ZONEMD, 60, Rdata.of(new byte[54]))));

    sign();

    assertThat(store.contents(CHILD)).extracting(RecordSet::type).containsExactly(RecordType.NS);
  }

  @Test
  void aConfirmationCountsOnlyForWhatTheZoneAsksOfItsParent() {
    Optional<Duration> ttl = Optional.of(Duration.ofMinutes(1));
    KeyChange gone = new KeyChange.ConfirmDs(APEX, OptionalInt.empty(), ttl);
    signWithParentElsewhere();
    assertThat(change(gone)).containsExactly("keys-in-use " + CHILD);
    assertThat(change(new KeyChange.ConfirmDs(APEX, OptionalInt.of(ZSK.dnskey().tag()), ttl)))
        .hasSize(1);
    change(unsignZone(APEX, false));
    change(gone);
    change(setSigning(APEX, signing().policy(), Optional.empty()));
    change(unsignZone(APEX, false));
    waitOnce();
    waitOnce();
    assertThat(isSigned()).isTrue();

    change(gone);
    waitOnce();
    waitOnce();

    assertThat(isSigned()).isFalse();
  }

  @Test
  void aCompromisedKeyStaysOnlyForTheTtlsThatItHasSigned() {
    signAndWait();
    change(new KeyChange.RollKey(APEX, key(Dnskey.ZSK, 3), true));
    store.apply(store.put("www." + CHILD, new RecordSet(RecordType.A, 7200, a(1).rdata())));
    waitOnce();
    waitOnce();
    assertThat(signing().keys()).contains(ZSK);

    waitOnce();

    assertThat(signing().keys()).doesNotContain(ZSK);
  }

  @Test
  void aCancelledRollOverGoesBackToTheOldKeyAndItsDs() {
    SigningKey next = key(Dnskey.KSK, 3);
    signAndWait();
    assertThat(change(new KeyChange.CancelRollover(APEX, true))).hasSize(1);
    change(rollKey(APEX, next));
    waitOnce();
    assertThat(ds()).isEqualTo(dsOf(next).rdata());

    change(new KeyChange.CancelRollover(APEX, true));

    assertThat(ds()).isEqualTo(dsOf(KSK).rdata());
    assertThat(signing().keys()).contains(next);
    advance(viewOf(KSK));
    pass(FIRST_WAIT);
    advance(viewOf(KSK));
    assertThat(signing().keys()).containsExactly(KSK, ZSK);
  }

  @Test
  void keysOfAnotherAlgorithmSignBeforeTheyArePublishedAndTheOldOnesAfterTheyAreWithdrawn() {
    beginAlgorithmRollover();
    assertThat(change(new KeyChange.RollAlgorithm(APEX, KSK, ZSK)))
        .containsExactly("keys-in-use " + CHILD);
    assertThat(signing().signers(RecordType.A, true)).containsExactly(ZSK, NEXT_ZSK);
    assertThat(signing().signers(RecordType.DNSKEY, true)).containsExactly(KSK);
    assertThat(steps().needsParent()).isFalse();

    takeStepAfter(RECORDS_WAIT, viewOf(KSK));
    assertThat(signing().signers(RecordType.CDS, true)).containsExactly(KSK, NEXT_KSK);
    assertThat(cds()).isEqualTo(dsOf(KSK).rdata());

    takeStepAfter(FIRST_WAIT, viewOf(KSK));
    assertThat(cds()).isEqualTo(dsOf(NEXT_KSK).rdata());
    assertThat(signing().publishedKeys()).containsExactly(NEXT_KSK, NEXT_ZSK, KSK, ZSK);
    assertThat(steps().needsParent()).isTrue();
    advance(viewOf(KSK));

    takeStepAfter(FIRST_WAIT, viewOf(NEXT_KSK));
    assertThat(signing().publishedKeys()).containsExactly(NEXT_KSK, NEXT_ZSK);
    assertThat(signing().signers(RecordType.A, false)).containsExactly(NEXT_ZSK, ZSK);
    assertThat(change(new KeyChange.CancelRollover(APEX, true))).hasSize(1);

    takeStepAfter(FIRST_WAIT, viewOf(NEXT_KSK));
    assertThat(signing().keys()).containsExactly(NEXT_KSK, NEXT_ZSK);
  }

  @ParameterizedTest
  @CsvSource({"0,", "1, WITHDRAWN", "2, REPLACED"})
  void aCancelledChangeOfTheAlgorithmRemovesTheNewKeysInReverseOrder(
      int taken, AlgorithmRollover.Phase phase) {
    beginAlgorithmRollover();
    Stream.of(RECORDS_WAIT, FIRST_WAIT)
        .limit(taken)
        .forEach(wait -> takeStepAfter(wait, viewOf(KSK)));

    assertThat(change(new KeyChange.CancelRollover(APEX, true))).isEmpty();

    assertThat(cds()).isEqualTo(dsOf(KSK).rdata());
    assertThat(signing().algorithmRollover().map(AlgorithmRollover::phase))
        .isEqualTo(Optional.ofNullable(phase));
  }

  @Test
  void aRollOverIsNotCancelledIfTheParentKnowsOnlyTheNewKey() {
    store.apply(
        new Command.DeleteZone(
            DomainName.of("example."), List.of(store.grant(1, "zone-not-empty", "example."))));
    signWithParentElsewhere();
    change(rollKey(APEX, NEXT_KSK));
    advance(viewOf(NEXT_KSK));

    assertThat(change(new KeyChange.CancelRollover(APEX, true))).containsExactly(BOGUS);
  }

  @Test
  void theLeaderRollsAKeyAtTheEndOfItsLifetime() {
    Instant end = store.now().plus(Duration.ofDays(90));
    signAndWait();
    assertThat(steps().nextRollover(false)).contains(end);
    assertThat(steps().nextRollover(true)).isEmpty();
    pass(Duration.between(store.now(), end).minusSeconds(1));
    offerNextKeys();
    assertThat(signing().keys()).containsExactly(KSK, ZSK);

    pass(Duration.ofSeconds(1));
    offerNextKeys();

    assertThat(signing().keys()).containsExactly(KSK, ZSK, NEXT_ZSK);
    assertThat(steps().nextRollover(false)).isEmpty();
    assertThat(steps().mayRoll(true)).isTrue();
    takeStepAfter(FIRST_WAIT, viewOf(KSK));
    assertThat(signing().signers(RecordType.A, false)).containsExactly(NEXT_ZSK);
    assertThat(steps().needsRecordTtl()).isFalse();
    takeStepAfter(RECORDS_WAIT, viewOf(KSK));
    assertThat(signing().keys()).containsExactly(KSK, NEXT_ZSK);
  }

  @Test
  void aSingleKeyIsRolledInBothJobsAndHasATwinMeanwhile() {
    store.apply(signing(KSK, KSK, false));
    takeStepAfter(FIRST_WAIT, NO_DS);
    assertThat(signing().twin()).isEmpty();
    assertThat(steps().nextRollover(false)).isEmpty();

    change(rollKey(APEX, NEXT_KSK));

    assertThat(signing().twin()).contains(key(Dnskey.ZSK, 1).dnskey());
    assertThat(signing().zsk().keys()).containsExactly(KSK, NEXT_KSK);
    assertThat(signing().ksk().keys()).containsExactly(KSK, NEXT_KSK);
    assertThat(change(rollKey(APEX, key(Dnskey.KSK, 9)))).hasSize(1);
    assertThat(change(new KeyChange.RollKey(APEX, key(Dnskey.KSK, 9), true))).isEmpty();
    assertThat(signing().zsk().rollover().orElseThrow().recordTtl()).isPresent();
    change(new KeyChange.CancelRollover(APEX, false));
    assertThat(signing().keys()).containsExactly(KSK);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachOfTwoKeysIsHurriedAndCancelledByItself(boolean ksk) {
    signAndWait();
    SigningKey third = key(ksk ? Dnskey.KSK : Dnskey.ZSK, 9);
    change(rollKey(APEX, ksk ? NEXT_KSK : NEXT_ZSK));
    assertThat(change(rollKey(APEX, third))).hasSize(1);
    assertThat(change(new KeyChange.RollKey(APEX, third, true))).isEmpty();
    assertThat(change(new KeyChange.RollKey(APEX, ksk ? NEXT_ZSK : NEXT_KSK, true))).isEmpty();

    change(new KeyChange.CancelRollover(APEX, ksk));

    assertThat(signing().keys()).containsExactlyInAnyOrder(KSK, ZSK, ksk ? NEXT_ZSK : NEXT_KSK);
  }

  @Test
  void aConfirmedDsEndsARollOverAlthoughTheParentCannotBeAsked() {
    signWithParentElsewhere();
    change(rollKey(APEX, NEXT_KSK));
    waitOnce();
    assertThat(steps().assumesDsTtl()).isTrue();
    assertThat(steps().needsParent()).isTrue();

    change(
        new KeyChange.ConfirmDs(
            APEX, OptionalInt.of(NEXT_KSK.dnskey().tag()), Optional.of(Duration.ofMinutes(1))));
    waitOnce();

    assertThat(signing().keys()).containsExactly(NEXT_KSK, ZSK);
  }

  @Test
  void anotherSecretReplacesPrivateKeysAndChangesNoAnswer() {
    beginAlgorithmRollover();
    Serial before = store.serial(CHILD);
    List<SigningKey> again =
        signing().keys().stream()
            .map(key -> new SigningKey(key.dnskey(), new Encrypted("other", "")))
            .toList();

    change(new KeyChange.EncryptKeys(APEX, again));

    assertThat(signing().keys()).isEqualTo(again);
    assertThat(store.serial(CHILD)).isEqualTo(before);
  }

  @Test
  void aNodeWithoutRenewalsStopsAnsweringADayBeforeSignaturesExpire() {
    SignatureTimes times = SignatureTimes.at(Duration.ofDays(14), store.now());

    assertThat(times.shortestLife()).hasDays(10);
    assertThat(times.lastAnswer()).isEqualTo(times.firstExpiration().minus(Duration.ofDays(1)));
  }

  @Test
  void theStatusOfANameListsTheTypesThatTheNodesWrite() {
    signAndWait();
    var status = EndpointStatus.reader(store.state(), store.now());

    assertThat(status.apply(APEX).ownedByNodes()).contains(RecordType.RRSIG, RecordType.DNSKEY);
    assertThat(status.apply(DomainName.of("www." + CHILD)).ownedByNodes())
        .contains(RecordType.RRSIG)
        .doesNotContain(RecordType.DNSKEY);
    assertThat(status.apply(DomainName.ofEndpoint(CUT)).ownedByNodes())
        .containsExactly(RecordType.DS);
  }

  @Test
  void unsigningAtOnceIsRefusedOnlyIfAnOutsideParentHasHadADs() {
    store.apply(
        new Command.DeleteZone(
            DomainName.of("example."), List.of(store.grant(1, "zone-not-empty", "example."))));
    signWithParentElsewhere();
    advance(NO_DS);
    assertThat(change(unsignZone(APEX, true))).isEmpty();

    signWithParentElsewhere();
    advance(viewOf(KSK));
    advance(NO_DS);

    assertThat(change(unsignZone(APEX, true))).containsExactly(BOGUS);
  }

  @Test
  void theOutcomeOfAStepNamesTheKeys() {
    signAndWait();

    assertThat(store.apply(new Command.ChangeKeys(rollKey(APEX, NEXT_ZSK))))
        .isEqualTo(
            new Outcome.KeysChanged(
                "signed; keys [1296, 1551, 2319]; 1551 signs the records, 1296 is for the parent"));
  }

  @Test
  void eachRefusedChangeOfKeysHasItsOwnCause() {
    signAndWait();
    change(rollKey(APEX, NEXT_ZSK));
    List<Dnskey> rsa = List.of(Dnskey.of(Dnskey.KSK, Dnskey.RSASHA256, new byte[1]));
    List<Dnskey> many = IntStream.range(10, 19).mapToObj(i -> key(Dnskey.ZSK, i).dnskey()).toList();

    assertThat(
            Stream.of(
                    rollKey(APEX, key(Dnskey.ZSK, 9)),
                    new KeyChange.CancelRollover(APEX, true),
                    setSigning(APEX, SigningPolicy.DEFAULT, Optional.of(rsa)),
                    setSigning(APEX, SigningPolicy.DEFAULT, Optional.of(many)),
                    new KeyChange.ExportKeys(DomainName.of("other.")))
                .map(it -> store.apply(new Command.ChangeKeys(it)).refusals().getFirst()))
        .hasExactlyElementsOfTypes(
            Refusal.KeyStepUnderWay.class,
            Refusal.NoRollover.class,
            Refusal.OtherAlgorithm.class,
            Refusal.TooManyOtherKeys.class,
            Refusal.NoSuchZone.class);
  }

  @Test
  void theWaitForUnsigningBeginsWhenTheDsIsGoneAndAllServersHaveTheStep() {
    signWithParentElsewhere();
    change(unsignZone(APEX, false));
    advance(viewOf(KSK));
    assertThat(steps().stageEnd()).isEmpty();
    assertThat(
            steps()
                .noting(new KeySteps.Observation(false, Optional.of(NO_DS)), store.now())
                .stageEnd())
        .isEmpty();

    advance(NO_DS);
    advance();

    assertThat(steps().stageEnd()).contains(store.now().plus(LAST_WAIT));
  }

  @Test
  void anIndependentPlanKeepsTheKeyOfADsAndUsesNoOverrideWhereItIsRefused() {
    signParent();
    store.apply(store.put(CHILD, RecordSet.of(RecordType.DNSKEY, 60, KSK.dnskey().rdata())));
    store.apply(store.put(CHILD, signature(RecordType.DNSKEY, KSK)));
    store.apply(store.put(CHILD, dsOf(KSK)));
    long override = store.grant(1, "never-empty", CHILD);
    RecordSets bare = store.contents(CHILD).without(RecordType.RRSIG).without(RecordType.NS);
    long plan = store.plan(CHILD, bare, "www.example.", RecordSets.of(a(1)));

    Command enact =
        new Command.EnactPlan(
            plan, new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of(override));

    assertThat(store.refusals(enact)).containsExactly(BOGUS);
    assertThat(store.state().overrides().get(override).usesLeft()).isOne();
    long unsigned = store.plan(CHILD, store.contents(CHILD).without(RecordType.RRSIG));
    assertThat(store.refusals(store.enact(unsigned, Command.Mode.INDEPENDENT)))
        .containsExactly(BOGUS);
  }

  @Test
  void formatFiveWritesAnyDsIntoASignedParent() {
    store.format(5);
    signParent();

    assertThat(store.refusals(store.put(CHILD, dsOf(KSK)))).isEmpty();
  }

  @Test
  void aSignatureWithoutASignerSignsNoKeys() {
    signParent();
    store.apply(store.put(CHILD, RecordSet.of(RecordType.DNSKEY, 60, KSK.dnskey().rdata())));
    byte[] whole = signature(RecordType.DNSKEY, KSK).rdata().getFirst().toBytes();
    store.apply(
        store.put(CHILD, RecordSet.of(RecordType.RRSIG, 60, Rdata.of(Arrays.copyOf(whole, 18)))));

    assertThat(store.refusals(store.put(CHILD, dsOf(KSK)))).containsExactly("signed-zone " + CUT);
  }

  @Test
  void aChildWithAnEmptyApexDoesNotKeepItsParentFromBeingSigned() {
    store.apply(store.put(CHILD, dsOf(KSK)));
    store.apply(store.delete(CHILD, store.grant(1, "never-empty", CHILD)));

    assertThat(signParent()).isEmpty();
  }

  @Test
  void aDeletedDelegationKeepsNoDs() {
    signAndWait();
    Command grant =
        new Command.GrantOverride(
            List.of("never-empty"), List.of(DomainName.ofEndpoint(CUT)), Duration.ofHours(1), 1);

    store.apply(store.delete(CUT, ((Outcome.OverrideGranted) store.apply(grant)).override()));

    assertThat(store.contents(CUT)).isEmpty();
  }

  @Test
  void onlyTheParentGetsTheDsAndNoZoneAboveIt() {
    store.zone(".");
    signAndWait();
    RecordSet servers = RecordSet.of(RecordType.NS, 60, StoreFixture.name("ns.invalid."));

    store.apply(store.put(CHILD + "@.", servers));

    assertThat(store.contents(CHILD + "@.")).containsExactly(servers);
  }

  @Test
  void aSignedFileReplacesNoDsInAParentThatTheNodesSign() {
    signParent();
    signAndWait();
    RecordSets apex = store.contents("example.").with(signature(RecordType.NS, ZSK));
    long plan = store.plan("example.", apex, CUT, store.contents(CUT).without(RecordType.DS));

    assertThat(
            store.refusals(
                new Command.ImportZone(
                    DomainName.of("example."), StoreFixture.SOA, new Serial(99), plan, List.of())))
        .isEmpty();

    assertThat(ds()).containsExactly(KSK.dnskey().ds(APEX));
  }

  @Test
  void theTtlOfADsIsUnknownIfTheStoreHasNoParent() {
    sign();
    assertThat(ParentDs.steps(store.state(), APEX, signing()).unknownDsTtl()).isZero();

    store.apply(
        new Command.DeleteZone(
            DomainName.of("example."), List.of(store.grant(1, "zone-not-empty", "example."))));

    assertThat(ParentDs.steps(store.state(), APEX, signing()).unknownDsTtl())
        .isEqualTo(SigningPolicy.UNKNOWN_DS_TTL);
  }

  @Test
  void theDsInAParentOfTheStoreIsTheOneThatUnsigningWouldBreak() {
    signAndWait();

    assertThat(KnownDs.ofUnsigning(store.state().zones(), APEX, signing()))
        .containsInstanceOf(Refusal.DsWithoutKey.class);
  }

  @Test
  void cachesMayHaveADsOfAnUnknownDigestOrOneWhoseRemovalWasOnlyConfirmed() {
    sign();
    List<Rdata> unknownDigest = List.of(Rdata.of(new byte[] {0, 1, 15, 99, 1}));

    assertThat(ofUnsigningAfter(NO_DS)).isEmpty();
    assertThat(
            List.of(
                new ParentView(unknownDigest, unknownDigest, 0),
                new ParentView(List.of(), List.of(), 0, true)))
        .allSatisfy(view ->
            assertThat(ofUnsigningAfter(view)).containsInstanceOf(Refusal.DsStillCached.class));
  }

  @Test
  void aPlanIsCountedAgainWithoutItsSignaturesWhenTheNodesBeginToSign() {
    store.apply(store.put("www." + CHILD, a(1)));
    store.guards(
        CHILD,
        new GuardSettings(
            OptionalInt.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            OptionalInt.of(100),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    long plan = store.plan("www." + CHILD, RecordSets.of(a(1)).with(signature(RecordType.A, ZSK)));
    assertThat(store.state().plans().effect(plan, APEX)).contains(new PlanEffect(0, 1, 0));

    sign();

    assertThat(store.state().plans().effect(plan, APEX)).contains(PlanEffect.NONE);
  }

  private Optional<Refusal> ofUnsigningAfter(ParentView view) {
    Signing it = signing();
    return KnownDs.ofUnsigning(
        store.state().zones(),
        APEX,
        new Signing(
            it.policy(),
            it.stage(),
            it.zsk(),
            it.ksk(),
            it.period(),
            it.version(),
            it.countedAt(),
            Optional.of(view),
            it.problem(),
            it.algorithmRollover()));
  }

  private void beginAlgorithmRollover() {
    signWithParentElsewhere();
    assertThat(change(new KeyChange.RollAlgorithm(APEX, NEXT_KSK, NEXT_ZSK))).isEmpty();
  }

  /// Checks that the next step comes exactly `wait` after all servers have the present one.
  private void takeStepAfter(Duration wait, ParentView parent) {
    long version = signing().version();
    assertThat(steps().waitsForServers()).isTrue();
    advance(parent);
    assertThat(steps().waitsForServers()).isFalse();
    pass(wait.minusSeconds(1));
    advance(parent);
    assertThat(signing().version()).isEqualTo(version);
    pass(Duration.ofSeconds(1));
    advance(parent);
    assertThat(signing().version()).isGreaterThan(version);
  }

  private void offerNextKeys() {
    KeySteps.Observation seen = new KeySteps.Observation(true, Optional.empty());
    change(
        new KeyChange.AdvanceSigning(
            APEX, store.now(), steady, signing().version(), seen, List.of(NEXT_KSK, NEXT_ZSK), ""));
  }

  private KeySteps steps() {
    return new KeySteps(APEX, signing());
  }

  private void waitOnce() {
    advance();
    pass(FIRST_WAIT);
    advance();
  }

  private List<String> signParent() {
    return change(
        new KeyChange.SignZone(
            DomainName.of("example."),
            SigningPolicy.DEFAULT,
            KSK,
            ZSK,
            false,
            List.of(),
            store.now(),
            List.of()));
  }

  private void signWithParentElsewhere() {
    SigningPolicy policy =
        new SigningPolicy(
            Duration.ofDays(14),
            Duration.ofMinutes(5),
            Duration.ZERO,
            Duration.ZERO,
            false,
            List.of("192.0.2.53:53"));
    change(
        new KeyChange.SignZone(APEX, policy, KSK, ZSK, false, List.of(), store.now(), List.of()));
    waitOnce();
  }

  private boolean isSigned() {
    return store.state().zones().find(APEX).orElseThrow().signing().isPresent();
  }

  private List<Rdata> cds() {
    return RecordSets.of(signing().recordSets(APEX))
        .find(RecordType.CDS)
        .map(RecordSet::rdata)
        .orElse(List.of());
  }

  private static RecordSet dsOf(SigningKey... keys) {
    return new RecordSet(
        RecordType.DS, 60, Stream.of(keys).map(key -> key.dnskey().ds(APEX)).toList());
  }

  private static ParentView viewOf(SigningKey... keys) {
    return new ParentView(dsOf(keys).rdata(), dsOf(keys).rdata(), 60);
  }

  private void advance(ParentView parent) {
    KeySteps.Observation seen = new KeySteps.Observation(true, Optional.of(parent));
    change(
        new KeyChange.AdvanceSigning(
            APEX, store.now(), steady, signing().version(), seen, List.of(), ""));
  }

  private void pass(Duration time) {
    store.pass(time);
    steady = steady.extendedTo(store.now(), time);
  }

  private void sign() {
    assertThat(store.refusals(signing(KSK, ZSK, false))).isEmpty();
  }

  private void signAndWait() {
    sign();
    waitOnce();
  }

  private Command signing(SigningKey ksk, SigningKey zsk, boolean shared) {
    return new Command.ChangeKeys(
        new KeyChange.SignZone(
            APEX, SigningPolicy.DEFAULT, ksk, zsk, shared, List.of(), store.now(), List.of()));
  }

  private void advance() {
    advance(signing().version());
  }

  private void advance(long version) {
    KeySteps.Observation seen = new KeySteps.Observation(true, Optional.empty());
    change(new KeyChange.AdvanceSigning(APEX, store.now(), steady, version, seen, List.of(), ""));
  }

  private List<String> change(KeyChange change) {
    return store.refusals(new Command.ChangeKeys(change));
  }

  private Signing signing() {
    return store.state().zones().find(APEX).orElseThrow().signing().orElseThrow();
  }

  private List<Rdata> ds() {
    return store.contents(CUT).find(RecordType.DS).map(RecordSet::rdata).orElse(List.of());
  }

  private static SigningKey key(int flags, int number) {
    return new SigningKey(Dnskey.of(flags, 15, new byte[] {(byte) number}), new Encrypted("s", ""));
  }

  /// The store reads only the type that it covers, and the tag of its key.
  private static RecordSet signature(RecordType covered, SigningKey key) {
    ByteBuffer octets = ByteBuffer.allocate(20);
    octets.putShort(0, (short) covered.code()).putShort(16, (short) key.dnskey().tag());
    return RecordSet.of(RecordType.RRSIG, 60, Rdata.of(octets.array()));
  }

  private static KeyChange.UnsignZone unsignZone(DomainName zone, boolean atOnce) {
    return new KeyChange.UnsignZone(zone, atOnce, Optional.empty(), List.of());
  }

  private static KeyChange rollKey(DomainName zone, SigningKey next) {
    return new KeyChange.RollKey(zone, next, false);
  }

  private static KeyChange setSigning(
      DomainName zone, SigningPolicy policy, Optional<List<Dnskey>> otherKeys) {
    return new KeyChange.SetSigning(zone, policy, otherKeys, List.of(), Optional.empty());
  }
}
