package dev.holdfast.dns.responder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.peer.Questions;
import dev.holdfast.dns.peer.RandomZone;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestSize;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.Flags;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSIDOption;

/// Compiled answers equal those of a [Responder] octet for octet, also while the zones change.
@Tag("long")
class CachedResponderTest {

  private static final int MAX_BYTES = 1 << 20;

  private static final ResponseOptions OPTIONS =
      new ResponseOptions(
          Optional.of("n1"),
          new ServerCookies(
              List.of(new byte[ServerCookies.SECRET_OCTETS]),
              Clock.fixed(Instant.EPOCH, ZoneOffset.UTC)));

  private final byte[] response = new byte[Transport.UDP_PAYLOAD_OCTETS];
  private Zones zones = Zones.NONE;
  private long draw;
  private AnswerCache cache = new AnswerCache(() -> zones, MAX_BYTES, new CountedZones());
  private final RandomSource chance = bound -> Math.floorMod(draw, bound);
  private final Responder responder =
      Responders.withoutKeys(AnswerPolicy.ALWAYS, chance, OPTIONS, RateLimit.none());
  private CachedResponder cached =
      new CachedResponder(
          cache, Responders.unsigned(), AnswerPolicy.ALWAYS, chance, OPTIONS, RateLimit.none());

  static LongStream seeds() {
    return LongStream.range(0, TestSize.choose(12, 40));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void compiledAnswersEqualOthersWhileZonesChange(long seed) {
    Random random = new Random(seed);
    ZoneFile file = RandomZone.from(random);
    zones = Zones.NONE.with(TestZones.zone(file));
    Questions questions = new Questions(file, random);
    List<String> asked = Stream.generate(questions::next).limit(60).toList();
    int compiled = 0;
    for (int version = 0; version < 60; version++) {
      for (int i = 0; i < 120; i++) {
        compiled += compare(anyQuery(asked.get(random.nextInt(asked.size())), random)) ? 1 : 0;
      }
      zones = changed(zones, file, random);
    }
    assertThat(compiled).isGreaterThan(3000);
  }

  private static Zones changed(Zones zones, ZoneFile file, Random random) {
    DomainName below = DomainName.of("a.example.");
    if (random.nextInt(10) == 0) {
      return zones.find(below).isPresent()
          ? zones.without(below, 1_000_000)
          : zones.with(Zone.create(below, file.soa(), 0));
    }
    Zone zone = zones.find(file.apex()).orElseThrow();
    for (int changes = random.nextInt(3); changes >= 0; changes--) {
      List<DomainName> names = List.copyOf(file.endpoints().keySet());
      String owner = names.get(random.nextInt(names.size())).toString();
      zone = TestZones.enact(zone, owner, contents(file, names, random));
    }
    return zones.with(zone.nextVersion());
  }

  /// Nothing, the contents of another name, or a weighted set.
  private static RecordSets contents(ZoneFile file, List<DomainName> names, Random random) {
    return switch (random.nextInt(4)) {
      case 0 -> RecordSets.NONE;
      case 1 ->
          RecordSets.of(
              new RecordSet(
                  RecordType.A,
                  random.nextInt(100),
                  List.of(
                      RdataText.parse(RecordType.A, "192.0.2.1"),
                      RdataText.parse(RecordType.A, "192.0.2.2")),
                  List.of(random.nextInt(3), random.nextInt(3))));
      default -> file.endpoints().get(names.get(random.nextInt(names.size())));
    };
  }

  private static byte[] anyQuery(String question, Random random) {
    Message query =
        random.nextBoolean()
            ? Messages.query(question)
            : Messages.edns(question, random.nextInt(1500), options(random));
    query.getHeader().setID(random.nextInt(1 << 16));
    if (random.nextBoolean()) {
      query.getHeader().unsetFlag(Flags.RD);
    }
    byte[] octets = query.toWire();
    if (query.getOPT() != null && query.getOPT().getOptions().isEmpty() && random.nextBoolean()) {
      octets[octets.length - 4] = (byte) 0x80;
    }
    return octets;
  }

  private static EDNSOption[] options(Random random) {
    return switch (random.nextInt(8)) {
      case 0 -> new EDNSOption[] {new NSIDOption(new byte[0])};
      case 1 -> new EDNSOption[] {new GenericEDNSOption(65001, new byte[random.nextInt(9)])};
      case 2 -> new EDNSOption[] {new GenericEDNSOption(10, new byte[8 * random.nextInt(1, 4)])};
      default -> new EDNSOption[0];
    };
  }

  /// Returns whether a compiled answer was used.
  private boolean compare(byte[] request) {
    draw++;
    int length = cached.respond(request, request.length, Messages.LOOPBACK, response);
    Reply reply = responder.respond(zones, request, Messages.client(Transport.UDP));
    if (length == 0) {
      return false;
    }
    Reply.Message expected = (Reply.Message) reply;
    assertThat(HexFormat.of().formatHex(response, 0, length))
        .as(() -> Messages.read(request).toString())
        .isEqualTo(HexFormat.of().formatHex(expected.octets()));
    assertThat(cached.rcode()).isEqualTo(expected.rcode());
    assertThat(expected.truncated()).isFalse();
    return true;
  }

  @Test
  void compiledAnswersToDamagedRequestsEqualOthers() {
    zones = SampleZones.ALL;
    Random random = new Random(1);
    for (int i = 0; i < 50_000; i++) {
      String owner = SampleZones.OWNERS.get(random.nextInt(SampleZones.OWNERS.size()));
      String type = SampleZones.TYPES.get(random.nextInt(SampleZones.TYPES.size()));
      byte[] request = anyQuery(owner + " " + type, random);
      for (int changes = random.nextInt(3); changes > 0; changes--) {
        request[random.nextInt(request.length)] = (byte) random.nextInt(256);
      }
      compare(random.nextInt(8) == 0 ? Arrays.copyOf(request, random.nextInt(80)) : request);
    }
  }

  @Test
  void queriesForRandomNamesTakeNoMemory() {
    zones = SampleZones.ALL;
    compare(Messages.query("ns1.example. A").toWire());
    long before = cache.heapBytes();
    for (int i = 0; i < 10_000; i++) {
      assertThat(compare(Messages.query("x" + i + ".example. A").toWire())).isTrue();
      assertThat(compare(Messages.query("x" + i + ".wild.example. A").toWire())).isTrue();
    }
    assertThat(before).isPositive();
    assertThat(cache.heapBytes()).isEqualTo(before);
  }

  @Test
  void memoryStaysBelowItsLimit() {
    zones =
        TestZones.of(
            """
            $ORIGIN example.
            $TTL 600
            @ SOA ns hostmaster 42 7200 900 1209600 300
            @ NS ns.example.org.
            $GENERATE 1-5000 h$ A 192.0.2.1
            """);
    cache = new AnswerCache(() -> zones, 100_000, new CountedZones());
    cached =
        new CachedResponder(
            cache, Responders.unsigned(), AnswerPolicy.ALWAYS, chance, OPTIONS, RateLimit.none());
    long most = 0;
    for (int i = 1; i <= 5000; i++) {
      assertThat(compare(Messages.query("h" + i + ".example. A").toWire())).isTrue();
      most = Math.max(most, cache.heapBytes());
    }
    assertThat(most).isBetween(90_000L, 100_000L);
  }

  @Test
  void aServerThatMayNotAnswerUsesNoCompiledAnswer() {
    zones = SampleZones.ALL;
    byte[] request = Messages.query("ns1.example. A").toWire();
    assertThat(compare(request)).isTrue();

    CachedResponder silent =
        new CachedResponder(
            cache, Responders.unsigned(), () -> false, chance, OPTIONS, RateLimit.none());

    assertThat(silent.respond(request, request.length, Messages.LOOPBACK, response)).isZero();
  }
}
