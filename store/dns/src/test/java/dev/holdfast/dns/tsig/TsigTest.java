package dev.holdfast.dns.tsig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Principal;
import dev.holdfast.access.Token;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.responder.RandomSource;
import dev.holdfast.dns.responder.RateLimit;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.responder.Responder;
import dev.holdfast.dns.responder.Responders;
import dev.holdfast.dns.responder.ResponseOptions;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.endpoint.Change;
import dev.holdfast.record.Digest;
import dev.holdfast.zone.Zones;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;

/// Signed queries, as another implementation signs them and verifies the responses.
class TsigTest {

  private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
  private static final byte[] SECRET = Digest.ofContent(new byte[] {1}).toBytes();
  private static final Zones ZONES =
      TestZones.of(
          """
          $ORIGIN example.
          $TTL 600
          @ SOA ns1 hostmaster 42 7200 900 1209600 300
          @ NS ns1
          ns1 A 192.0.2.1
          $GENERATE 1-60 big A 10.0.0.$
          """);

  private final Responder responder = responder(TsigAlgorithm.HMAC_SHA256);

  private static Responder responder(TsigAlgorithm algorithm) {
    Token key =
        new Token(
            "ns2",
            new Principal("secondaries"),
            Digest.of(SECRET),
            Optional.of(algorithm),
            Optional.empty(),
            new Change("ada", "a test needs it", NOW, 1),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    TsigKeys keys = id -> Optional.of(key).filter(it -> it.id().equals(id));
    return new Responder(
        AnswerPolicy.ALWAYS,
        new TsigVerifier(keys, Clock.fixed(NOW, ZoneOffset.UTC)),
        Responders.unsigned(),
        RandomSource.RANDOM,
        ResponseOptions.standard(),
        RateLimit.none());
  }

  private static TSIG key(String name, Name algorithm, byte[] secret, Instant now) {
    return new TSIG(
        algorithm,
        Name.fromConstantString(name),
        new SecretKeySpec(secret, "HMAC"),
        Clock.fixed(now, ZoneOffset.UTC));
  }

  @ParameterizedTest
  @EnumSource
  void answersASignedQueryWithASignedResponse(TsigAlgorithm algorithm) {
    TSIG key = key("NS2.", name(algorithm), SECRET, NOW);
    Message query = Messages.edns("ns1.example. A", 1232);
    key.apply(query, null);

    byte[] response = respond(responder(algorithm), query);

    Message read = Messages.read(response);
    assertThat(read.getSectionRRsets(Section.ANSWER)).hasSize(1);
    assertThat(key.verify(read, response, query.getTSIG())).isEqualTo(Rcode.NOERROR);
  }

  /// A forwarder changes the ID, and the TSIG record keeps that of the client.
  @Test
  void theResponseHasTheIdThatWasReceived() {
    TSIG key = key("ns2.", TSIG.HMAC_SHA256, SECRET, NOW);
    Message query = Messages.query("ns1.example. A");
    query.getHeader().setID(1);
    key.apply(query, null);
    TSIGRecord signature = query.getTSIG();
    byte[] forwarded = query.toWire();
    forwarded[0] = 0x12;
    forwarded[1] = 0x34;

    Reply reply = responder.respond(ZONES, forwarded, Messages.client(Transport.UDP));
    byte[] response = ((Reply.Message) reply).octets();

    Message read = Messages.read(response);
    assertThat(read.getHeader().getID()).isEqualTo(0x1234);
    assertThat(read.getTSIG().getOriginalID()).isEqualTo(0x1234);
    assertThat(read.getSectionRRsets(Section.ANSWER)).hasSize(1);
    assertThat(key.verify(read, response, signature)).isEqualTo(Rcode.NOERROR);
  }

  private static Name name(TsigAlgorithm algorithm) {
    return TSIG.algorithmToName(algorithm.toString());
  }

  @Test
  void aSignedResponseFitsTheClientsLimit() {
    TSIG key = key("ns2.", TSIG.HMAC_SHA256, SECRET, NOW);
    Message query = Messages.query("big.example. A");
    key.apply(query, null);

    byte[] response = respond(responder, query);

    assertThat(response).hasSizeLessThanOrEqualTo(512);
    assertThat(key.verify(Messages.read(response), response, query.getTSIG()))
        .isEqualTo(Rcode.NOERROR);
  }

  @Test
  void refusesAWrongSecretWithoutASignature() {
    TSIGRecord error = refusal(key("ns2.", TSIG.HMAC_SHA256, new byte[32], NOW));

    assertThat(error.getError()).isEqualTo(Rcode.BADSIG);
    assertThat(error.getSignature()).isEmpty();
  }

  @Test
  void refusesAnAlgorithmThatTheKeyIsNotFor() {
    TSIGRecord error = refusal(key("ns2.", TSIG.HMAC_SHA512, SECRET, NOW));

    assertThat(error.getError()).isEqualTo(Rcode.BADKEY);
  }

  /// The response is signed and has the server's time, so that the client can correct its own.
  @Test
  void refusesAWrongClockAndSendsTheServersTime() {
    TSIGRecord error =
        refusal(key("ns2.", TSIG.HMAC_SHA256, SECRET, NOW.minus(Duration.ofMinutes(6))));

    assertThat(error.getError()).isEqualTo(Rcode.BADTIME);
    assertThat(error.getSignature()).hasSize(32);
    assertThat(new java.math.BigInteger(error.getOther()).longValue())
        .isEqualTo(NOW.getEpochSecond());
  }

  private TSIGRecord refusal(TSIG key) {
    Message query = Messages.query("ns1.example. A");
    key.apply(query, null);
    Message response = Messages.read(respond(responder, query));
    assertThat(response.getRcode()).isEqualTo(Rcode.NOTAUTH);
    assertThat(response.getSection(Section.ANSWER)).isEmpty();
    return response.getTSIG();
  }

  @Test
  void signsEachMessageOfAStream() {
    TSIG key = key("ns2.", TSIG.HMAC_SHA256, SECRET, NOW);
    Message query = Messages.query("example. AXFR");
    key.apply(query, null);
    Token token =
        new Token(
            "ns2",
            new Principal("secondaries"),
            Digest.of(SECRET),
            Optional.of(TsigAlgorithm.HMAC_SHA256),
            Optional.empty(),
            new Change("ada", "a test needs it", NOW, 1),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    TsigVerifier verifier =
        new TsigVerifier(_ -> Optional.of(token), Clock.fixed(NOW, ZoneOffset.UTC));
    Verification result = verifier.verify(query.toWire());
    assertThat(result).isInstanceOf(Verification.Verified.class);
    ResponseSigner signer = ((Verification.Verified) result).signer();

    TSIG.StreamVerifier stream = new TSIG.StreamVerifier(key, query.getTSIG());
    for (int i = 0; i < 3; i++) {
      byte[] message = Messages.query("example. SOA").toWire();
      byte[] signed = signer.sign(message);
      assertThat(signed.length - message.length).isLessThanOrEqualTo(signer.octets());
      assertThat(stream.verify(Messages.read(signed), signed, i == 2)).isEqualTo(Rcode.NOERROR);
    }
  }

  private static byte[] respond(Responder responder, Message query) {
    Reply reply = responder.respond(ZONES, query.toWire(), Messages.client(Transport.UDP));
    assertThat(reply).isInstanceOf(Reply.Message.class);
    return ((Reply.Message) reply).octets();
  }
}
