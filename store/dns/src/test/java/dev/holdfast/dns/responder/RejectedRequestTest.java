package dev.holdfast.dns.responder;

import static dev.holdfast.dns.responder.Messages.edns;
import static dev.holdfast.dns.responder.Messages.query;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.zone.Zones;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.CookieOption;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;

/// Requests that get an error and no data. The response repeats the question and has an OPT record
/// where the request had them (RFC 6891, section 7).
class RejectedRequestTest {

  @Test
  void twoOptRecordsAreAFormatError() {
    Message query = edns("www.example. A", 1232);
    query.addRecord(new OPTRecord(4096, 0, 0), Section.ADDITIONAL);

    assertFormatError(query.toWire());
  }

  @Test
  void anOptRecordAtANameOtherThanTheRootIsAFormatError() {
    byte[] wire = edns("www.example. A", 1232).toWire();
    byte[] named = Arrays.copyOf(wire, wire.length + 1);
    System.arraycopy(wire, wire.length - 10, named, wire.length - 9, 10);
    named[wire.length - 11] = (byte) 0xc0;
    named[wire.length - 10] = 12;

    assertFormatError(named);
    assertThat(Messages.read(respondTo(named)).getOPT()).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7, 9, 15, 41})
  void aCookieOfAWrongLengthIsAFormatErrorWithAnOptRecord(int length) {
    Message query = query("www.example. A");
    EDNSOption cookie = new GenericEDNSOption(EDNSOption.Code.COOKIE, new byte[length]);
    query.addRecord(new OPTRecord(1232, 0, 0, 0, cookie), Section.ADDITIONAL);

    Message response = respond(query);

    assertThat(response.getRcode()).isEqualTo(Rcode.FORMERR);
    assertThat(response.getOPT().getOptions()).isEmpty();
  }

  @Test
  void anOptionThatOverrunsItsRecordIsAFormatErrorWithAnOptRecord() {
    Message query = query("www.example. A");
    EDNSOption unknown = new GenericEDNSOption(65_001, new byte[0]);
    query.addRecord(new OPTRecord(1232, 0, 0, 0, unknown), Section.ADDITIONAL);
    byte[] wire = query.toWire();
    wire[wire.length - 1] = 1;

    assertFormatError(wire);
    assertThat(Messages.read(respondTo(wire)).getOPT()).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(ints = {Opcode.IQUERY, Opcode.STATUS, Opcode.NOTIFY, Opcode.UPDATE, 15})
  void otherOpcodesAreNotImplemented(int opcode) {
    Message query = edns("www.example. A", 1232);
    query.getHeader().setOpcode(opcode);

    Message response = respond(query);

    assertThat(response.getHeader().getOpcode()).isEqualTo(opcode);
    assertThat(response.getRcode()).isEqualTo(Rcode.NOTIMP);
    assertThat(response.getQuestion()).isEqualTo(query.getQuestion());
    assertThat(response.getOPT()).isNotNull();
  }

  @Test
  void aMessageCutOffAfterItsHeaderIsAFormatError() {
    byte[] whole = edns("www.example. A", 1232).toWire();

    int questionEnd = whole.length - 11;
    for (int length = 12; length < questionEnd; length++) {
      assertHeaderOnly(Arrays.copyOf(whole, length), Rcode.FORMERR);
    }
    for (int length = questionEnd; length < whole.length; length++) {
      assertFormatError(Arrays.copyOf(whole, length));
    }
  }

  @Test
  void octetsBehindTheMessageAreAFormatError() {
    byte[] whole = query("www.example. A").toWire();

    assertFormatError(Arrays.copyOf(whole, whole.length + 1));
  }

  /// RFC 7873, section 5.4.
  @Test
  void aQueryWithoutQuestionGetsTheCookieThatItAsksFor() {
    Responder responder = Responders.withoutKeys(AnswerPolicy.ALWAYS);
    Message first = respond(responder, cookieQuery(new byte[8]));
    byte[] cookies =
        ((CookieOption) first.getOPT().getOptions().getFirst()).getServerCookie().get();
    Message again = respond(responder, cookieQuery(new byte[8], cookies));
    cookies[15] ^= 1;
    Message wrong = respond(responder, cookieQuery(new byte[8], cookies));

    assertThat(first.getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(cookies).hasSize(16);
    assertThat(again.getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(wrong.getRcode()).isEqualTo(Rcode.BADCOOKIE);
    assertThat(wrong.getOPT().getOptions(EDNSOption.Code.COOKIE)).hasSize(1);
  }

  private static Message cookieQuery(byte[] client) {
    return cookieQuery(new CookieOption(client));
  }

  private static Message cookieQuery(byte[] client, byte[] server) {
    return cookieQuery(new CookieOption(client, server));
  }

  private static Message cookieQuery(CookieOption cookies) {
    Message query = new Message();
    query.addRecord(new OPTRecord(1232, 0, 0, 0, cookies), Section.ADDITIONAL);
    return query;
  }

  @Test
  void rejectsMessagesWithoutExactlyOneQuestion() {
    Message none = new Message();
    Message two = query("www.example. A");
    two.addRecord(query("ns1.example. A").getQuestion(), Section.QUESTION);

    assertHeaderOnly(none.toWire(), Rcode.FORMERR);
    assertHeaderOnly(two.toWire(), Rcode.FORMERR);
  }

  @Test
  void aCompressedQuestionIsAFormatError() {
    byte[] wire = query("www.example. A").toWire();
    wire[16] = (byte) 0xc0;
    wire[17] = 12;

    assertHeaderOnly(wire, Rcode.FORMERR);
  }

  @Test
  void typeZeroIsAFormatError() {
    byte[] wire = query("www.example. A").toWire();
    wire[wire.length - 3] = 0;

    assertThat(Messages.read(respondTo(wire)).getRcode()).isEqualTo(Rcode.FORMERR);
  }

  @Test
  void refusesASignatureWithAnUnknownKey() {
    Message query = edns("www.example. A", 1232);
    new TSIG(TSIG.HMAC_SHA256, "key.example.", "c2VjcmV0").apply(query, null);

    Message response = respond(query);

    assertThat(response.getRcode()).isEqualTo(Rcode.NOTAUTH);
    assertThat(response.getQuestion()).isEqualTo(query.getQuestion());
    assertThat(response.getSection(Section.ANSWER)).isEmpty();
    assertThat(response.getOPT()).isNotNull();
    assertThat(response.getTSIG().getName()).isEqualTo(query.getTSIG().getName());
    assertThat(response.getTSIG().getAlgorithm()).isEqualTo(TSIG.HMAC_SHA256);
    assertThat(response.getTSIG().getError()).isEqualTo(Rcode.BADKEY);
    assertThat(response.getTSIG().getSignature()).isEmpty();
  }

  @Test
  void readsACompressedNameOfAKey() {
    Message query = query("www.example. A");
    new TSIG(TSIG.HMAC_SHA256, "www.example.", "c2VjcmV0").apply(query, null);

    assertThat(Arrays.copyOfRange(query.toWire(), 29, 31)).containsExactly(0xc0, 12);
    Message response = respond(query);

    assertThat(response.getTSIG().getName().toString()).isEqualTo("www.example.");
  }

  @Test
  void aSignatureBeforeOtherRecordsIsAFormatError() {
    Message query = query("www.example. A");
    new TSIG(TSIG.HMAC_SHA256, "key.example.", "c2VjcmV0").apply(query, null);
    query.addRecord(new OPTRecord(1232, 0, 0), Section.ADDITIONAL);

    assertFormatError(query.toWire());
  }

  /// The response repeats the question.
  private static void assertFormatError(byte[] request) {
    byte[] response = respondTo(request);

    assertThat(Messages.read(response).getRcode()).isEqualTo(Rcode.FORMERR);
    assertThat(Arrays.copyOfRange(response, 12, 29)).isEqualTo(Arrays.copyOfRange(request, 12, 29));
  }

  private static void assertHeaderOnly(byte[] request, int rcode) {
    byte[] response = respondTo(request);

    assertThat(response).hasSize(12);
    assertThat(Arrays.copyOf(response, 2)).isEqualTo(Arrays.copyOf(request, 2));
    assertThat(Messages.read(response).getRcode()).isEqualTo(rcode);
  }

  private static Message respond(Responder responder, Message query) {
    Reply reply = responder.respond(Zones.NONE, query.toWire(), Messages.client(Transport.UDP));
    return Messages.read(((Reply.Message) reply).octets());
  }

  private static Message respond(Message query) {
    return Messages.read(respondTo(query.toWire()));
  }

  private static byte[] respondTo(byte[] request) {
    Reply reply =
        Responders.withoutKeys(AnswerPolicy.ALWAYS)
            .respond(Zones.NONE, request, Messages.client(Transport.UDP));
    assertThat(reply).isInstanceOf(Reply.Message.class);
    return ((Reply.Message) reply).octets();
  }
}
