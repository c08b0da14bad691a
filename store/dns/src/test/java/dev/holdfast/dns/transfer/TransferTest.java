package dev.holdfast.dns.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.access.Principal;
import dev.holdfast.access.Token;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// Transfers, as another implementation receives them over TCP.
class TransferTest {

  private static final DomainName APEX = DomainName.of("example.");
  private static final byte[] SECRET = Digest.ofContent(new byte[] {1}).toBytes();
  private static final Token KEY =
      new Token(
          "ns2",
          new Principal("secondaries"),
          Digest.of(SECRET),
          Optional.of(TsigAlgorithm.HMAC_SHA256),
          Optional.empty(),
          new Change("ada", "a test needs it", Instant.EPOCH, 1),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  private final AtomicReference<Zones> zones = new AtomicReference<>(Zones.NONE);
  private boolean hasSecondaries = true;
  private final ZoneHistory history = new ZoneHistory(1000, _ -> hasSecondaries);
  private long generation = 1_000_000;
  private final TransferResponder transfers =
      new TransferResponder(
          new TsigVerifier(id -> Optional.of(KEY).filter(key -> key.id().equals(id))),
          AnswerPolicy.ALWAYS,
          (_, _, caller) -> caller.isPresent() ? Optional.empty() : Optional.of("sign the request"),
          history,
          Signer.withoutSecret());
  private final DnsServer server =
      DnsServer.start(
          DnsServerOptions.builder(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
              .transfers(transfers)
              .build(),
          zones::get,
          AnswerPolicy.ALWAYS,
          DnsServerListener.NONE);

  @AfterEach
  void close() {
    server.close();
  }

  private void publish(Zones next) {
    history.add(ZonesDelta.between(zones.get(), next));
    zones.set(next);
  }

  private void start() {
    publish(
        TestZones.of(
            """
            $ORIGIN example.
            $TTL 600
            @ SOA ns1 hostmaster 42 7200 900 1209600 300
            @ NS ns1
            @ MX 10 mail
            ns1 A 192.0.2.1
            www CNAME ns1
            out CNAME ns1.elsewhere.
            txt TXT "some text"
            $GENERATE 1-3000 host$ A 10.0.0.1
            """));
  }

  /// Gives a name these addresses, as one change of the zone; none at all delete it.
  private void put(String name, int ttl, String... addresses) {
    Zone zone = zones.get().find(APEX).orElseThrow();
    RecordSets contents =
        addresses.length == 0
            ? RecordSets.NONE
            : RecordSets.of(
                new RecordSet(
                    RecordType.A,
                    ttl,
                    List.of(addresses).stream()
                        .map(text -> Rdata.of(InetAddress.ofLiteral(text).getAddress()))
                        .toList()));
    Live live = new Live(++generation, contents, new Change("ada", "", Instant.EPOCH, generation));
    publish(zones.get().with(zone.enact(DomainName.of(name), live).nextVersion()));
  }

  private static TSIG key(byte[] secret) {
    return new TSIG(TSIG.HMAC_SHA256, Name.fromConstantString("ns2."), secret);
  }

  private ZoneTransferIn axfr(TSIG key) throws Exception {
    ZoneTransferIn transfer =
        ZoneTransferIn.newAXFR(
            Name.fromConstantString("example."), server.addresses().getFirst(), key);
    transfer.run();
    return transfer;
  }

  private ZoneTransferIn ixfr(long serial) throws Exception {
    ZoneTransferIn transfer =
        ZoneTransferIn.newIXFR(
            Name.fromConstantString("example."),
            serial,
            false,
            server.addresses().getFirst(),
            key(SECRET));
    transfer.run();
    return transfer;
  }

  private static TreeSet<String> texts(List<Record> records) {
    TreeSet<String> texts = new TreeSet<>();
    records.forEach(record -> texts.add(record.toString().replaceAll("\\s+", " ")));
    return texts;
  }

  @Test
  void sendsAWholeZoneInSeveralSignedMessages() throws Exception {
    start();

    List<Record> records = axfr(key(SECRET)).getAXFR();

    assertThat(records).hasSize(3000 + 8);
    assertThat(records.getFirst()).isEqualTo(records.getLast());
    assertThat(texts(records))
        .contains(
            "example. 600 IN MX 10 mail.example.",
            "example. 600 IN NS ns1.example.",
            "host3000.example. 600 IN A 10.0.0.1",
            "out.example. 600 IN CNAME ns1.elsewhere.",
            "txt.example. 600 IN TXT \"some text\"",
            "www.example. 600 IN CNAME ns1.example.");
  }

  @Test
  void aClientThatIsCurrentGetsNothing() throws Exception {
    start();

    assertThat(ixfr(42).isCurrent()).isTrue();
    assertThat(ixfr(43).isCurrent()).isTrue();
  }

  @Test
  void severalChangesArriveAsOneDifference() throws Exception {
    start();
    put("host1.example.", 600, "10.0.0.1", "10.0.0.2");
    put("host1.example.", 600, "10.0.0.3", "10.0.0.1");
    put("passing.example.", 600, "10.0.0.4");
    put("host2.example.", 60, "10.0.0.1");
    put("passing.example.", 600);

    List<ZoneTransferIn.Delta> deltas = ixfr(42).getIXFR();

    assertThat(deltas).hasSize(1);
    assertThat(deltas.getFirst().start).isEqualTo(42);
    assertThat(deltas.getFirst().end).isEqualTo(47);
    assertThat(texts(withoutSoa(deltas.getFirst().deletes)))
        .containsExactly("host2.example. 600 IN A 10.0.0.1");
    assertThat(texts(withoutSoa(deltas.getFirst().adds)))
        .containsExactly("host1.example. 600 IN A 10.0.0.3", "host2.example. 60 IN A 10.0.0.1");
  }

  private static List<Record> withoutSoa(List<Record> records) {
    return new ArrayList<>(records.subList(1, records.size()));
  }

  @Test
  void aClientWithAnUnknownVersionGetsTheWholeZone() throws Exception {
    start();
    put("host1.example.", 600, "10.0.0.2");

    assertThat(ixfr(41).isAXFR()).isTrue();
    assertThat(ixfr(42).isIXFR()).isTrue();
  }

  @Test
  void remembersNoChangesBeforeTheFirstTransfer() throws Exception {
    hasSecondaries = false;
    start();
    put("host1.example.", 600, "10.0.0.2");

    assertThat(ixfr(42).isAXFR()).isTrue();
    put("host1.example.", 600, "10.0.0.3");
    assertThat(ixfr(42).isAXFR()).isTrue();
    assertThat(ixfr(43).isIXFR()).isTrue();
  }

  @Test
  void sendsTheWholeZoneToAClientWithAnOldVersion() throws Exception {
    start();
    for (int i = 0; i < 1000; i++) {
      put("host1.example.", 600, "10.0.1." + i % 250);
    }

    assertThat(ixfr(42).isAXFR()).isTrue();
    assertThat(ixfr(1000).getIXFR()).hasSize(1);
  }

  /// After a restore, serials jump.
  @Test
  void aJumpOfTheSerialGivesTheWholeZoneOrOneDifference() throws Exception {
    start();
    Zone zone = zones.get().find(APEX).orElseThrow();
    publish(zones.get().with(zone.with(Serial.of(1_000_000_042))));

    assertThat(ixfr(42).getIXFR()).hasSize(1);
    assertThat(ixfr(43).isAXFR()).isTrue();
  }

  @Test
  void refusesClientsWithoutAccessAndWrongKeys() {
    start();

    assertThatThrownBy(() -> axfr(null))
        .isInstanceOf(ZoneTransferException.class)
        .hasMessageContaining("REFUSED");
    assertThatThrownBy(() -> axfr(key(new byte[32])))
        .isInstanceOf(ZoneTransferException.class)
        .hasMessageContaining("NOTAUTH");
  }

  /// The signature alone is longer than a datagram without EDNS may be.
  @Test
  void refusesAKeyWithALongNameOverUdp() {
    start();
    Name name = Name.fromConstantString(("k".repeat(63) + ".").repeat(3) + "k".repeat(61) + ".");
    Message query = Messages.query("example. IXFR");
    query.addRecord(
        new TSIGRecord(
            name, DClass.ANY, 0, name, Instant.now(), TSIG.FUDGE, new byte[32], 1, 0, new byte[0]),
        Section.ADDITIONAL);

    Reply reply =
        transfers.answer(
            ZoneViews.single(zones::get).all().getFirst(),
            query.toWire(),
            Messages.client(Transport.UDP));

    Message response = Messages.read(((Reply.Message) reply).octets());
    assertThat(response.getRcode()).isEqualTo(Rcode.NOTAUTH);
    assertThat(response.getQuestion()).isEqualTo(query.getQuestion());
  }

  @Test
  void answersNotauthForAnUnknownZone() {
    assertThatThrownBy(() -> axfr(key(SECRET)))
        .isInstanceOf(ZoneTransferException.class)
        .hasMessageContaining("NOTAUTH");
  }
}
