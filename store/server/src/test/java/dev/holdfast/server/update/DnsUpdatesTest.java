package dev.holdfast.server.update;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Applied;
import java.io.IOException;
import java.net.InetAddress;
import java.time.InstantSource;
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
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Updates that arrive faster than they are executed do not pile up in memory.
class DnsUpdatesTest {

  private static final Client CLIENT =
      new Client(Transport.UDP, InetAddress.getLoopbackAddress(), 0);

  private final UpdateQueue queue = new UpdateQueue(_ -> {});
  private final UpdateRefusals refusals = new UpdateRefusals(InstantSource.system());

  /// No update is carried out, because the queue has no threads.
  private DnsUpdates updates(boolean needsKey) {
    UpdateTransaction transaction =
        new UpdateTransaction(
            CompletableFuture::new,
            () -> new Applied(0, State.EMPTY),
            null,
            null,
            System::nanoTime);
    return new DnsUpdates(
        new TsigVerifier(TsigKeys.NONE),
        _ -> !needsKey,
        () -> PrivateZones.NONE,
        transaction,
        queue,
        refusals);
  }

  private CompletableFuture<Reply.Message> send(DnsUpdates updates) {
    return updates.answer(new Update(Name.fromConstantString("example.")).toWire(), CLIENT);
  }

  @Test
  void refusesAnUpdateWithoutAKeyBeforeItTakesTheNextMessage() {
    DnsUpdates updates = updates(true);

    assertThat(send(updates)).isCompletedWithValueMatching(reply -> reply.rcode() == Rcode.REFUSED);
    assertThat(refusals.recent()).as("strangers raise no alert").isEmpty();
  }

  @Test
  void answersAMalformedCookieWithAnOptRecord() throws IOException {
    Update update = new Update(Name.fromConstantString("example."));
    EDNSOption cookie = new GenericEDNSOption(EDNSOption.Code.COOKIE, new byte[7]);
    update.addRecord(new OPTRecord(1232, 0, 0, 0, cookie), Section.ADDITIONAL);
    DnsUpdates updates = updates(true);

    Reply.Message reply = updates.answer(update.toWire(), CLIENT).join();

    assertThat(reply.rcode()).isEqualTo(Rcode.FORMERR);
    assertThat(new Message(reply.octets()).getOPT()).isNotNull();
  }

  @Test
  void oneCallerCanQueueMoreThan3000SmallUpdatesButNot4000() throws IOException {
    DnsUpdates updates = updates(false);
    Update update = new Update(Name.fromConstantString("example."));
    update.add(Name.fromConstantString("www.example."), Type.A, 60, "192.0.2.1");
    // This record takes as much space as a signature.
    update.add(Name.fromConstantString("www.example."), Type.TXT, 60, "x".repeat(120));

    List<CompletableFuture<Reply.Message>> replies =
        Stream.generate(() -> updates.answer(update.toWire(), CLIENT)).limit(4_000).toList();

    assertThat(replies.subList(0, 3_001)).noneMatch(CompletableFuture::isDone);
    assertThat(replies.getLast())
        .isCompletedWithValueMatching(reply -> reply.rcode() == Rcode.SERVFAIL);
    assertThat(queue.size() + queue.overflows()).isEqualTo(4_000);
  }
}
