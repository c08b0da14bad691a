package dev.holdfast.dns.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.server.DnsClient;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.transfer.TransferResponder;
import dev.holdfast.dns.transfer.ZoneHistory;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.zonefile.FileSignatures;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.dns.zonefile.ZoneFileWriter;
import dev.holdfast.lab.ZoneFileServer;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zones;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;
import org.xbill.DNS.dnssec.ValidatingResolver;

/// A zone and another one within it, signed by other programs, changed and signed again in random
/// order: other servers give the same answers, signatures, proofs and transfers from the files.
///
/// Needs `nsd`, `knotd`, BIND and `ldns-signzone` on the PATH.
@Tag("long")
class SignedNestedZonesIT {

  private static final DomainName OUTER = DomainName.of("example.");
  private static final DomainName INNER = DomainName.of("a.example.");
  private static final DomainName SERVER = DomainName.of("ns.a.example.");
  private static final String INVALID = "not secure, SERVFAIL";
  private static final int ROUNDS = TestSize.choose(2, 5);
  private static final int QUESTIONS = 100;

  private final long seed = Long.getLong("holdfast.seed", 20_251_019);
  private final Random random = new Random(seed);
  private final SortedMap<String, String> files = new TreeMap<>();
  private final SortedMap<DomainName, ZoneFile> unsigned = new TreeMap<>();
  private State state = State.EMPTY;
  private long serial = 1;

  @TempDir Path directory;

  private enum Signing {
    NONE,
    NSEC,
    NSEC3,
    OPT_OUT,
    LDNS_NSEC,
    LDNS_NSEC3
  }

  @ParameterizedTest
  @EnumSource(names = {"KNOT", "NSD", "BIND"})
  void anotherServerGivesTheSameAnswersAndTransfersFromBothZones(ZoneFileServer.Kind kind)
      throws Exception {
    ZoneSigner signer = new ZoneSigner(directory);
    String outerKey = signer.key("ECDSAP256SHA256", "example", "-f", "KSK");
    for (int round = 0; round < ROUNDS; round++) {
      String innerKey = signer.key("ED25519", "a.example", "-f", "KSK");
      List<ZoneFile> changes = new ArrayList<>();
      changes.add(sign(signer, outer(kind, signer.delegationSigner(innerKey)), outerKey));
      changes.add(random.nextInt(2), sign(signer, inner(), innerKey));
      for (ZoneFile file : changes) {
        importZone(file);
        assertThat(FileSignatures.problem(file)).isEmpty();
        assertThat(ZoneFile.of(state.zones().find(file.apex()).orElseThrow())).isEqualTo(file);
      }
      assertThat(differences(kind)).isEmpty();
    }
  }

  private ZoneFile inner() {
    ZoneFile zone = RandomZone.at(INNER, random);
    SortedMap<DomainName, RecordSets> endpoints = new TreeMap<>(zone.endpoints());
    endpoints.put(SERVER, RecordSets.of(set("A", "192.0.2.1")));
    return new ZoneFile(INNER, zone.soa(), 1, endpoints);
  }

  /// A random zone that delegates the inner one, with or without a DS record.
  ///
  /// NSD has one tree of names for all zones: data of the outer zone that the delegation hides make
  /// names of the inner one exist.
  private ZoneFile outer(ZoneFileServer.Kind kind, String signer) {
    ZoneFile random = RandomZone.at(OUTER, this.random);
    SortedMap<DomainName, RecordSets> endpoints = new TreeMap<>(random.endpoints());
    if (kind == ZoneFileServer.Kind.NSD) {
      endpoints.keySet().removeIf(name -> name.isBelow(INNER));
    }
    RecordSets delegation = RecordSets.of(set("NS", "ns.a.example."));
    endpoints.put(
        INNER,
        this.random.nextInt(4) == 0
            ? delegation
            : delegation.with(set("DS", signer.substring(signer.indexOf(" DS ") + 4))));
    endpoints.put(SERVER, RecordSets.of(set("A", "192.0.2.1")));
    return new ZoneFile(OUTER, random.soa(), 1, endpoints);
  }

  private static RecordSet set(String type, String value) {
    RecordType parsed = RecordType.of(type);
    return RecordSet.of(parsed, 60, RdataText.parse(parsed, value));
  }

