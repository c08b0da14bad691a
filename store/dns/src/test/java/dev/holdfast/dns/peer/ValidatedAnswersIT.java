package dev.holdfast.dns.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.server.DnsClient;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.lab.ZoneFileServer;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.testing.dns.Unbound;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// `unbound` finds every answer of a signed zone as secure as it finds those that NSD gives from
/// the same file. BIND's tools sign the zones.
///
/// Needs `unbound`, `nsd` and BIND on the PATH.
@Tag("thorough")
class ValidatedAnswersIT {

  private static final String ZONE = "signed.example";

  private static final String NAMES =
      """
      $TTL 600
      @ SOA ns1 hostmaster 7 7200 900 1209600 300
      @ NS ns1
      @ MX 10 www
      ns1 A 127.0.0.1
      www A 192.0.2.1
      www AAAA 2001:db8::1
      a.deep.name TXT "between others without data"
      one CNAME two
      two CNAME www
      lost CNAME missing
      moved DNAME deep.name
      through CNAME a.moved
      *.wild A 192.0.2.7
      x.under.wild TXT "beside a wildcard"
      to-wild CNAME any.wild
      below.*.empty TXT "makes a wildcard exist without data"
      secure NS ns.secure
      secure DS 4711 13 2 000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f
      ns.secure A 127.0.0.1
      insecure NS ns.insecure
      ns.insecure A 127.0.0.1
      """;

  private static final String EVERY_NAME = "* TXT \"any name\"\n";

  /// Names of the zone, names between them, and names that wildcards or nothing answer for.
  private static final List<String> ASKED =
      List.of(
          "",
          "ns1.",
          "www.",
          "a.deep.name.",
          "deep.name.",
          "name.",
          "one.",
          "two.",
          "lost.",
          "moved.",
          "a.moved.",
          "b.moved.",
          "through.",
          "wild.",
          "*.wild.",
          "any.wild.",
          "b.any.wild.",
          "under.wild.",
          "x.under.wild.",
          "y.under.wild.",
          "to-wild.",
          "any.empty.",
          "b.any.empty.",
          "*.empty.",
          "missing.",
          "b.missing.",
          "zzz.",
          "a.www.",
          "b.deep.name.");

  private static final List<String> TYPES =
      List.of("A", "AAAA", "TXT", "MX", "NS", "SOA", "CNAME", "DS", "DNSKEY", "DNAME");

