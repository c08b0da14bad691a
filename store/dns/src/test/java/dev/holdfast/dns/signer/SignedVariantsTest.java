package dev.holdfast.dns.signer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.subnet.Varied;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Zone;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.RRset;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Each variant has a signature of its own, and transfers have the default rule.
class SignedVariantsTest {
  private final SigningServer server = new SigningServer(SigningServer.SECRET);

  SignedVariantsTest() {
    Zone zone =
        TestZones.zone("$ORIGIN example.\n$TTL 60\n@ SOA ns host 1 1 1 1 1\n@ NS ns.test.\n");
    zone =
        TestZones.enact(
            zone,
            "www.example.",
            Varied.set(
                RecordType.A,
                "192.0.2.9",
                "10.0.0.0/8 -> 192.0.2.1 192.0.2.2",
                "11.0.0.0/8 -> 192.0.2.3=1 192.0.2.4=0"));
    zone =
        TestZones.enact(
            zone, "split.example.", Varied.set(RecordType.CNAME, "www.example.=1 a.test.=0"));
    server.publish(
        SigningServer.signed(zone, SigningServer.signing(Algorithm.ECDSAP256SHA256, 1, false)));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  /// The first query computes the signature, the second compiles the answer, and the third uses it.
  @Test
  void signsEachVariant() throws Exception {
    DNSKEYRecord key =
        (DNSKEYRecord) server.ask("example. DNSKEY").getSection(Section.ANSWER).getFirst();
    Map<String, String> firstAddress =
        Map.of("10.1.1.0/24", "192.0.2.1", "11.1.1.0/24", "192.0.2.3", "12.1.1.0/24", "192.0.2.9");
    for (String name : List.of("www", "www", "www", "split")) {
      for (String subnet : firstAddress.keySet()) {
        SimpleResolver client = new SimpleResolver(server.address());
        client.setTimeout(TestTimeouts.WAIT);
        client.setEDNS(0, 1232, ExtendedFlags.DO, List.of(Varied.option(subnet)));
        Message response = client.send(SigningServer.query(name + ".example. A"));
        for (RRset set : response.getSectionRRsets(Section.ANSWER)) {
          DNSSEC.verify(set, set.sigs().getFirst(), key);
        }
        assertThat(Varied.values(response)).contains(firstAddress.get(subnet));
        assertThat(Varied.echo(response).getScopePrefixLength()).isPositive();
      }
    }
  }

  @Test
  void transfersTheDefaultRuleAndTheHeaviestTarget() throws Exception {
    assertThat(server.axfr("example."))
        .filteredOn(record -> record.getType() == Type.A || record.getType() == Type.CNAME)
        .extracting(Record::rdataToString)
        .containsExactlyInAnyOrder("192.0.2.9", "www.example.");
  }
}