  /// Signs `zone` in one way or another, and remembers the file as the signer wrote it.
  private ZoneFile sign(ZoneSigner signer, ZoneFile zone, String key) throws IOException {
    SortedMap<DomainName, RecordSets> endpoints = new TreeMap<>(zone.endpoints());
    endpoints.put(zone.apex(), RecordSets.of(set("NS", "ns.example.org.")));
    StringWriter text = new StringWriter();
    ZoneFileWriter.write(new ZoneFile(zone.apex(), zone.soa(), ++serial, endpoints), text);
    unsigned.put(zone.apex(), zone);
    Path file = Files.writeString(directory.resolve("unsigned"), text.toString());
    Path signed = directory.resolve("signed");
    String apex = zone.apex().toString();
    String salt = "%04x".formatted(random.nextInt(65536));
    Signing signing = Signing.values()[random.nextInt(Signing.values().length)];
    switch (signing) {
      case NONE -> Files.copy(file, signed, StandardCopyOption.REPLACE_EXISTING);
      case NSEC -> signer.run(bind(apex, key));
      case NSEC3 -> signer.run(bind(apex, key, "-3", salt, "-H", "" + random.nextInt(3)));
      case OPT_OUT -> signer.run(bind(apex, key, "-3", "-", "-A"));
      case LDNS_NSEC -> signer.run("ldns-signzone", "-o", apex, "-f", "signed", "unsigned", key);
      case LDNS_NSEC3 ->
          signer.run(
              "ldns-signzone", "-n", "-s", salt, "-o", apex, "-f", "signed", "unsigned", key);
    }
    files.put(apex, Files.readString(signed));
    return ZoneFileReader.read(signed);
  }

  private static String[] bind(String apex, String key, String... options) {
    List<String> command = new ArrayList<>(List.of("dnssec-signzone", "-q", "-z", "-S"));
    command.addAll(List.of(options));
    command.addAll(List.of("-o", apex, "-f", "signed", "unsigned", key));
    return command.toArray(String[]::new);
  }

  /// Replaces a zone: names that `file` lacks are deleted.
  private void importZone(ZoneFile file) {
    SortedMap<DomainName, RecordSets> contents = new TreeMap<>();
    live(file.apex()).forEach(name -> contents.put(name, RecordSets.NONE));
    contents.putAll(file.endpoints());
    long plan = ((Outcome.PlanOpened) apply(new Command.OpenPlan())).generation();
    List<Command.Desired> desired = new ArrayList<>();
    contents.forEach((owner, sets) -> desired.add(new Command.Desired(owner, sets)));
    Outcome.RecordSetsStaged staged =
        (Outcome.RecordSetsStaged) apply(new Command.StageRecordSets(plan, 0, desired));
    apply(new Command.SealPlan(plan, staged.digest(), staged.endpoints(), staged.recordSets()));
    apply(
        new Command.ImportZone(
            file.apex(), file.soa(), Serial.of(file.serial()), plan, overrides()));
  }

  private List<DomainName> live(DomainName apex) {
    return state.zones().find(apex).stream()
        .flatMap(zone -> ZoneFile.of(zone).endpoints().keySet().stream())
        .toList();
  }

  /// Permits all names of both zones to lose their addresses: an alias in one may lead to the
  /// other. Permits a DS record that fits no key, too: the zones get new keys one after the other.
  private List<Long> overrides() {
    Command mismatch =
        new Command.GrantOverride(List.of("signed-zone"), List.of(INNER), Duration.ofMinutes(1), 1);
    long anyDs = ((Outcome.OverrideGranted) apply(mismatch)).override();
    List<DomainName> names =
        Stream.concat(
                live(INNER).stream(),
                live(OUTER).stream().map(name -> name.isWithin(INNER) ? name.in(OUTER) : name))
            .toList();
    if (names.isEmpty()) {
      return List.of(anyDs);
    }
    Command grant =
        new Command.GrantOverride(
            List.of("never-empty"), names, Duration.ofMinutes(1), names.size());
    return List.of(anyDs, ((Outcome.OverrideGranted) apply(grant)).override());
  }

  private Outcome apply(Command command) {
    Step step = Protocol.apply(state, Request.of("test", command), Instant.EPOCH);
    assertThat(step.reply().outcome()).isNotInstanceOf(Outcome.Refused.class);
    state = step.state();
    return step.reply().outcome();
  }

