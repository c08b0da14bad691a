package dev.holdfast.dns.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.server.DnsClient;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.zonefile.ZoneFile;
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
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.Message;

/// A zone and another one within it, changed in random order: each holds what was written to it,
/// and other servers give the same answers from both files.
///
/// Needs `nsd`, `knotd` and `named` on the PATH.
@Tag("thorough")
class NestedZonesIT {

  private static final DomainName OUTER = DomainName.of("example.");
  private static final DomainName INNER = DomainName.of("child.example.");
  private static final RecordType MX = RecordType.MX;
  private static final int ROUNDS = 6;
  private static final int CHANGES = 8;
  private static final int QUESTIONS = 400;

  private final long seed = Long.getLong("holdfast.seed", 20_251_019);
  private final Random random = new Random(seed);
  private final Map<DomainName, SortedMap<DomainName, RecordSets>> meant = new TreeMap<>();
  private State state = State.EMPTY;

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource(names = {"KNOT", "NSD", "BIND"})
  void anotherServerGivesTheSameAnswersFromBothZones(ZoneFileServer.Kind kind) throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      importZone(random.nextBoolean() ? OUTER : INNER);
      importZone(meant.containsKey(OUTER) ? INNER : OUTER);
      for (int i = 0; i < CHANGES; i++) {
        change();
      }
      for (DomainName apex : List.of(OUTER, INNER)) {
        assertThat(file(apex).endpoints()).as("seed %d, %s", seed, apex).isEqualTo(meant.get(apex));
      }
      assertThat(differences(kind)).isEmpty();
    }
  }

  private void change() {
    switch (random.nextInt(5)) {
      case 0 -> importZone(OUTER);
      case 1 -> importZone(INNER);
      case 2 -> put(INNER, INNER, set("TXT", "\"%d\"".formatted(random.nextInt(100))));
      case 3 -> put(INNER, DomainName.of("ns.child.example."), address());
      default -> put(OUTER, INNER, signer());
    }
  }

  /// A DS is named by its owner alone, and belongs to the outer zone.
  private void put(DomainName zone, DomainName owner, RecordSet set) {
    apply(new Command.PutRecordSets(List.of(new Command.Put(owner, set)), List.of(), List.of()));
    meant.get(zone).merge(owner, RecordSets.of(set), (before, _) -> before.with(set));
  }

  private void importZone(DomainName apex) {
    SortedMap<DomainName, RecordSets> contents = apex.equals(OUTER) ? outer() : inner();
    long plan = ((Outcome.PlanOpened) apply(new Command.OpenPlan())).generation();
    List<Command.Desired> desired = new ArrayList<>();
    contents.forEach((owner, sets) -> desired.add(new Command.Desired(owner, sets)));
    Outcome.RecordSetsStaged staged =
        (Outcome.RecordSetsStaged) apply(new Command.StageRecordSets(plan, 0, desired));
    apply(new Command.SealPlan(plan, staged.digest(), staged.endpoints(), staged.recordSets()));
    Soa soa = new Soa(60, DomainName.of("ns." + apex), DomainName.of("host." + apex), 9, 9, 9, 9);
    apply(new Command.ImportZone(apex, soa, Serial.FIRST, plan, List.of()));
    meant.put(apex, contents);
  }

  private SortedMap<DomainName, RecordSets> outer() {
    SortedMap<DomainName, RecordSets> zone = new TreeMap<>();
    zone.put(OUTER, RecordSets.of(set("NS", "ns.example.")));
    zone.put(DomainName.of("ns.example."), RecordSets.of(address()));
    zone.put(DomainName.of("www.example."), RecordSets.of(address()));
    RecordSets delegation = RecordSets.of(set("NS", "ns.child.example."));
    zone.put(INNER, random.nextBoolean() ? delegation : delegation.with(signer()));
    zone.put(DomainName.of("ns.child.example."), RecordSets.of(address()));
    return zone;
  }

  private SortedMap<DomainName, RecordSets> inner() {
    SortedMap<DomainName, RecordSets> zone = new TreeMap<>();
    zone.put(
        INNER,
        RecordSets.of(
            List.of(set("NS", "ns.child.example."), set(MX.toString(), "1 ns.child.example."))));
    zone.put(DomainName.of("ns.child.example."), RecordSets.of(address()));
    zone.put(DomainName.of("www.child.example."), RecordSets.of(address()));
    return zone;
  }

  private RecordSet address() {
    return set("A", "192.0.2." + random.nextInt(256));
  }

  private RecordSet signer() {
    return set("DS", "%d 13 2 %s".formatted(random.nextInt(65536), "0123456789abcdef".repeat(4)));
  }

  private static RecordSet set(String type, String value) {
    RecordType parsed = RecordType.of(type);
    return RecordSet.of(parsed, 60, RdataText.parse(parsed, value));
  }

  private Outcome apply(Command command) {
    Step step = Protocol.apply(state, Request.of("test", command), Instant.EPOCH);
    assertThat(step.reply().outcome()).isNotInstanceOf(Outcome.Refused.class);
    state = step.state();
    return step.reply().outcome();
  }

  private ZoneFile file(DomainName apex) {
    return ZoneFile.of(state.zones().find(apex).orElseThrow());
  }

  private List<String> differences(ZoneFileServer.Kind kind) throws IOException {
    Zones zones = state.zones();
    SortedMap<String, String> files = new TreeMap<>();
    for (DomainName apex : List.of(OUTER, INNER)) {
      StringWriter text = new StringWriter();
      ZoneFileWriter.write(file(apex), text);
      files.put(apex.toString(), text.toString());
    }
    try (ZoneFileServer peer = ZoneFileServer.start(kind, directory, files, List.of());
        DnsServer front =
            DnsServer.start(
                DnsServerOptions.on(new InetSocketAddress("127.0.0.1", 0)),
                () -> zones,
                AnswerPolicy.ALWAYS,
                DnsServerListener.NONE)) {
      for (DomainName apex : List.of(OUTER, INNER)) {
        await()
            .atMost(TestTimeouts.WAIT)
            .ignoreExceptions()
            .until(() -> ask(peer.address(), apex + " SOA").getRcode() == 0);
      }
      return differences(front.addresses().getFirst(), peer.address());
    }
  }

  private List<String> differences(InetSocketAddress holdfast, InetSocketAddress peer)
      throws IOException {
    List<String> differences = new ArrayList<>();
    for (DomainName apex : List.of(OUTER, INNER)) {
      Questions questions = new Questions(file(apex), random);
      for (int i = 0; i < QUESTIONS; i++) {
        String question = questions.next();
        Observation ours = Observation.of(ask(holdfast, question));
        Observation theirs = Observation.of(ask(peer, question));
        if (!ours.equals(theirs)) {
          differences.add(
              "seed %d: %s%n  holdfast %s%n  peer     %s".formatted(seed, question, ours, theirs));
        }
      }
    }
    return differences;
  }

  private static Message ask(InetSocketAddress server, String question) throws IOException {
    return DnsClient.overUdp(server, Messages.query(question));
  }
}
