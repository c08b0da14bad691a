package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.SignatureTimes;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.signing.SteadyTime;
import dev.holdfast.zone.Serial;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What signing does to the rest of the store. `SigningEqualityTest` has the timing of all steps.
class SigningTest {

  private static final String CHILD = "child.example.";
  private static final String CUT = "child.example.@example.";
  private static final DomainName APEX = DomainName.of(CHILD);
  private static final SigningKey KSK = key(Dnskey.KSK, 1);
  private static final SigningKey ZSK = key(Dnskey.ZSK, 2);
  private static final Duration FIRST_WAIT = Duration.ofMinutes(65);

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
  void aLateReportCountsForNoLaterStep() {
    signAndWait();
    long earlier = signing().version();
    change(new KeyChange.RollKey(APEX, key(Dnskey.ZSK, 3)));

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

    change(new KeyChange.UnsignZone(APEX, false));

    assertThat(ds()).isEmpty();
    assertThat(signing().stage().kind()).isEqualTo(Stage.Kind.ENDING);
    assertThat(store.refusals(new Command.DeleteZone(APEX, List.of())))
        .containsExactly("keys-in-use " + CHILD);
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
    assertThat(change(new KeyChange.RollKey(APEX, key(Dnskey.ZSK, 3)))).hasSize(1);

    change(new KeyChange.SetSigning(APEX, SigningPolicy.DEFAULT, Optional.of(List.of())));
    advance();
    assertThat(signing().stage().otherKeys()).containsExactly(other);
    pass(FIRST_WAIT);
    advance();

    assertThat(signing().stage().otherKeys()).isEmpty();
  }

  @Test
  void theValidityAndWithItTheLongestTtlStay() {
    sign();
    SigningPolicy shorter =
        new SigningPolicy(
            Duration.ofDays(1), Duration.ZERO, Duration.ZERO, Duration.ZERO, false, List.of());

    assertThat(change(new KeyChange.SetSigning(APEX, shorter, Optional.empty())))
        .containsExactly("keys-in-use " + CHILD);
    assertThat(shorter.longestTtlSeconds()).isEqualTo(43_200);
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
    change(new KeyChange.RollKey(APEX, key(Dnskey.ZSK, 3)));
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

  private void pass(Duration time) {
    store.pass(time);
    steady = steady.extendedTo(store.now(), time);
  }

  private void sign() {
    assertThat(store.refusals(signing(KSK, ZSK, false))).isEmpty();
  }

  private void signAndWait() {
    sign();
    advance();
    pass(FIRST_WAIT);
    advance();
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
}
