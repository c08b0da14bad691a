package dev.holdfast.server;

import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.ImportZoneResponse;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.ZoneServiceGrpc;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.Name;
import org.xbill.DNS.RRset;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/// Goal: no import, however it is made, puts a zone in place that validating resolvers reject.
@Tag("thorough")
class SignedImportTest {

  private static final Name APEX = Name.fromConstantString("example.");
  private static final Name WWW = Name.fromConstantString("www.example.");
  private static final Duration MONTH = Duration.ofDays(30);

  @RegisterExtension private final OneNode one = new OneNode();

  private final KeyPair pair;
  private final DNSKEYRecord key;

  SignedImportTest() throws Exception {
    pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    key = new DNSKEYRecord(APEX, DClass.IN, 60, 257, 3, DNSSEC.Algorithm.ED25519, pair.getPublic());
  }

  @Test
  void validZoneIsImportedFromARequestAndFromAPlan() throws Exception {
    PlannedEndpoint[] zone = zone("192.0.2.1", "192.0.2.1", Instant.now());

    assertThat(load(zone).getHeader().getWarningsList()).isEmpty();
    assertThat(one.planner().importZone(one.planner().seal(zone)).getHeader().getWarningsList())
        .isEmpty();
    assertThat(one.node().dig().ask("www.example.", "A").values()).containsExactly("192.0.2.1");
  }

  @Test
  void zoneWithASignatureThatDoesNotFitIsRefusedFromARequestAndFromAPlan() throws Exception {
    PlannedEndpoint[] zone = zone("192.0.2.1", "192.0.2.2", Instant.now());
    long plan = one.planner().seal(zone);

    for (Refusal refusal :
        List.of(
            Failures.refusal(() -> load(zone)),
            Failures.refusal(() -> one.planner().importZone(plan)))) {
      assertThat(refusal.getRule()).isEqualTo("signed-zone");
      assertThat(refusal.getMessage()).contains("www.example. A has no signature that fits it");
    }
    assertThat(one.node().dig().ask("example.", "SOA").rcode()).isEqualTo("REFUSED");
  }

  @Test
  void warnsOfSignaturesThatHaveExpiredOrSoonWill() throws Exception {
    Instant now = Instant.now();

    assertThat(warnings(now.minus(MONTH))).singleElement().asString().contains(" expired at ");
    assertThat(warnings(now.minus(MONTH).plusSeconds(3600)))
        .singleElement()
        .asString()
        .contains(" expires at ");
    assertThat(warnings(now.minus(MONTH.dividedBy(2)))).isEmpty();
  }

  private List<String> warnings(Instant signed) throws Exception {
    return load(zone("192.0.2.1", "192.0.2.1", signed)).getHeader().getWarningsList();
  }

  private ImportZoneResponse load(PlannedEndpoint... endpoints) {
    return ZoneServiceGrpc.newBlockingStub(one.node().channel())
        .importZone(
            ImportZoneRequest.newBuilder()
                .setZone("example.")
                .setSoa(Planner.SOA)
                .setSerial(2026010101)
                .addAllEndpoints(List.of(endpoints))
                .build());
  }

  /// @param signedAddress what the signature at `www` was made for
  private PlannedEndpoint[] zone(String address, String signedAddress, Instant signed)
      throws Exception {
    Record soa =
        record(
            APEX,
            Type.SOA,
            3600,
            "ns1.example. hostmaster.example. 2026010101 7200 900 1209600 60");
    Record nameServer = record(APEX, Type.NS, 60, "ns1.example.net.");
    return new PlannedEndpoint[] {
      Planner.endpoint(
          "example.",
          set("", "NS", "ns1.example.net."),
          set("", "DNSKEY", key.rdataToString()),
          signatures(signed, soa, nameServer, key)),
      Planner.endpoint(
          "www.example.",
          set("", "A", address),
          signatures(signed, record(WWW, Type.A, 60, signedAddress)))
    };
  }

  private static Record record(Name owner, int type, long ttl, String value) throws Exception {
    return Record.fromString(owner, type, DClass.IN, ttl, value, Name.root);
  }

  private RecordSet signatures(Instant signed, Record... records) throws Exception {
    List<String> signatures = new ArrayList<>();
    for (Record record : records) {
      signatures.add(
          DNSSEC
              .sign(new RRset(record), key, pair.getPrivate(), signed, signed.plus(MONTH))
              .rdataToString());
    }
    return set("", "RRSIG", signatures.toArray(String[]::new));
  }
}
