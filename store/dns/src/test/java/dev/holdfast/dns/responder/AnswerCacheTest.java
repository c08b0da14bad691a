package dev.holdfast.dns.responder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// Several threads answer while the zones change: none gives an answer older than the zones were
/// when it received the query.
class AnswerCacheTest {

  private static final int VERSIONS = 20_000;
  private static final int THREADS = 3;
  private static final List<String> QUESTIONS =
      List.of("number.example. A", "alias.example. A", "*.example. A");

  private final AtomicReference<Zones> zones = new AtomicReference<>(Zones.NONE.with(first()));
  private final AtomicInteger published = new AtomicInteger();
  private final AtomicInteger answered = new AtomicInteger();
  private final AnswerCache cache = new AnswerCache(zones::get, 1 << 20, new CountedZones());

  private static Zone first() {
    return TestZones.zone(
        """
        $ORIGIN example.
        $TTL 600
        @ SOA ns hostmaster 42 7200 900 1209600 300
        @ NS ns.example.org.
        number A 0.0.0.0
        * A 0.0.0.0
        alias CNAME number
        """);
  }

  @Test
  void neverAnswersFromZonesOlderThanTheQuery() {
    List<CompletableFuture<Void>> answering = new ArrayList<>();
    for (int i = 0; i < THREADS; i++) {
      answering.add(
          CompletableFuture.runAsync(this::answerUntilTheLastVersion, Thread.ofPlatform()::start));
    }
    try {
      for (int version = 1; version < VERSIONS; version++) {
        publish(version);
        if (version % 1_000 == 0) {
          awaitAnswer(answering);
        }
      }
    } finally {
      publish(VERSIONS);
    }
    answering.forEach(CompletableFuture::join);
  }

  /// Makes sure that answers fall between the versions. A thread that has failed ends the wait.
  private void awaitAnswer(List<CompletableFuture<Void>> answering) {
    int before = answered.get();
    await("an answer")
        .atMost(TestTimeouts.WAIT)
        .pollInterval(Duration.ofMillis(1))
        .until(() ->
            answered.get() > before || answering.stream().anyMatch(CompletableFuture::isDone));
  }

  @Test
  void doesNotCacheAnswersOfEarlierZones() {
    CompiledAnswer answer =
        new CompiledAnswer(
            1,
            0,
            new byte[40],
            Rcode.NOERROR,
            Rotation.NONE,
            Optional.empty(),
            List.of(),
            AnswerCache.ZoneVersion.ANY,
            false,
            Optional.empty(),
            CountedZones.OTHER);
    AnswerCache.Version earlier = cache.current();
    publish(1);
    AnswerCache.Version current = cache.current();

    cache.add(earlier, answer);
    assertThat(cache.heapBytes()).isZero();

    cache.add(current, answer);
    assertThat(cache.heapBytes()).isEqualTo(answer.heapBytes());
  }

  /// A table that grows starts empty, so it grows to the size of the zones at once.
  @Test
  void cachesMostAnswersAfterOneQueryForEachName() {
    int names = 4000;
    zones.set(
        TestZones.of(
            """
            $ORIGIN many.example.
            $TTL 600
            @ SOA ns hostmaster 42 7200 900 1209600 300
            @ NS ns.example.org.
            $GENERATE 1-%d n$ A 192.0.2.1
            """
                .formatted(names)));
    CompiledAnswer answer = null;
    for (int i = 1; i <= names; i++) {
      byte[] question =
          FastPathQuery.question(DomainName.of("n%d.many.example.".formatted(i)), RecordType.A);
      answer =
          new CompiledAnswer(
              FastPathQuery.hash(question, question.length),
              0,
              new byte[40],
              Rcode.NOERROR,
              Rotation.NONE,
              Optional.empty(),
              List.of(),
              AnswerCache.ZoneVersion.ANY,
              false,
              Optional.empty(),
              CountedZones.OTHER);
      cache.add(cache.current(), answer);
    }
    assertThat(cache.heapBytes()).isGreaterThan(3000L * answer.heapBytes());
  }

  private void publish(int version) {
    String address = "0.%d.%d.%d".formatted(version >> 16, version >> 8 & 0xff, version & 0xff);
    RecordSets contents =
        RecordSets.of(RecordSet.of(RecordType.A, 600, RdataText.parse(RecordType.A, address)));
    Zone zone = zones.get().all().iterator().next();
    zone = TestZones.enact(zone, "number.example.", contents);
    zone = TestZones.enact(zone, "*.example.", contents);
    zones.set(zones.get().with(zone.nextVersion()));
    published.set(version);
  }

  private void answerUntilTheLastVersion() {
    CachedResponder responder =
        new CachedResponder(
            cache,
            Responders.unsigned(),
            AnswerPolicy.ALWAYS,
            RandomSource.RANDOM,
            ResponseOptions.standard(),
            RateLimit.none());
    byte[] response = new byte[Transport.UDP_PAYLOAD_OCTETS];
    List<byte[]> requests = QUESTIONS.stream().map(q -> Messages.query(q).toWire()).toList();
    for (int query = 0; published.get() < VERSIONS; query++) {
      // An answer may be left to the uncompiled path while the zones change.
      if (isAnswered(responder, requests.get(query % requests.size()), response)) {
        answered.incrementAndGet();
      }
    }
    assertThat(requests).allMatch(request -> isAnswered(responder, request, response));
  }

  /// Fails if the answer is older than the query.
  private boolean isAnswered(CachedResponder responder, byte[] request, byte[] response) {
    int before = published.get();
    int length = responder.respond(request, request.length, Messages.LOOPBACK, response);
    if (length > 0) {
      assertThat(version(response, length)).isGreaterThanOrEqualTo(before);
    }
    return length > 0;
  }

  /// The address at the end of the response, as a number.
  private static int version(byte[] response, int length) {
    return (response[length - 3] & 0xff) << 16
        | (response[length - 2] & 0xff) << 8
        | response[length - 1] & 0xff;
  }
}
