package dev.holdfast.dns.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.zone.Zones;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Goal: the lists are exact at low rates, and find a flood with bounded work and memory.
class TrafficListsTest {
  private static final Reply ANSWER = new Reply.Message(new byte[12], Rcode.NOERROR, false);
  private static final DomainName WWW = DomainName.of("www.example.");

  private long nanos = -7;
  private int samples;
  private int tapped;
  private final TrafficLists lists = new TrafficLists(() -> Zones.NONE, () -> nanos);
  private final TrafficSampler sampler =
      new TrafficSampler(
          Optional.of((exchange, weight) -> {
            samples++;
            lists.add(exchange, weight);
          }),
          Optional.of(new TrafficSampler.Tap(100, _ -> tapped++)));

  private void ask(String name, String address, Reply reply) {
    sampler.advanceTo(nanos);
    if (sampler.isDue()) {
      byte[] wire = DomainName.of(name).toWire();
      byte[] query =
          ByteBuffer.allocate(16 + wire.length).putShort(4, (short) 1).put(12, wire).array();
      sampler.record(new Client(Transport.UDP, InetAddress.ofLiteral(address), 0), query, reply, 0);
    }
  }

  private void skipSeconds(int seconds) {
    nanos += seconds * 1_000_000_000L;
  }

  private TrafficSummary all(int minutes) {
    return lists.summary(minutes, Optional.empty());
  }

  @Test
  void countsLowRatesExactlyEvenAfterAFlood() {
    for (int i = 0; i < 100_000; i++) {
      ask("flood.example.", "203.0.113.1", ANSWER);
    }
    skipSeconds(120);
    for (int i = 0; i < TrafficSampler.EXACT / 2; i++) {
      ask("www.example.", "192.0.2." + i % 256, ANSWER);
      ask("www.example.", "2001:db8:0:1ff::1", Reply.LIMITED);
    }

    TrafficSummary summary = all(1);
    assertThat(summary.estimated()).isFalse();
    assertThat(summary.names()).containsOnly(entry(WWW, 1000L));
    assertThat(summary.responseCodes())
        .containsOnly(entry("NOERROR", 500L), entry("DROPPED", 500L));
    assertThat(summary.clientNetworks())
        .containsOnly(
            entry(Network.of("192.0.2.0/24"), 500L),
            entry(Network.of("2001:db8:0:100::/56"), 500L));
  }

  @Test
  void estimatesAHighRateFromFewSamples() {
    for (int i = 0; i < 150_000; i++) {
      ask("www.example.", "192.0.2.1", ANSWER);
      ask(i + ".example.", "203.0.113.1", ANSWER);
    }

    TrafficSummary summary = all(1);
    assertThat(samples).isLessThan(2300);
    assertThat(tapped).isEqualTo(3000);
    assertThat(summary.estimated()).isTrue();
    assertThat(summary.responseCodes().get("NOERROR")).isBetween(298_500L, 301_500L);
    // The bounds are eight standard deviations away.
    assertThat(summary.names().remove(WWW)).isBetween(90_000L, 210_000L);
    assertThat(summary.names().values()).as("the counts of random names").containsOnly(1L);
  }

  @Test
  void keepsABoundedNumberOfEntriesAndAmongThemTheFrequentOnes() {
    for (int i = 0; i < 48_000; i++) {
      ask(i + ".example.", "10.%d.%d.1".formatted(i / 256, i % 256), ANSWER);
      if (i % 40 == 0) {
        ask("www.example.", "192.0.2.1", ANSWER);
        skipSeconds(1);
      }
    }

    TrafficSummary everything = all(Integer.MAX_VALUE);
    int most = TrafficLists.CAPACITY + TrafficLists.MINUTES * TrafficLists.KEPT;
    assertThat(everything.names().size()).isLessThanOrEqualTo(most);
    assertThat(everything.clientNetworks().size()).isLessThanOrEqualTo(most);
    assertThat(everything.names().get(WWW)).isEqualTo(900);
    assertThat(everything.estimated()).isTrue();
    assertThat(all(2).names().get(WWW)).isEqualTo(120);
    assertThat(all(2).covered()).hasMinutes(2);
    skipSeconds(16 * 60);
    assertThat(all(Integer.MAX_VALUE).names()).isEmpty();
  }

  @Test
  void aKeyThatBecomesFrequentLateReplacesEarlierOnes() {
    FrequentKeys<Integer> keys = new FrequentKeys<>(16);
    for (int i = 0; i < 400; i++) {
      keys.add(i % 8, 1);
    }
    for (int i = 0; i < 10_000; i++) {
      keys.add(i % 4 == 0 ? -1 : 100 + i, 1);
      assertThat(keys.counts().size()).isLessThanOrEqualTo(16);
    }

    assertThat(keys.counts()).anyMatch(count -> count.getKey() == -1 && count.getValue() > 2000);
  }

  @Test
  void countsALateReplyWhenItIsReady() {
    CompletableFuture<Reply.Message> late = new CompletableFuture<>();
    ask("www.example.", "192.0.2.1", new Reply.Later(late));
    assertThat(all(1).names()).isEmpty();

    late.complete((Reply.Message) ANSWER);

    assertThat(all(1).names()).containsOnly(entry(WWW, 1L));
  }
}
