package dev.holdfast.dns.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.update.UpdateText;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// Updates take time: other requests are answered meanwhile.
class LateResponseTest {

  private final CompletableFuture<Void> otherAnswer = new CompletableFuture<>();
  private final CountingListener counts = new CountingListener();
  private final Executor threads = Executors.newVirtualThreadPerTaskExecutor();

  /// Responds once another request has been answered.
  private CompletableFuture<Reply.Message> late(byte[] request, Client client) {
    Message response = new Message(Messages.read(request).getHeader().getID());
    response.getHeader().setOpcode(Opcode.UPDATE);
    response.getHeader().setFlag(Flags.QR);
    return otherAnswer
        .orTimeout(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS)
        .thenApplyAsync(_ -> new Reply.Message(response.toWire(), Rcode.NOERROR, false), threads);
  }

  @ParameterizedTest
  @MethodSource("dev.holdfast.dns.server.SocketKind#available")
  void answersOtherRequestsWhileAnUpdateIsCarriedOut(SocketKind sockets) throws Exception {
    DnsServerOptions options =
        DnsServerOptions.builder(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .updates(this::late)
            .build();
    Message update = UpdateText.message("example.", "add www.example. 60 A 192.0.2.1");
    try (DnsServer server =
        DnsServer.start(
            options,
            ZoneViews.single(() -> Zones.NONE),
            AnswerPolicy.ALWAYS,
            TsigKeys.NONE,
            Signer.withoutSecret(),
            counts,
            sockets)) {
      InetSocketAddress address = server.addresses().getFirst();
      CompletableFuture<Message> overUdp =
          CompletableFuture.supplyAsync(() -> send(address, update, false), threads);
      CompletableFuture<Message> overTcp =
          CompletableFuture.supplyAsync(() -> send(address, update, true), threads);

      Message query = DnsClient.overUdp(address, Messages.query("www.example. A"));
      otherAnswer.complete(null);

      assertThat(query.getRcode()).isEqualTo(org.xbill.DNS.Rcode.REFUSED);
      assertThat(overUdp.get().getHeader().getID()).isEqualTo(update.getHeader().getID());
      assertThat(overTcp.get().getHeader().getOpcode()).isEqualTo(Opcode.UPDATE);
      assertThat(counts.count("UDP NOERROR")).isEqualTo(1);
      assertThat(counts.count("TCP NOERROR")).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.holdfast.dns.server.SocketKind#available")
  void passesOnALargeUpdateOverUdpCompletely(SocketKind sockets) throws Exception {
    Message update = UpdateText.message("example.", "add www.example. 60 A 192.0.2.1");
    Record record = update.getSection(Section.UPDATE).getFirst();
    for (int i = 0; i < 400; i++) {
      update.addRecord(record.withName(Name.fromString("n" + i + ".example.")), Section.UPDATE);
    }
    CompletableFuture<byte[]> received = new CompletableFuture<>();
    otherAnswer.complete(null);
    DnsServerOptions options =
        DnsServerOptions.builder(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .updates((request, client) -> {
              received.complete(request);
              return late(update.toWire(), client);
            })
            .build();

    try (DnsServer server =
        DnsServer.start(
            options,
            ZoneViews.single(() -> Zones.NONE),
            AnswerPolicy.ALWAYS,
            TsigKeys.NONE,
            Signer.withoutSecret(),
            counts,
            sockets)) {
      DnsClient.overUdp(server.addresses().getFirst(), update);
    }

    assertThat(received.get()).hasSizeGreaterThan(8_000).isEqualTo(update.toWire());
  }

  @Test
  void countsAFailure() throws Exception {
    DnsServerOptions options =
        DnsServerOptions.builder(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .updates((_, _) -> CompletableFuture.failedFuture(new IllegalStateException("bug")))
            .build();
    try (DnsServer server =
            DnsServer.start(options, () -> Zones.NONE, AnswerPolicy.ALWAYS, counts);
        DnsClient.Connection client = new DnsClient.Connection(server.addresses().getFirst())) {
      client.send(UpdateText.message("example.", "add www.example. 60 A 192.0.2.1").toWire());
      client.send(Messages.query("www.example. A").toWire());

      assertThat(client.receive().getRcode()).isEqualTo(org.xbill.DNS.Rcode.REFUSED);
      assertThat(counts.count("TCP failed")).isEqualTo(1);
    }
  }

  private static Message send(InetSocketAddress server, Message message, boolean tcp) {
    try {
      return tcp ? DnsClient.overTcp(server, message) : DnsClient.overUdp(server, message);
    } catch (IOException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
