package dev.holdfast.server.update;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Update;

/// Updates that arrive faster than they are executed do not pile up in memory.
class DnsUpdatesTest {

  private static final Client CLIENT = new Client(Transport.UDP, InetAddress.getLoopbackAddress());

  private final CompletableFuture<Void> end = new CompletableFuture<>();

  /// No update is carried out before the end of the test.
  private final UpdateTransaction transaction =
      new UpdateTransaction(
          () -> {
            end.join();
            throw Status.INVALID_ARGUMENT.asRuntimeException();
          },
          () -> null,
          null);

  private CompletableFuture<Reply.Message> send(DnsUpdates updates) {
    return updates.answer(new Update(Name.fromConstantString("example.")).toWire(), CLIENT);
  }

  @Test
  void refusesAnUpdateWithoutAKeyBeforeItTakesTheNextMessage() {
    DnsUpdates updates = new DnsUpdates(new TsigVerifier(TsigKeys.NONE), _ -> false, transaction);

    assertThat(send(updates)).isCompletedWithValueMatching(reply -> reply.rcode() == Rcode.REFUSED);
  }

  @Test
  void answersAMalformedCookieWithAnOptRecord() throws IOException {
    Update update = new Update(Name.fromConstantString("example."));
    EDNSOption cookie = new GenericEDNSOption(EDNSOption.Code.COOKIE, new byte[7]);
    update.addRecord(new OPTRecord(1232, 0, 0, 0, cookie), Section.ADDITIONAL);
    DnsUpdates updates = new DnsUpdates(new TsigVerifier(TsigKeys.NONE), _ -> false, transaction);

    Reply.Message reply = updates.answer(update.toWire(), CLIENT).join();

    assertThat(reply.rcode()).isEqualTo(Rcode.FORMERR);
    assertThat(new Message(reply.octets()).getOPT()).isNotNull();
  }

  @Test
  void failsFurtherUpdatesAtOnceWhile64AreCarriedOut() {
    DnsUpdates updates = new DnsUpdates(new TsigVerifier(TsigKeys.NONE), _ -> true, transaction);

    List<CompletableFuture<Reply.Message>> carriedOut =
        Stream.generate(() -> send(updates)).limit(64).toList();
    CompletableFuture<Reply.Message> further = send(updates);

    assertThat(further).isCompletedWithValueMatching(reply -> reply.rcode() == Rcode.SERVFAIL);
    assertThat(carriedOut).noneMatch(CompletableFuture::isDone);
    end.complete(null);
    assertThat(carriedOut).allMatch(reply -> reply.join().rcode() == Rcode.REFUSED);
  }
}