  /// `unbound` 1.17 rejects the CNAME that a DNAME yields, whoever serves it, when the question is
  /// for that type. It keeps the rejected record until the second ends, so the next answers for the
  /// name would depend on the clock.
  ///
  /// The answer for the type DNAME at `b.moved` also depends on the clock. It is NXDOMAIN if the
  /// previous question came in the same second, and SERVFAIL otherwise.
  ///
  /// [PeerDifferenceIT] compares the servers' answers for both types without a resolver.
  private static final List<String> NOT_ASKED =
      List.of(
          "a.moved." + ZONE + ". CNAME",
          "b.moved." + ZONE + ". CNAME",
          "b.moved." + ZONE + ". DNAME");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "ECDSAP256SHA256, -P, false",
    "ECDSAP256SHA256, -P, true",
    "ED25519, -P, false",
    "RSASHA256, -P, true",
    "ECDSAP256SHA256, -3 -, false",
    "ECDSAP256SHA256, -3 -, true",
    "ED25519, -3 aabbccdd -H 5, false",
    "ECDSAP384SHA384, -3 aabbccdd -H 1, true",
    "ECDSAP256SHA256, -3 - -A, false",
    "ED25519, -3 ab -A, true"
  })
  void everyAnswerIsAsSecureAsThatOfNsd(String algorithm, String options, boolean wildcardAtApex)
      throws Exception {
    Path signed = sign(algorithm, options, NAMES + (wildcardAtApex ? EVERY_NAME : ""));
    Zones zones = Zones.NONE.with(TestZones.zone(ZoneFileReader.read(signed)));
    try (ZoneFileServer nsd =
            ZoneFileServer.start(
                ZoneFileServer.Kind.NSD,
                directory.resolve("nsd"),
                ZONE,
                Files.readString(signed),
                List.of());
        DnsServer holdfast =
            DnsServer.start(
                DnsServerOptions.on(new InetSocketAddress("127.0.0.1", 0)),
                () -> zones,
                AnswerPolicy.ALWAYS,
                DnsServerListener.NONE)) {
      awaitAnswer(nsd.address());
      Path anchor = directory.resolve("anchor");
      try (Unbound beforeNsd = Unbound.before(nsd.address(), ZONE, anchor, directory.resolve("1"));
          Unbound beforeHoldfast =
              Unbound.before(
                  holdfast.addresses().getFirst(), ZONE, anchor, directory.resolve("2"))) {
        awaitAnswer(beforeNsd.address());
        awaitAnswer(beforeHoldfast.address());
        compare(beforeHoldfast, beforeNsd, options.contains("-A"));
      }
    }
  }

  /// The count shows that the resolvers validate at all. With opt-out, many proofs do not make an
  /// answer secure.
  private static void compare(Unbound holdfast, Unbound nsd, boolean optOut) throws IOException {
    List<String> differences = new ArrayList<>();
    int secure = 0;
    List<String> questions =
        Stream.concat(
                ASKED.stream()
                    .flatMap(name -> TYPES.stream().map(type -> name + ZONE + ". " + type)),
                Stream.of("secure." + ZONE + ". DS", "insecure." + ZONE + ". DS"))
            .filter(question -> !NOT_ASKED.contains(question))
            .toList();
    for (String question : questions) {
      String expected = ask(nsd.address(), question);
      String actual = ask(holdfast.address(), question);
      if (!actual.equals(expected)) {
        differences.add("%s%n  holdfast %s%n  nsd      %s".formatted(question, actual, expected));
      }
      secure += actual.startsWith("secure") ? 1 : 0;
    }
    assertThat(differences).as(holdfast.log()).isEmpty();
    assertThat(secure).isGreaterThan(optOut ? questions.size() / 4 : questions.size() * 9 / 10);
  }

  private static String ask(InetSocketAddress resolver, String question) throws IOException {
    Message query = Messages.edns(question, 1232);
    query.getHeader().setFlag(Flags.AD);
    Message response = DnsClient.overTcp(resolver, query);
    return "%s %s %s"
        .formatted(
            response.getHeader().getFlag(Flags.AD) ? "secure" : "insecure",
            Rcode.string(response.getRcode()),
            response.getSection(Section.ANSWER).stream()
                .map(Record::rdataToString)
                .sorted()
                .toList());
  }

  private static void awaitAnswer(InetSocketAddress server) {
    await()
        .atMost(TestTimeouts.WAIT)
        .ignoreExceptions()
        .until(() ->
            DnsClient.overTcp(server, Messages.query(ZONE + ". SOA")).getRcode() == Rcode.NOERROR);
  }

  /// Returns the signed file, and leaves the trusted key in `anchor`.
  private Path sign(String algorithm, String options, String names) throws Exception {
    Path zone = Files.writeString(directory.resolve("zone"), "$ORIGIN " + ZONE + ".\n" + names);
    String key = run("dnssec-keygen -q -a " + algorithm + " -f KSK " + ZONE);
    run("dnssec-keygen -q -a " + algorithm + " " + ZONE);
    Files.copy(directory.resolve(key + ".key"), directory.resolve("anchor"));
    run("dnssec-signzone -q -S " + options + " -o " + ZONE + " -f signed " + zone);
    return directory.resolve("signed");
  }

  private String run(String command) throws IOException {
    return new ZoneSigner(directory).run(command.split(" "));
  }
}
