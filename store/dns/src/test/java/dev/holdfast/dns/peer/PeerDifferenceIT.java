package dev.holdfast.dns.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.server.DnsClient;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.dns.zonefile.ZoneFileWriter;
import dev.holdfast.lab.ZoneFileServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.Message;

/// The same zone in Holdfast and, from the file that Holdfast writes, in another server: thousands
/// of questions to both, and no difference between the answers.
///
/// Needs `nsd`, `knotd` and `named` on the PATH. The seed is always the same, unless
/// `-Dholdfast.seed` gives another one.
@Tag("long")
class PeerDifferenceIT {

  private static final int RANDOM_ZONES = TestSize.choose(8, 25);

  private final long seed = Long.getLong("holdfast.seed", 20_251_019);
  private final Random random = new Random(seed);

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource(names = {"KNOT", "NSD", "BIND"})
  void anotherServerGivesTheSameAnswersFromAZoneWithEverything(ZoneFileServer.Kind kind)
      throws IOException {
    assertThat(differences(kind, zoneWithEverything(), 6_000)).isEmpty();
  }

  /// BIND loads no zone whose name servers lack an address.
  @ParameterizedTest
  @EnumSource(names = {"NSD", "KNOT"})
  void anotherServerGivesTheSameAnswersFromRandomZones(ZoneFileServer.Kind kind)
      throws IOException {
    for (int round = 0; round < RANDOM_ZONES; round++) {
      ZoneFile zone = RandomZone.from(random);

      assertThat(differences(kind, zone, 500)).as(() -> "zone%n%s".formatted(zone)).isEmpty();
    }
  }

  private List<String> differences(ZoneFileServer.Kind kind, ZoneFile zone, int questions)
      throws IOException {
    Zones zones = Zones.NONE.with(TestZones.zone(zone));
    StringWriter text = new StringWriter();
    ZoneFileWriter.write(zone, text);
    try (ZoneFileServer peer =
            ZoneFileServer.start(
                kind, directory, zone.apex().toString(), text.toString(), List.of());
        DnsServer front =
            DnsServer.start(
                DnsServerOptions.on(new InetSocketAddress("127.0.0.1", 0)),
                () -> zones,
                AnswerPolicy.ALWAYS,
                DnsServerListener.NONE)) {
      awaitAnswer(peer, zone);
      return differences(
          new Questions(zone, random), questions, front.addresses().getFirst(), peer.address());
    }
  }

  private static ZoneFile zoneWithEverything() throws IOException {
    try (InputStream in = PeerDifferenceIT.class.getResourceAsStream("peer.zone")) {
      return ZoneFileReader.read(in, "peer.zone", DomainName.ROOT);
    }
  }

  private List<String> differences(
      Questions questions, int count, InetSocketAddress holdfast, InetSocketAddress peer)
      throws IOException {
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String question = questions.next();
      Message query =
          random.nextBoolean() ? Messages.query(question) : Messages.edns(question, 1232);
      boolean tcp = random.nextInt(10) == 0;
      Message response = ask(holdfast, query, tcp);
      if (!Observation.isBeyondCommonLimits(response)) {
        Observation ours = Observation.of(response);
        Observation theirs = Observation.of(ask(peer, query, tcp));
        if (!ours.equals(theirs)) {
          differences.add(
              "-Dholdfast.seed=%d: %s%n  holdfast %s%n  peer     %s"
                  .formatted(seed, question, ours, theirs));
        }
      }
    }
    return differences;
  }

  private static Message ask(InetSocketAddress server, Message query, boolean tcp)
      throws IOException {
    return tcp ? DnsClient.overTcp(server, query) : DnsClient.overUdp(server, query);
  }

  private static void awaitAnswer(ZoneFileServer peer, ZoneFile zone) throws IOException {
    try {
      await()
          .atMost(TestTimeouts.WAIT)
          .ignoreExceptions()
          .until(() ->
              DnsClient.overTcp(peer.address(), Messages.query(zone.apex() + " SOA")).getRcode()
                  == 0);
    } catch (ConditionTimeoutException silent) {
      fail("the other server does not answer; it printed:\n" + peer.printed());
    }
  }
}