  private List<String> differences(ZoneFileServer.Kind kind) throws Exception {
    Zones zones = state.zones();
    TransferResponder transfers =
        new TransferResponder(
            new TsigVerifier(TsigKeys.NONE),
            AnswerPolicy.ALWAYS,
            (_, _, _) -> Optional.empty(),
            new ZoneHistory(1, _ -> false),
            Signer.withoutSecret());
    try (ZoneFileServer peer = ZoneFileServer.start(kind, directory, files, List.of());
        DnsServer front =
            DnsServer.start(
                DnsServerOptions.builder(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .transfers(transfers)
                    .build(),
                () -> zones,
                AnswerPolicy.ALWAYS,
                DnsServerListener.NONE)) {
      for (DomainName apex : List.of(OUTER, INNER)) {
        await(peer.printed())
            .atMost(TestTimeouts.WAIT)
            .ignoreExceptions()
            .until(() -> ask(peer.address(), apex + " SOA").getRcode() == 0);
      }
      return differences(front.addresses().getFirst(), peer.address());
    }
  }

  private List<String> differences(InetSocketAddress holdfast, InetSocketAddress peer)
      throws Exception {
    List<String> differences = new ArrayList<>();
    ValidatingResolver beforeHoldfast = validating(holdfast);
    ValidatingResolver beforePeer = validating(peer);
    for (DomainName apex : List.of(OUTER, INNER)) {
      assertThat(transfer(holdfast, apex)).isEqualTo(transfer(peer, apex));
      Questions questions = new Questions(unsigned.get(apex), random);
      for (int i = 0; i < QUESTIONS; i++) {
        String question = questions.next();
        Message response = ask(holdfast, question);
        if (!Observation.isBeyondCommonLimits(response) && !leavesZone(response)) {
          Observation ours = Observation.of(response).withoutProofs();
          Observation theirs = Observation.of(ask(peer, question)).withoutProofs();
          if (!ours.equals(theirs)) {
            differences.add(difference(question, ours.without(theirs), theirs.without(ours)));
          }
          String verdict = verdict(beforeHoldfast, question);
          String expected = verdict(beforePeer, question);
          if (!verdict.equals(expected) && !expected.equals(INVALID)) {
            differences.add(difference(question, verdict, expected));
          }
        }
      }
    }
    return differences;
  }

  /// Whether an alias leads from one of the zones to the other one. Only NSD follows it.
  private static boolean leavesZone(Message response) {
    Name inner = DnsjavaRecords.name(INNER);
    return response.getSection(Section.ANSWER).stream()
        .filter(CNAMERecord.class::isInstance)
        .map(CNAMERecord.class::cast)
        .anyMatch(alias -> alias.getName().subdomain(inner) != alias.getTarget().subdomain(inner));
  }

  private String difference(String question, Object holdfast, Object peer) {
    return "seed %d: %s%n  holdfast %s%n  peer     %s".formatted(seed, question, holdfast, peer);
  }

  /// A resolver that trusts the keys of the outer zone, or of the inner one if only that is signed.
  private static ValidatingResolver validating(InetSocketAddress server) throws IOException {
    ValidatingResolver resolver = new ValidatingResolver(new SimpleResolver(server));
    StringBuilder anchors = new StringBuilder();
    for (DomainName apex : List.of(OUTER, INNER)) {
      if (anchors.isEmpty()) {
        ask(server, apex + " DNSKEY").getSection(Section.ANSWER).stream()
            .filter(DNSKEYRecord.class::isInstance)
            .forEach(key -> anchors.append(key).append('\n'));
      }
    }
    resolver.loadTrustAnchors(
        new ByteArrayInputStream(anchors.toString().getBytes(StandardCharsets.US_ASCII)));
    return resolver;
  }

  /// What a validating resolver makes of an answer. Each of the other servers has faults of its own
  /// in rare proofs, so an answer of theirs that is invalid says nothing.
  private static String verdict(ValidatingResolver resolver, String question) throws IOException {
    Message response = resolver.send(Messages.query(question));
    return (response.getHeader().getFlag(Flags.AD) ? "secure, " : "not secure, ")
        + Rcode.string(response.getRcode());
  }

  private static SortedSet<String> transfer(InetSocketAddress server, DomainName apex)
      throws IOException, ZoneTransferException {
    ZoneTransferIn transfer = ZoneTransferIn.newAXFR(DnsjavaRecords.name(apex), server, null);
    transfer.run();
    SortedSet<String> records = new TreeSet<>();
    for (Record record : transfer.getAXFR()) {
      records.add(
          record.getName().canonicalize()
              + " "
              + record.getTTL()
              + " "
              + Type.string(record.getType())
              + " "
              + HexFormat.of().formatHex(record.rdataToWireCanonical()));
    }
    return records;
  }

  private static Message ask(InetSocketAddress server, String question) throws IOException {
    Message query = Messages.query(question);
    query.addRecord(new OPTRecord(1232, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
    return DnsClient.overTcp(server, query);
  }
}
