package dev.holdfast.dns.signer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.Signing;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.ZoneTransferIn;

/// A secondary that takes changes from two nodes in turn has what a new node would send it whole.
class SignedTransferTest {

  private static final List<String> LABELS = List.of("a", "b", "c", "*");

  private final Random random = new Random(1);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void changesFromAnyNodeFitTogether(boolean nsec3) throws Exception {
    Signing signing = SigningServer.signing(Algorithm.ED25519, 2, nsec3);
    Zone zone = SigningServer.signed(SampleZone.zone(), signing);
    try (SigningServer one = new SigningServer(SigningServer.SECRET);
        SigningServer two = new SigningServer(SigningServer.SECRET)) {
      List<SigningServer> nodes = List.of(one, two);
      one.publish(zone);
      two.publish(zone);
      Set<String> copy = texts(one.axfr(SampleZone.APEX));
      for (int round = 1; round <= 40; round++) {
        long serial = zone.serial().value();
        for (int i = random.nextInt(3); i >= 0; i--) {
          zone = i == 0 && round % 10 == 0 ? withOtherSigning(zone, round) : changed(zone, random);
          one.publish(zone);
          two.publish(zone);
        }

        apply(nodes.get(round % 2), serial, copy);

        try (SigningServer fresh = new SigningServer(SigningServer.SECRET)) {
          fresh.publish(zone);
          assertThat(copy).as("round %d", round).isEqualTo(texts(fresh.axfr(SampleZone.APEX)));
        }
      }
    }
  }

  /// With renewed signatures, or a new key.
  private static Zone withOtherSigning(Zone zone, int round) {
    Signing signing = zone.signing().orElseThrow();
    int flags = round == 20 ? Dnskey.KSK : Dnskey.ZSK;
    Signing next =
        round % 20 == 0
            ? new KeySteps(zone.name(), signing)
                .roll(SigningServer.SECRET.encrypt(PrivateKey.random(Algorithm.ED25519), flags))
            : signing.renewedAt(Instant.now().plus(Duration.ofHours(6 + round / 5)));
    return SigningServer.signed(zone, next).nextVersion();
  }

  /// With data, a cut, a DNAME or nothing at one of a few names that lie below each other.
  static Zone changed(Zone zone, Random random) {
    StringBuilder name = new StringBuilder(SampleZone.APEX);
    for (int labels = random.nextInt(3); labels >= 0; labels--) {
      name.insert(0, LABELS.get(random.nextInt(labels == 0 ? 4 : 3)) + ".");
    }
    Rdata target = Rdata.of(DomainName.of("ns.invalid.").toWire());
    RecordSet address = RecordSet.of(RecordType.A, 60, SampleZone.address(random.nextInt(2)));
    RecordSet servers = RecordSet.of(RecordType.NS, 60, target);
    RecordSet ds =
        RecordSet.of(RecordType.DS, 60, Dnskey.of(Dnskey.KSK, 15, new byte[1]).ds(zone.name()));
    List<RecordSets> choices =
        List.of(
            RecordSets.NONE,
            RecordSets.of(address),
            RecordSets.of(new RecordSet(RecordType.A, 30, address.rdata())),
            RecordSets.of(servers, address),
            RecordSets.of(servers, ds),
            RecordSets.of(RecordSet.of(RecordType.DNAME, 60, target)));
    int kinds = name.charAt(0) == '*' ? 3 : choices.size();
    return SampleZone.with(zone, name.toString(), choices.get(random.nextInt(kinds)));
  }

  private static void apply(SigningServer node, long serial, Set<String> copy) throws Exception {
    ZoneTransferIn transfer =
        ZoneTransferIn.newIXFR(
            Name.fromString(SampleZone.APEX), serial, false, node.address(), null);
    transfer.run();
    assertThat(transfer.isIXFR()).isTrue();
    for (ZoneTransferIn.Delta delta : transfer.getIXFR()) {
      assertThat(copy).containsAll(texts(delta.deletes));
      copy.removeAll(texts(delta.deletes));
      assertThat(copy).doesNotContainAnyElementsOf(texts(delta.adds));
      copy.addAll(texts(delta.adds));
    }
  }

  private static Set<String> texts(List<Record> records) {
    Set<String> texts = new TreeSet<>();
    records.forEach(record -> assertThat(texts.add(record.toString())).as("%s", record).isTrue());
    return texts;
  }
}
