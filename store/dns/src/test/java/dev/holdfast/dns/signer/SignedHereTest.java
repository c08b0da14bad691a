package dev.holdfast.dns.signer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Signing;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Zone;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedErrorCodeOption;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSECRecord;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.RRset;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.dnssec.ValidatingResolver;

/// The answers of a zone that the node signs. `SignedHereIT` shows them to unbound and BIND.
class SignedHereTest {

  private static final int COMPACT_OK = 0x4000;

  private final SigningServer server = new SigningServer(SigningServer.SECRET);
  private final Signing signing = SigningServer.signing(Algorithm.ECDSAP256SHA256, 2, false);
  private final Zone zone = SigningServer.signed(SampleZone.zone(), signing);

  SignedHereTest() {
    NativeEcdsa.PROVIDER.join();
    server.publish(zone);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({"ECDSAP256SHA256,2", "ED25519,1"})
  void aValidatingResolverAcceptsAllAnswers(Algorithm algorithm, int keys) throws IOException {
    server.publish(SigningServer.signed(zone, SigningServer.signing(algorithm, keys, false)));
    String anchor = server.ask("example. CDS").getSection(Section.ANSWER).getFirst().toString();
    ValidatingResolver resolver = new ValidatingResolver(new SimpleResolver(server.address()));
    resolver.loadTrustAnchors(
        new ByteArrayInputStream(anchor.replace("CDS", "DS").getBytes(US_ASCII)));

    for (String question : SampleZone.QUESTIONS) {
      Message response = resolver.send(SigningServer.query(question));

      // dnsjava puts the target of HTTPS in lower case, which RFC 4034, section 6.2, does not.
      if (!question.contains("HTTPS")) {
        assertThat(response.getHeader().getFlag(Flags.AD)).as("%s", response).isTrue();
      }
    }
  }

  /// The first answer over UDP waits for its signature, the second is compiled, the third is kept.
  @Test
  void everyNodeAndEveryWayGivesTheSameAnswer() throws IOException {
    try (SigningServer other = new SigningServer(SigningServer.SECRET)) {
      other.publish(zone);
      for (String question : SampleZone.QUESTIONS) {
        if (!question.contains("weighted") && !question.contains("HTTPS")) {
          List<List<String>> overTcp = records(other.ask(question, ExtendedFlags.DO, true));
          for (int i = 0; i < 3; i++) {
            server.check();
            assertThat(records(server.ask(question))).as(question).hasToString(overTcp.toString());
          }
        }
      }
    }
  }

  /// Resolvers deny names from the NSEC records in their caches (RFC 8198).
  @Test
  void theProofOfAnNxdomainCoversNoNameThatExists() throws IOException {
    server.publish(SigningServer.signed(zone, SigningServer.withNxdomain(signing)).nextVersion());

    for (String name : SampleZone.MISSING) {
      Message response = server.ask(name + " A", ExtendedFlags.DO, true);

      assertThat(response.getRcode()).as(name).isEqualTo(Rcode.NXDOMAIN);
      for (Record record : response.getSection(Section.AUTHORITY)) {
        if (record instanceof NSECRecord proof) {
          DomainName from = DomainName.fromWire(proof.getName().toWire());
          DomainName to = DomainName.fromWire(proof.getNext().toWire());
          assertThat(zone.endpoints().keySet())
              .as("%s", proof)
              .noneMatch(
                  it -> it.compareTo(from) > 0 && (to.equals(zone.name()) || it.compareTo(to) < 0));
          assertThat(proof.hasType(Type.A)).isEqualTo(zone.contents(from).has(RecordType.A));
        }
      }
    }
  }

  private List<List<String>> records(Message response) {
    return Stream.of(Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL)
        .map(section ->
            response.getSection(section).stream().map(this::comparable).sorted().toList())
        .toList();
  }

  /// The signature itself may be randomized if its owner is not in the zone.
  private String comparable(Record record) {
    String text = record.toString();
    return record instanceof RRSIGRecord
            && !zone.exists(DomainName.fromWire(record.getName().toWire()))
        ? text.substring(0, text.lastIndexOf(' '))
        : text;
  }

  @Test
  void denialsAreSignedInNativeCodeWhereItsLibraryIsIncluded() throws IOException {
    boolean isIncluded =
        System.getProperty("os.name").equals("Linux")
            && System.getProperty("os.arch").equals("amd64");
    try (SigningServer other = new SigningServer(SigningServer.SECRET)) {
      other.publish(zone);

      Record one = server.ask("nothing.example. A").getSection(Section.AUTHORITY).getLast();
      Record another = other.ask("nothing.example. A").getSection(Section.AUTHORITY).getLast();

      assertThat(!one.equals(another)).as("randomized").isEqualTo(isIncluded);
    }
  }

  @Test
  void aFullQueueRefusesOnlyTheMissingNamesOfItsZone() throws Exception {
    Semaphore threads = new Semaphore(0);
    SigningQueue queue = server.signer().queue();
    Supplier<Boolean> blocking =
        () -> {
          threads.acquireUninterruptibly();
          return true;
        };
    int processors = Runtime.getRuntime().availableProcessors();
    try {
      for (int i = 0; i < processors; i++) {
        queue.submit(zone.name(), false, blocking, () -> false);
      }
      await().atMost(TestTimeouts.WAIT).until(() -> threads.getQueueLength() == processors);
      for (int i = 0; i < SigningQueue.MAX_WAITING; i++) {
        queue.submit(zone.name(), false, () -> true, () -> false);
      }
      try (DatagramSocket socket = new DatagramSocket(0, server.address().getAddress())) {
        socket.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
        for (String question : List.of("www.example. A", "nothing.example. A")) {
          Message query = SigningServer.query(question);
          query.addRecord(new OPTRecord(1232, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
          byte[] wire = query.toWire();
          socket.send(new DatagramPacket(wire, wire.length, server.address()));
        }

        assertThat(error(receive(socket))).contains("too many queries wait");
        threads.release();
        assertThat(receive(socket).getSection(Section.ANSWER)).hasSize(3);
      }
    } finally {
      threads.release(processors);
    }
  }

  private static Message receive(DatagramSocket socket) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[1232], 1232);
    socket.receive(packet);
    return new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
  }

  @Test
  void eachAddressOfAWeightedSetHasItsShareAndItsOwnSignature() throws Exception {
    DNSKEYRecord key = zoneKey();
    Map<String, Integer> counts = new HashMap<>();
    for (int i = 0; i < 400; i++) {
      server.check();
      RRset set = server.ask("weighted.example. A").getSectionRRsets(Section.ANSWER).getFirst();
      if (counts.merge(set.first().rdataToString(), 1, Integer::sum) < 10) {
        DNSSEC.verify(set, set.sigs().getFirst(), key);
      }
    }

    assertThat(counts).containsOnlyKeys("192.0.2.1", "192.0.2.3");
    assertThat(counts.get("192.0.2.1")).isBetween(50, 150);
  }

  @Test
  void eachAddressComesFirstUnderAValidSignature() throws Exception {
    DNSKEYRecord key = zoneKey();
    compiled("www.example. A");
    for (boolean tcp : List.of(false, true)) {
      Set<String> first = new HashSet<>();
      for (int i = 0; i < 100 && first.size() < 2; i++) {
        server.check();
        Message response = server.ask("www.example. A", ExtendedFlags.DO, tcp);
        RRset set = response.getSectionRRsets(Section.ANSWER).getFirst();
        DNSSEC.verify(set, set.sigs().getFirst(), key);
        first.add(response.getSection(Section.ANSWER).getFirst().rdataToString());
      }
      assertThat(first).containsOnly("192.0.2.1", "192.0.2.2");
    }
  }

  private DNSKEYRecord zoneKey() throws IOException {
    return server.ask("example. DNSKEY").getSection(Section.ANSWER).stream()
        .filter(record -> record instanceof DNSKEYRecord key && key.getFlags() == 256)
        .map(DNSKEYRecord.class::cast)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aChangeCostsTheSignaturesOfWhatChanged() throws Exception {
    server.axfr(SampleZone.APEX);
    long before = server.signer().made();

    RecordSet changed = RecordSet.of(RecordType.A, 60, SampleZone.address(9));
    server.publish(SampleZone.with(zone, "long.example.", RecordSets.of(changed)));
    server.axfr(SampleZone.APEX);
    server.ask("long.example. A");
    server.ask("www.example. A");

    assertThat(server.signer().made() - before).as("the address and the SOA").isEqualTo(2);
  }

  @Test
  void compiledAnswersFollowChangesRenewalsAndUnsigning() throws IOException {
    List<Record> first = compiled("www.example. A");

    RecordSets changed = RecordSets.of(RecordSet.of(RecordType.A, 60, SampleZone.address(9)));
    Zone next = SampleZone.with(zone, "www.example.", changed);
    server.publish(next);
    List<Record> second = compiled("www.example. A");
    server.setClockAhead(Duration.ofDays(4));
    Instant later = Instant.now().plus(Duration.ofDays(4));
    server.publish(SigningServer.signed(next, signing.renewedAt(later)));
    List<Record> third = compiled("www.example. A");
    server.publish(next.with(SampleZone.zone().settings()));

    assertThat(first).extracting(Record::getType).containsExactly(Type.A, Type.A, Type.RRSIG);
    assertThat(second).extracting(Record::getType).containsExactly(Type.A, Type.RRSIG);
    assertThat(third).startsWith(second.getFirst()).hasSize(2).doesNotContain(second.getLast());
    assertThat(compiled("www.example. A")).containsExactly(second.getFirst());
  }

  private List<Record> compiled(String question) throws IOException {
    server.ask(question);
    server.check();
    server.ask(question);
    return server.ask(question).getSection(Section.ANSWER);
  }

  @Test
  void noCacheKeepsARecordLongerThanHalfTheValidity() throws IOException {
    assertThat(server.ask("long.example. A").getSection(Section.ANSWER))
        .extracting(Record::getTTL)
        .containsExactly(604_800L, 604_800L);
  }

  @Test
  void aMissingNameIsNxdomainForClientsThatAcceptIt() throws IOException {
    String question = "nothing.example. A";
    Message compact = server.ask(question, ExtendedFlags.DO | COMPACT_OK, false);

    assertThat(server.ask(question, 0, false).getRcode()).isEqualTo(Rcode.NXDOMAIN);
    assertThat(server.ask(question).getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(compact.getRcode()).isEqualTo(Rcode.NXDOMAIN);
    assertThat(compact.getOPT().getFlags()).isEqualTo(ExtendedFlags.DO | COMPACT_OK);
    assertThat(compact.getSection(Section.AUTHORITY).get(2).rdataToString())
        .isIn(
            "\\000.nothing.example. RRSIG NSEC TYPE128",
            "\\000.nothing.example. RRSIG NSEC NXNAME");
    assertThat(server.ask("www.example. TYPE128").getRcode()).isEqualTo(Rcode.FORMERR);
  }

  @Test
  void aReferralProvesWhetherTheDelegationIsSigned() throws IOException {
    List<Record> insecure = server.ask("x.insecure.example. A").getSection(Section.AUTHORITY);

    assertThat(server.ask("x.secure.example. A").getSection(Section.AUTHORITY))
        .extracting(Record::getType)
        .containsExactly(Type.NS, Type.DS, Type.RRSIG);
    assertThat(insecure)
        .extracting(Record::getType)
        .containsExactly(Type.NS, Type.NSEC, Type.RRSIG);
    assertThat(insecure.get(1).rdataToString()).isEqualTo("insecure\\000.example. NS RRSIG NSEC");
  }

  @Test
  void aNodeWithoutTheSecretSaysSoAndAnswersWithoutSignatures() throws IOException {
    try (SigningServer lacking = new SigningServer(ClusterSecret.NONE)) {
      lacking.publish(zone);

      assertThat(error(lacking.ask("www.example. A")))
          .startsWith("14 the node lacks secret 66687aad");
      assertThat(lacking.ask("www.example. A", 0, false).getSection(Section.ANSWER)).hasSize(2);
    }
  }

  @Test
  void signaturesThatNoLeaderRenewsAreNotSent() throws IOException {
    compiled("www.example. A");
    server.setClockAhead(Duration.ofDays(8));
    assertThat(server.ask("www.example. A").getRcode()).isEqualTo(Rcode.NOERROR);

    server.setClockAhead(Duration.ofDays(10));
    assertThat(error(server.ask("www.example. A"))).startsWith("7 signatures end at");
    server.setClockAhead(Duration.ofDays(-2));
    assertThat(error(server.ask("www.example. A"))).startsWith("8 signatures begin at");
  }

  private static String error(Message response) {
    assertThat(response.getRcode()).isEqualTo(Rcode.SERVFAIL);
    var error =
        (ExtendedErrorCodeOption)
            response.getOPT().getOptions(EDNSOption.Code.EDNS_EXTENDED_ERROR).getFirst();
    return error.getErrorCode() + " " + error.getText();
  }
}
