package dev.holdfast.dns.responder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.zone.Zones;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedErrorCodeOption;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSIDOption;
import org.xbill.DNS.Rcode;

/// Responses have the EDNS options that help their client, and no others.
class ResponseOptionsTest {

  private static final ResponseOptions OPTIONS =
      new ResponseOptions(Optional.of("n1"), ServerCookies.random());

  private final Responder responder =
      Responders.withoutKeys(AnswerPolicy.ALWAYS, RandomSource.RANDOM, OPTIONS, RateLimit.none());

  @Test
  void sendsTheServersIdToClientsThatRequestIt() {
    assertThat(options(respond("ns1.example. A", new NSIDOption(new byte[0]))))
        .containsExactly(new NSIDOption(new byte[] {'n', '1'}));
    assertThat(options(respond("ns1.example. A"))).isEmpty();
  }

  @Test
  void explainsWhyAQueryIsRefused() {
    byte[] request = query("ns1.example. A").toWire();
    Reply reply = responder.respond(Zones.NONE, request, Messages.client(Transport.UDP));

    assertThat(reason(Messages.read(((Reply.Message) reply).octets())).getErrorCode())
        .isEqualTo(20);
    assertThat(reason(respond("example. AXFR")).getErrorCode()).isEqualTo(18);
    assertThat(reason(respond("example. AXFR")).getText()).isEqualTo("no zone transfers");
  }

  @Test
  void explainsWhyANodeWithoutRecentDataDoesNotAnswer() {
    Responder stale =
        Responders.withoutKeys(() -> false, RandomSource.RANDOM, OPTIONS, RateLimit.none());

    Message response = respond(stale, query("ns1.example. A").toWire());

    assertThat(response.getRcode()).isEqualTo(Rcode.SERVFAIL);
    assertThat(reason(response).getErrorCode()).isEqualTo(14);
  }

  @Test
  void padsResponsesOverTlsToClientsThatPad() {
    for (String question : List.of("ns1.example. A", "example. ANY", "missing.example. A")) {
      byte[] request = query(question, new GenericEDNSOption(12, new byte[9])).toWire();

      assertThat(octets(request, Transport.TLS)).hasSize(468);
      assertThat(octets(request, Transport.TCP)).hasSizeLessThan(300);
      assertThat(octets(query(question).toWire(), Transport.TLS)).hasSizeLessThan(300);
      assertThat(Messages.read(octets(request, Transport.TLS)).getQuestion()).isNotNull();
    }
  }

  private byte[] octets(byte[] request, Transport transport) {
    Reply reply = responder.respond(SampleZones.ALL, request, Messages.client(transport));
    return ((Reply.Message) reply).octets();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7, 9, 15, 41})
  void cookiesOfAnotherLengthAreAFormatError(int octets) {
    assertThat(respond("ns1.example. A", new GenericEDNSOption(10, new byte[octets])).getRcode())
        .isEqualTo(Rcode.FORMERR);
  }

  @Test
  void ignoresUnknownOptions() {
    assertThat(options(respond("ns1.example. A", new GenericEDNSOption(65001, new byte[9]))))
        .isEmpty();
  }

  @Test
  void anOptionLongerThanItsRecordIsAFormatError() {
    byte[] request =
        query("ns1.example. A", new GenericEDNSOption(65001, new byte[] {1, 2})).toWire();
    request[request.length - 3] = 3;

    assertThat(respond(responder, request).getRcode()).isEqualTo(Rcode.FORMERR);
  }

  private static Message query(String question, EDNSOption... options) {
    return Messages.edns(question, 1232, options);
  }

  private Message respond(String question, EDNSOption... options) {
    return respond(responder, query(question, options).toWire());
  }

  private static Message respond(Responder responder, byte[] request) {
    Zones zones = SampleZones.ALL;
    Reply reply = responder.respond(zones, request, Messages.client(Transport.UDP));
    return Messages.read(((Reply.Message) reply).octets());
  }

  private static List<EDNSOption> options(Message response) {
    return response.getOPT().getOptions();
  }

  private static ExtendedErrorCodeOption reason(Message response) {
    return (ExtendedErrorCodeOption) options(response).getFirst();
  }
}
