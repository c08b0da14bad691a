package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A zone that was signed elsewhere is as it was signed, or not signed at all.
class SignedZoneTest {

  private static final RecordType NSEC3 = new RecordType(50);

  private final StoreFixture store = new StoreFixture();

  SignedZoneTest() {
    assertThat(load(7, signed(1), "www.example.", signed(1, a(1)), "h1.example.", chain(1)))
        .isEmpty();
  }

  @Test
  void importReplacesAllSignaturesWithTheSameSerialToo() {
    assertThat(load(7, signed(2), "www.example.", signed(2, a(1)), "h2.example.", chain(2)))
        .isEmpty();

    assertThat(store.serial("example.")).isEqualTo(new Serial(7));
    assertThat(store.contents("www.example.")).isEqualTo(signed(2, a(1)));
    assertThat(store.contents("h1.example.")).isEmpty();
    assertThat(store.contents("h2.example.")).isEqualTo(chain(2));
  }

  @Test
  void signedImportWithAnOlderSerialIsRefused() {
    assertThat(load(6, signed(2), "www.example.", signed(2, a(1))))
        .containsExactly("signed-zone example.");
  }

  @Test
  void signedImportThatLacksALiveNameIsRefused() {
    assertThat(load(8, signed(2))).containsExactly("signed-zone www.example.");
    assertThat(store.serial("example.")).isEqualTo(new Serial(7));
  }

  @Test
  void changeThatVoidsTheSignaturesIsRefusedUnlessAnOverrideNamesTheZone() {
    Command put = store.put("www.example.", a(2));
    assertThat(store.refusals(put)).containsExactly("signed-zone www.example.");

    long override = store.grant(1, "signed-zone", "example.");
    assertThat(store.refusals(store.put("www.example.", a(2), override))).isEmpty();
  }

  @Test
  void onlyTheDeletionOfTheSignaturesAtTheApexGivesThemUp() {
    assertThat(store.refusals(store.put("example.", a(2)))).containsExactly("signed-zone example.");
    assertThat(store.refusals(store.put("new.example.", a(2))))
        .containsExactly("signed-zone new.example.");
  }

  @Test
  void eachNameOfAPlanIsKeptFromVoidingTheSignatures() {
    long plan = store.plan("a.example.", RecordSets.of(a(1)), "b.example.", RecordSets.of(a(1)));

    assertThat(store.refusals(store.enact(plan, Command.Mode.INDEPENDENT)))
        .containsExactly("signed-zone a.example.", "signed-zone b.example.");
  }

  @Test
  void overrideOfThisGuardWaitsUntilAllMembersKnowIt() {
    Command grant =
        new Command.GrantOverride(
            List.of("signed-zone"), List.of(DomainName.of("example.")), Duration.ofHours(1), 1);

    assertThat(Formats.of(grant)).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"api.example.", "example."})
  void zoneThatChangedAfterItWasSignedChangesFreelyUntilItIsSignedAgain(String changed) {
    Command put = store.put("www.example.", a(2));
    store.format(3);
    assertThat(store.refusals(store.put(changed, a(3)))).isEmpty();
    store.format(5);
    assertThat(store.refusals(put)).containsExactly("signed-zone www.example.");

    store.format(6);
    assertThat(store.refusals(put)).isEmpty();

    RecordSets www = signed(2, a(1));
    assertThat(
            load(
                20,
                signed(2, a(3)).with(unsigned().asList().getFirst()),
                "www.example.",
                www,
                "api.example.",
                www))
        .isEmpty();
    assertThat(store.refusals(put)).containsExactly("signed-zone www.example.");
  }

  @Test
  void restoredZoneChangesFreelyBecauseItsSerialHasVoidedTheSignatures() {
    Command put = store.put("www.example.", a(2));
    assertThat(store.refusals(put)).containsExactly("signed-zone www.example.");

    store.restore(Restoration.of(store.state(), Restoration.USUAL_LEAP, "ada", "a backup"));

    assertThat(store.refusals(put)).isEmpty();
  }

  @Test
  void planThatRestatesTheApexOfARestoredZoneDoesNotLockItAgain() {
    Command put = store.put("www.example.", a(2));
    store.restore(Restoration.of(store.state(), Restoration.USUAL_LEAP, "ada", "a backup"));

    assertThat(store.refusals(store.enact(store.plan("example.", signed(1)), Command.Mode.ATOMIC)))
        .isEmpty();

    assertThat(store.refusals(put)).isEmpty();
  }

  @Test
  void importThatLeavesTheApexAsItIsKeepsTheZoneProtected() {
    assertThat(load(7, signed(1), "www.example.", signed(2, a(1, 2)))).isEmpty();
    assertThat(store.refusals(store.put("www.example.", a(1, 2)))).isEmpty();

    assertThat(store.refusals(store.put("www.example.", a(1, 3))))
        .containsExactly("signed-zone www.example.");
  }

  @Test
  void zoneChangesFreelyOnceTheSignaturesAtItsApexAreDeleted() {
    store.apply(
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(DomainName.of("example."), Optional.of(RecordType.RRSIG))),
            List.of(),
            List.of()));

    assertThat(store.refusals(store.put("www.example.", a(2)))).isEmpty();
  }

  @Test
  void unsignedImportLeavesNoChainBehind() {
    assertThat(load(8, unsigned(), "www.example.", RecordSets.of(a(1)))).isEmpty();

    assertThat(store.contents("h1.example.")).isEmpty();
    assertThat(store.refusals(store.put("www.example.", a(2)))).isEmpty();
  }

  @Test
  void neverEmptyDoesNotCountSignatures() {
    RecordSet text = RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, 'a'}));
    load(8, signed(2), "www.example.", signed(2, a(1)), "token.example.", signed(2, text));

    assertThat(
            load(9, signed(3), "www.example.", signed(3, a(1)), "token.example.", RecordSets.NONE))
        .isEmpty();
  }

  private List<String> load(int serial, RecordSets apex, Object... endpoints) {
    Object[] all = new Object[endpoints.length + 2];
    all[0] = "example.";
    all[1] = apex;
    System.arraycopy(endpoints, 0, all, 2, endpoints.length);
    return store.refusals(
        new Command.ImportZone(
            DomainName.of("example."),
            StoreFixture.SOA,
            new Serial(serial),
            store.plan(all),
            List.of()));
  }

  private static RecordSets unsigned() {
    return RecordSets.of(RecordSet.of(RecordType.NS, 60, StoreFixture.name("ns.invalid.")));
  }

  private static RecordSets signed(int key) {
    return signed(key, unsigned().asList().getFirst());
  }

  private static RecordSets signed(int key, RecordSet set) {
    return RecordSets.of(
        List.of(set, RecordSet.of(RecordType.RRSIG, 60, Rdata.of(new byte[] {(byte) key}))));
  }

  private static RecordSets chain(int salt) {
    return signed(salt, RecordSet.of(NSEC3, 60, Rdata.of(new byte[] {1, 0, (byte) salt})));
  }
}
