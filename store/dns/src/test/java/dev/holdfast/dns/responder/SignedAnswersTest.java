package dev.holdfast.dns.responder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.dnssec.ValidatingResolver;

/// A validating resolver accepts every answer from a signed zone: data, aliases, wildcards and
/// proofs of absence. BIND's `dnssec-signzone` has signed the zones.
class SignedAnswersTest {

  private static final List<String> QUESTIONS =
      List.of(
          "signed.example. SOA NOERROR",
          "signed.example. DNSKEY NOERROR",
          "signed.example. SRV NOERROR",
          "www.signed.example. A NOERROR",
          "www.signed.example. TXT NOERROR",
          "chain.signed.example. AAAA NOERROR",
          "x.wild.signed.example. A NOERROR",
          "y.x.wild.signed.example. TXT NOERROR",
          "x.wild.signed.example. MX NOERROR",
          "to-wild.signed.example. A NOERROR",
          "to-nothing.signed.example. A NXDOMAIN",
          "nothing.signed.example. A NXDOMAIN",
          "y.x.nothing.signed.example. A NXDOMAIN",
          "zzz.signed.example. A NXDOMAIN",
          "between.signed.example. A NOERROR",
          "b.between.signed.example. TXT NOERROR",
          "a.b.between.signed.example. A NOERROR",
          "secure.signed.example. DS NOERROR",
          "insecure.signed.example. DS NOERROR",
          "moved.signed.example. DNAME NOERROR");

  /// Proofs with opt-out are valid without making an answer secure (RFC 5155, section 9.2).
  @ParameterizedTest
  @CsvSource({"nsec,true", "nsec3,true", "opt-out,false"})
  void aValidatingResolverAcceptsAllAnswers(String file, boolean secure) throws Exception {
    Zones zones = Zones.NONE.with(zone(file));
    try (DnsServer server =
        DnsServer.start(
            DnsServerOptions.on(new InetSocketAddress("127.0.0.1", 0)),
            () -> zones,
            AnswerPolicy.ALWAYS,
            DnsServerListener.NONE)) {
      ValidatingResolver resolver = validating(server.addresses().getFirst());
      List<String> rejected = new ArrayList<>();
      for (String question : QUESTIONS) {
        Message response = resolver.send(Messages.query(question));
        String rcode = Rcode.string(response.getRcode());
        boolean isSecure = response.getHeader().getFlag(Flags.AD);
        if (!question.endsWith(" " + rcode) || (secure && !isSecure)) {
          rejected.add(question + ": " + response);
        }
      }

      assertThat(rejected).isEmpty();
    }
  }

  @Test
  void namesOfNsec3RecordsDoNotExistForQueries() throws Exception {
    Zone zone = zone("nsec3");
    Zones zones = Zones.NONE.with(zone);
    List<DomainName> hashes =
        zone.endpoints().entrySet().stream()
            .filter(entry -> entry.getValue().live().contents().has(RecordType.of(Type.NSEC3)))
            .map(Map.Entry::getKey)
            .toList();
    Responder responder = Responders.withoutKeys(AnswerPolicy.ALWAYS);
    assertThat(hashes).isNotEmpty();
    for (DomainName hash : hashes) {
      byte[] query = signed(hash + " NSEC3").toWire();
      Reply reply = responder.respond(zones, query, Messages.client(Transport.TCP));
      Message response = Messages.read(((Reply.Message) reply).octets());

      assertThat(response.getRcode()).isEqualTo(Rcode.NXDOMAIN);
      assertThat(response.getSection(Section.AUTHORITY))
          .extracting(Record::getType)
          .contains(Type.NSEC3, Type.RRSIG);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"nsec", "nsec3", "opt-out"})
  void referralsHaveDsRecordsOrAProofOfTheirAbsence(String file) throws Exception {
    Zones zones = Zones.NONE.with(zone(file));

    assertThat(authority(zones, "x.secure.signed.example. A"))
        .containsExactly(Type.NS, Type.DS, Type.RRSIG);
    assertThat(authority(zones, "x.insecure.signed.example. A"))
        .startsWith(Type.NS, file.equals("nsec") ? Type.NSEC : Type.NSEC3, Type.RRSIG);
  }

  @ParameterizedTest
  @ValueSource(strings = {"nsec", "nsec3"})
  void answersHaveNoSignaturesOnceTheZoneHasChanged(String file) throws Exception {
    Zone zone = zone(file);
    Responder responder = Responders.withoutKeys(AnswerPolicy.ALWAYS);
    byte[] query = signed("www.signed.example. A").toWire();

    assertThat(
            signatures(
                responder.respond(Zones.NONE.with(zone), query, Messages.client(Transport.UDP))))
        .isEqualTo(1);
    assertThat(
            signatures(
                responder.respond(
                    Zones.NONE.with(zone.nextVersion()), query, Messages.client(Transport.UDP))))
        .isZero();
  }

  /// The store may hold any octets as records of these types.
  @Test
  void answersDespiteMalformedSignaturesAndKeys() throws Exception {
    Zone zone = zone("nsec3");
    RecordSets apex = zone.contents(zone.name());
    for (int type : new int[] {Type.RRSIG, Type.DNSKEY, Type.NSEC3PARAM}) {
      RecordSet malformed = RecordSet.of(RecordType.of(type), 60, Rdata.of(new byte[] {1}));
      zone = TestZones.enact(zone, zone.name().toString(), apex.with(malformed));
      Reply reply =
          Responders.withoutKeys(AnswerPolicy.ALWAYS)
              .respond(
                  Zones.NONE.with(zone),
                  signed("www.signed.example. A").toWire(),
                  Messages.client(Transport.UDP));
      assertThat(Messages.read(((Reply.Message) reply).octets()).getSection(Section.ANSWER))
          .extracting(Record::getType)
          .startsWith(Type.A);
    }
  }

  private static Zone zone(String file) throws IOException {
    String name = "signed/" + file + ".zone";
    try (InputStream in = SignedAnswersTest.class.getResourceAsStream(name)) {
      ZoneFile read = ZoneFileReader.read(in, name, DomainName.ROOT);
      return TestZones.zone(read);
    }
  }

  private static ValidatingResolver validating(InetSocketAddress server) throws IOException {
    SimpleResolver transport = new SimpleResolver(server);
    transport.setTimeout(TestTimeouts.WAIT);
    ValidatingResolver resolver = new ValidatingResolver(transport);
    Message keys = transport.send(Messages.query("signed.example. DNSKEY"));
    StringBuilder anchors = new StringBuilder();
    keys.getSection(Section.ANSWER).stream()
        .filter(record -> record instanceof DNSKEYRecord key && key.getFlags() == 257)
        .forEach(key -> anchors.append(key).append('\n'));
    resolver.loadTrustAnchors(
        new ByteArrayInputStream(anchors.toString().getBytes(StandardCharsets.US_ASCII)));
    return resolver;
  }

  private static Message signed(String question) {
    Message query = Messages.query(question);
    query.addRecord(new OPTRecord(1232, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
    return query;
  }

  private static List<Integer> authority(Zones zones, String question) {
    Reply reply =
        Responders.withoutKeys(AnswerPolicy.ALWAYS)
            .respond(zones, signed(question).toWire(), Messages.client(Transport.UDP));
    return Messages.read(((Reply.Message) reply).octets()).getSection(Section.AUTHORITY).stream()
        .map(Record::getType)
        .toList();
  }

  private static long signatures(Reply reply) {
    return Messages.read(((Reply.Message) reply).octets()).getSection(Section.ANSWER).stream()
        .filter(RRSIGRecord.class::isInstance)
        .count();
  }
}
