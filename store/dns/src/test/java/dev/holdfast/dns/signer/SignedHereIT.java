package dev.holdfast.dns.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.process.Program;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.ParentView;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.testing.dns.Unbound;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;

/// unbound, `delv` and the zone checkers of BIND and Knot accept what a node signs.
@Tag("thorough")
class SignedHereIT {

  /// Zones of the same store that the signed one does not delegate; one is below a wildcard alias.
  private static final List<String> INNER =
      List.of("inner.example.", "inner.alias.example.", "inner.empty.example.");

  private static final PrivateZones HIDDEN =
      new PrivateZones(Map.of(DomainName.of("corp.example."), List.of(Network.of("10.0.0.0/8"))));

  private final SigningServer server = new SigningServer(SigningServer.SECRET, HIDDEN);

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({"ECDSAP256SHA256,2,false", "ED25519,1,false", "RSASHA256,2,true"})
  void resolversValidateAllAnswers(Algorithm algorithm, int keys, boolean nxdomain)
      throws Exception {
    Signing signing = SigningServer.signing(algorithm, keys, false);
    server.publish(
        SigningServer.signed(
            SampleZone.zone(), nxdomain ? SigningServer.withNxdomain(signing) : signing));
    for (String inner : INNER) {
      TestZones.of(
              "$ORIGIN %s\n$TTL 60\n@ SOA ns host 1 1 1 1 1\n@ NS ns.example.\n".formatted(inner))
          .all()
          .forEach(server::publish);
    }
    Path anchor = trust(signing);

    try (Unbound unbound =
        Unbound.before(server.address(), SampleZone.APEX, anchor, directory.resolve("unbound"))) {
      await()
          .atMost(TestTimeouts.WAIT)
          .ignoreExceptions()
          .until(() -> ask(unbound, "example. SOA") != null);
      for (String question : SampleZone.QUESTIONS) {
        Message response = ask(unbound, question);
        assertThat(response.getHeader().getFlag(Flags.AD))
            .as("%s%n%s", response, unbound.log())
            .isTrue();
        assertThat(delv(question)).as(question).contains("fully validated");
      }
      for (String inner : INNER) {
        assertThat(ask(unbound, inner + " SOA").getRcode())
            .as(unbound.log())
            .isEqualTo(Rcode.NOERROR);
        assertThat(delv(inner + " SOA")).as(inner).contains("unsigned answer");
      }
      for (String name : nxdomain ? SampleZone.MISSING : List.<String>of()) {
        Message response = ask(unbound, name + " A");
        assertThat(response.getRcode())
            .as("%s%n%s", response, unbound.log())
            .isEqualTo(Rcode.NXDOMAIN);
        assertThat(response.getHeader().getFlag(Flags.AD)).as(name).isTrue();
        assertThat(delv(name + " A")).as(name).contains("fully validated", "nxdomain");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void outsidersValidateWhatTheParentOfAPrivateZoneAnswers(boolean nxdomain) throws Exception {
    Signing signing = SigningServer.signing(Algorithm.ED25519, 1, false);
    String head = "$ORIGIN %s\n$TTL 60\n@ SOA ns.test. host 1 1 1 1 1\n@ NS ns.test.\n";
    Zone parent =
        TestZones.zone(
            head.formatted("example.")
                + """
                corp NS ns.corp
                corp DS 1 13 2 %s
                corp A 192.0.2.1
                ns.corp A 10.0.0.53
                _acme-challenge.db.corp TXT token
                link CNAME db.corp
                """
                    .formatted("ab".repeat(32)));
    server.publish(
        SigningServer.signed(parent, nxdomain ? SigningServer.withNxdomain(signing) : signing));
    server.publish(TestZones.zone(head.formatted("corp.example.") + "db A 10.0.0.1\n"));
    trust(signing);

    assertThat(delv("corp.example. A")).contains("fully validated", "192.0.2.1");
    assertThat(delv("_acme-challenge.db.corp.example. TXT")).contains("fully validated", "token");
    for (String question :
        List.of("corp.example. DS", "corp.example. NS", "ns.corp.example. A", "link.example. A")) {
      assertThat(delv(question))
          .contains("resolution failed: ncache", "fully validated")
          .doesNotContain("10.0.0.");
    }
  }

  /// Makes the key the trust anchor of `delv`, and returns the file with that of unbound.
  private Path trust(Signing signing) throws IOException {
    String key = RdataText.print(RecordType.DNSKEY, signing.ksk().key().dnskey().rdata());
    Files.writeString(
        directory.resolve("delv.conf"),
        "trust-anchors { example. static-key %s\"; };\n"
            .formatted(key.replaceFirst("^(\\d+ \\d+ \\d+ )", "$1\"")));
    return Files.writeString(directory.resolve("anchor"), "example. DNSKEY " + key + "\n");
  }

  private static Message ask(Unbound unbound, String question) throws IOException {
    Message query = SigningServer.query(question);
    query.getHeader().setFlag(Flags.AD);
    return new SimpleResolver(unbound.address()).send(query);
  }

  private String delv(String question) throws IOException, InterruptedException {
    return Program.of(
            "delv -a delv.conf +root=example. @127.0.0.1 -p %d %s"
                .formatted(server.address().getPort(), question)
                .split(" ", -1))
        .in(directory)
        .output();
  }

  @ParameterizedTest
  @CsvSource({"ECDSAP256SHA256,2,false", "ED25519,1,true"})
  void checkersAcceptTheTransferOfRandomZones(Algorithm algorithm, int keys, boolean nsec3)
      throws Exception {
    Random random = new Random(2);
    Zone zone =
        SigningServer.signed(SampleZone.zone(), SigningServer.signing(algorithm, keys, nsec3));
    for (int round = 0; round < 15; round++) {
      server.publish(zone);
      Files.write(
          directory.resolve("zone"),
          server.axfr(SampleZone.APEX).reversed().stream().map(Record::toString).toList());

      assertThat(
              Program.of("dnssec-verify", "-z", "-o", SampleZone.APEX, "zone")
                  .in(directory)
                  .output())
          .contains("Zone fully signed");
      if (round == 0) {
        // Knot refuses the names below a DNAME that later rounds have.
        Program.of("kzonecheck", "--dnssec", "on", "-o", SampleZone.APEX, "zone")
            .in(directory)
            .output();
      }

      for (int i = 0; i < 4; i++) {
        zone = SignedTransferTest.changed(zone, random);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void checkersAcceptTheTransferInEveryStepOfARollOver(int keys) throws Exception {
    DomainName apex = DomainName.of(SampleZone.APEX);
    KeySteps first = new KeySteps(apex, SigningServer.signing(Algorithm.ED25519, keys, false));
    SigningKey next = key(Algorithm.ECDSAP256SHA256, Dnskey.KSK);
    Zone zone = SampleZone.zone();
    Instant now = Instant.now();
    for (Signing signing :
        List.of(
            first.roll(key(Algorithm.ED25519, Dnskey.KSK)),
            first.rollAlgorithm(
                next, keys == 1 ? next : key(Algorithm.ECDSAP256SHA256, Dnskey.ZSK)))) {
      while (signing.keys().size() > keys) {
        zone = SigningServer.signed(zone, signing).nextVersion();
        server.publish(zone);
        Files.write(
            directory.resolve("zone"),
            server.axfr(SampleZone.APEX).reversed().stream().map(Record::toString).toList());
        Program.of("kzonecheck", "--dnssec", "on", "-o", SampleZone.APEX, "zone")
            .in(directory)
            .output();
        assertThat(
                Program.of("dnssec-verify", "-z", "-o", SampleZone.APEX, "zone")
                    .in(directory)
                    .output())
            .contains("Zone fully signed");

        List<Rdata> ds = List.of(signing.ksk().active().dnskey().ds(apex));
        var seen = new KeySteps.Observation(true, Optional.of(new ParentView(ds, ds, 60)));
        KeySteps noted = new KeySteps(apex, signing).noting(seen, now);
        now = now.plus(SigningPolicy.MAX_CACHED);
        signing = noted.advance(seen, now).orElseThrow();
      }
    }
  }

  private static SigningKey key(Algorithm algorithm, int flags) {
    return SigningServer.SECRET.encrypt(PrivateKey.random(algorithm), flags);
  }
}
