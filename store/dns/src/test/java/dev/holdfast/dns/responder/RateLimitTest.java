package dev.holdfast.dns.responder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.responder.RateLimit.Action;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;

/// A network gets no more similar responses over UDP than allowed, and clients that show their
/// address still get answers.
class RateLimitTest {

  private static final int PER_SECOND = 10;
  private static final byte[] ADDRESS = {(byte) 192, 0, 2, 1};

  private final AtomicLong nanos = new AtomicLong(-5);
  private long draw;
  private final RateLimit limit = RateLimit.of(PER_SECOND, 2, bound -> draw++ % bound, nanos::get);
  private final ResponseOptions options = ResponseOptions.standard();
  private final Responder responder =
      Responders.withoutKeys(AnswerPolicy.ALWAYS, RandomSource.RANDOM, options, limit);
  private final CachedResponder cached =
      new CachedResponder(
          new AnswerCache(() -> SampleZones.ALL, 1 << 20, new CountedZones()),
          Responders.unsigned(),
          AnswerPolicy.ALWAYS,
          RandomSource.RANDOM,
          options,
          limit);

  private int sent(byte[] address, int group, int responses) {
    return Collections.frequency(
        IntStream.range(0, responses).mapToObj(_ -> limit.check(address, group)).toList(),
        Action.SEND);
  }

  @Test
  void allowsTheRateAndNoMore() {
    assertThat(sent(ADDRESS, 1, 100)).isEqualTo(PER_SECOND);
    for (int tenths = 0; tenths < 50; tenths++) {
      nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(100) + 100);
      assertThat(sent(ADDRESS, 1, 100)).isEqualTo(1);
    }
    nanos.addAndGet(TimeUnit.DAYS.toNanos(3));
    assertThat(sent(ADDRESS, 1, 100)).isEqualTo(PER_SECOND);
  }

  @Test
  void truncatesEverySecondResponseBeyondTheRate() {
    sent(ADDRESS, 1, PER_SECOND);

    assertThat(List.of(limit.check(ADDRESS, 1), limit.check(ADDRESS, 1)))
        .containsExactly(Action.TRUNCATE, Action.DROP);
    assertThat(limit.truncated()).isEqualTo(1);
    assertThat(limit.dropped()).isEqualTo(1);
  }

  @Test
  void countsNetworksAndGroupsSeparately() {
    sent(ADDRESS, 1, 100);
    byte[] ipv6 = Arrays.copyOf(new byte[] {0x20, 1, 0xd, (byte) 0xb8, 0, 0, 1}, 16);
    byte[] sameNetwork = ipv6.clone();
    sameNetwork[7] = 9;

    assertThat(sent(new byte[] {(byte) 192, 0, 2, 99}, 1, 100)).isZero();
    assertThat(sent(new byte[] {(byte) 192, 0, 3, 1}, 1, 100)).isEqualTo(PER_SECOND);
    assertThat(sent(ADDRESS, 2, 100)).isEqualTo(PER_SECOND);
    assertThat(sent(ipv6, 1, 100)).isEqualTo(PER_SECOND);
    assertThat(sent(sameNetwork, 1, 100)).isZero();
  }

  /// The response to a query over UDP; null if there is none.
  private Message respond(Message query, boolean compiled) {
    byte[] request = query.toWire();
    if (compiled) {
      byte[] response = new byte[Transport.UDP_PAYLOAD_OCTETS];
      int length = cached.respond(request, request.length, Messages.LOOPBACK, response);
      assertThat(length).isNotZero();
      return length > 0 ? Messages.read(Arrays.copyOf(response, length)) : null;
    }
    return responder.respond(SampleZones.ALL, request, Messages.client(Transport.UDP))
            instanceof Reply.Message message
        ? Messages.read(message.octets())
        : null;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void truncatesOrDropsResponsesBeyondTheRate(boolean compiled) {
    Message query = Messages.edns("ns1.example. A", 1232);
    for (int i = 0; i < PER_SECOND; i++) {
      assertThat(respond(query, compiled).getSection(Section.ANSWER)).isNotEmpty();
    }

    Message truncated = respond(query, compiled);

    assertThat(truncated.getHeader().getFlag(Flags.TC)).isTrue();
    assertThat(truncated.getHeader().getID()).isEqualTo(query.getHeader().getID());
    assertThat(truncated.getQuestion()).isEqualTo(query.getQuestion());
    assertThat(truncated.getSection(Section.ANSWER)).isEmpty();
    assertThat(truncated.getOPT()).isNotNull();
    assertThat(respond(query, compiled)).isNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void exemptsClientsWithAValidCookie(boolean compiled) {
    Message first = Messages.edns("ns1.example. A", 1232, new GenericEDNSOption(10, new byte[8]));
    for (int i = 0; i < PER_SECOND; i++) {
      respond(first, compiled);
    }

    Message bad = respond(first, compiled);
    Message again = Messages.edns("ns1.example. A", 1232, bad.getOPT().getOptions(10).getFirst());

    assertThat(bad.getRcode()).isEqualTo(Rcode.BADCOOKIE);
    assertThat(bad.getHeader().getFlag(Flags.TC)).isFalse();
    for (int i = 0; i < 10 * PER_SECOND; i++) {
      assertThat(respond(again, compiled).getSection(Section.ANSWER)).isNotEmpty();
    }
  }

  @Test
  void queriesForRandomNamesShareOneLimit() {
    int answered = 0;
    for (int i = 0; i < 100; i++) {
      Message response = respond(Messages.query("x" + i + ".example. A"), i % 2 == 0);
      answered += response != null && response.getRcode() == Rcode.NXDOMAIN ? 1 : 0;
    }
    assertThat(answered).isEqualTo(PER_SECOND);
  }

  @ParameterizedTest
  @EnumSource(names = {"TCP", "TLS"})
  void doesNotApplyToConnections(Transport transport) {
    byte[] request = Messages.query("ns1.example. A").toWire();
    for (int i = 0; i < 10 * PER_SECOND; i++) {
      assertThat(responder.respond(SampleZones.ALL, request, Messages.client(transport)))
          .isInstanceOf(Reply.Message.class);
    }
  }
}
