package dev.holdfast.dns.responder;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.zone.Zones;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Goal: each of several equal addresses is the first one equally often, and none is lost.
class RotationTest {
  private static final Zones ZONES =
      TestZones.of(
          """
          $ORIGIN example.
          $TTL 600
          @ SOA ns.test. hostmaster 42 7200 900 1209600 300
          @ NS ns.test.
          $GENERATE 1-2 two A 192.0.2.$
          $GENERATE 1-2 two AAAA 2001:db8::$
          $GENERATE 1-3 three A 192.0.2.$
          $GENERATE 1-3 *.wild AAAA 2001:db8::$
          alias CNAME three
          moved DNAME example.
          """,
          ". 5 SOA a. b. 1 2 3 4 5\n. 5 NS a.\n$GENERATE 1-3 . 5 A 192.0.2.$\n");

  private final byte[] response = new byte[Transport.UDP_PAYLOAD_OCTETS];

  private static CachedResponder cached(RandomSource random) {
    return new CachedResponder(
        new AnswerCache(() -> ZONES, 1 << 20, new CountedZones()),
        Responders.unsigned(),
        AnswerPolicy.ALWAYS,
        random,
        ResponseOptions.standard(),
        RateLimit.none());
  }

  private byte[] respond(CachedResponder cached, byte[] request) {
    return Arrays.copyOf(
        response, cached.respond(request, request.length, Messages.LOOPBACK, response));
  }

  private static List<String> addresses(byte[] message) {
    return Messages.read(message).getSection(Section.ANSWER).stream()
        .filter(it -> it.getType() == Type.A || it.getType() == Type.AAAA)
        .map(Record::rdataToString)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "three.example. A",
        "alias.example. A",
        "alias.moved.example. A",
        "x.wild.example. AAAA",
        ". A"
      })
  void eachAddressComesFirstFromTheCacheAndOverTcp(String question) {
    byte[] request = Messages.edns(question, 1232).toWire();
    for (int first : List.of(0, 1, 2)) {
      Reply overTcp =
          Responders.withoutKeys(
                  AnswerPolicy.ALWAYS, _ -> first, ResponseOptions.standard(), RateLimit.none())
              .respond(ZONES, request, Messages.client(Transport.TCP));
      byte[] compiled = respond(cached(_ -> first), request);

      assertThat(compiled).isEqualTo(((Reply.Message) overTcp).octets());
      assertThat(addresses(compiled)).hasSize(3).doesNotHaveDuplicates();
      assertThat(addresses(compiled).getFirst()).endsWith("" + (first + 1));
    }
  }

  /// The bounds are more than nine standard deviations from the mean.
  @Test
  void isFairToAClientThatAlternatesItsQuestions() {
    CachedResponder cached = cached(RandomSource.RANDOM);
    Map<String, Integer> first = new TreeMap<>();
    for (int i = 0; i < 1000; i++) {
      for (String question : List.of("two.example. A", "two.example. AAAA")) {
        first.merge(
            addresses(respond(cached, Messages.query(question).toWire())).getFirst(),
            1,
            Integer::sum);
      }
    }

    assertThat(first.values()).hasSize(4).allMatch(count -> count > 350 && count < 650);
  }

  @Test
  void aCachedAnswerAllocatesNothing() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    CachedResponder cached = cached(RandomSource.RANDOM);
    byte[] request = Messages.query("three.example. A").toWire();
    assertThat(addresses(respond(cached, request))).hasSize(3);
    int queries = 100_000;

    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < queries; i++) {
      cached.respond(request, request.length, Messages.LOOPBACK, response);
    }

    assertThat((threads.getCurrentThreadAllocatedBytes() - before) / queries)
        .as("bytes for a query; the smallest object has 8")
        .isLessThan(8);
  }
}
