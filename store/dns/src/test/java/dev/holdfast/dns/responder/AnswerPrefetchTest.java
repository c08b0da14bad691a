package dev.holdfast.dns.responder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Section;

/// A prefetch with another hash than the lookup's would give right answers, only more slowly. So no
/// other test would notice it.
class AnswerPrefetchTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        ". NS",
        "www.example. A",
        "wWw.ExAmPlE. HTTPS",
        "_SIP._tcp.A-Long-Name.example. SRV"
      })
  void thePrefetchLooksWhereTheLookupWillLook(String question) {
    Message withDnssec = Messages.query(question);
    withDnssec.addRecord(new OPTRecord(1232, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
    for (Message message :
        new Message[] {Messages.query(question), Messages.edns(question, 1232), withDnssec}) {
      byte[] request = message.toWire();
      FastPathQuery query = new FastPathQuery();

      assertThat(query.read(request, request.length)).isTrue();
      assertThat(FastPathQuery.peekHash(request, request.length)).isEqualTo(query.hash());
    }
  }

  @Test
  void noOctetBeyondATruncatedRequestIsRead() {
    byte[] whole = Messages.edns("www.example. A", 1232).toWire();
    for (int length = 0; length < whole.length; length++) {
      byte[] cut = Arrays.copyOf(whole, length);

      assertThatCode(() -> new AnswerPrefetch(1).add(cut, cut.length)).doesNotThrowAnyException();
    }
  }
}
