package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.BackendServiceGrpc;
import dev.holdfast.v1.ReportBackendsRequest;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Goal: a caller that has filled its share of the queue holds up nobody else.
@Tag("thorough")
class UpdateFloodTest {

  /// Each has so many records that about half of them fit into the queue.
  private static final int UPDATES = 200;

  @RegisterExtension
  private final OneNode one = new OneNode(file -> file.with("dns.idle_timeout", "5m"));

  private static Update large(int number) {
    String name = "flood%d.example.".formatted(number);
    Update update = Updater.put(name, "A", "192.0.2.1");
    for (int i = 0; i < 200; i++) {
      update.delete(Name.fromConstantString(name), Type.TXT);
    }
    return update;
  }

  @Test
  void othersPassAFloodAndItsFailedUpdatesAreNeverApplied() throws IOException {
    RunningNode node = one.node();
    one.planner().importZone();
    Updater flood = Updater.withNewKey(node, "flood");
    Updater other = Updater.withNewKey(node, "other");
    CompletableFuture<Void> gate = new CompletableFuture<>();
    Set<String> held = ConcurrentHashMap.newKeySet();
    one.replica()
        .fail(request -> {
          if (gate.isDone() || !request.caller().equals("flood")) {
            return Optional.empty();
          }
          held.add(request.key().orElseThrow().id());
          return Optional.of(gate.thenCompose(_ -> one.replica().submit(request)));
        });

    try (Socket socket = new Socket()) {
      socket.connect(Updater.address(node));
      socket.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      for (int id = 0; id < UPDATES; id++) {
        byte[] update = flood.signed(id, large(id));
        out.writeShort(update.length);
        out.write(update);
      }
      DataInputStream in = new DataInputStream(socket.getInputStream());
      await().atMost(TestTimeouts.WAIT).until(() -> held.size() >= 64 && in.available() > 0);

      assertThat(other.send(node, Updater.put("other.example.", "A", "192.0.2.2")))
          .isEqualTo("NOERROR");
      BackendServiceGrpc.newBlockingStub(node.channel())
          .reportBackends(ReportBackendsRequest.newBuilder().setPlanner("p1").build());
      assertThat(held).as("the flood's requests before the log").hasSize(64);

      gate.complete(null);
      int[] codes = new int[UPDATES];
      for (int i = 0; i < UPDATES; i++) {
        Message response = new Message(in.readNBytes(in.readUnsignedShort()));
        codes[response.getHeader().getID()] = response.getRcode();
      }
      assertThat(codes).containsOnly(Rcode.NOERROR, Rcode.SERVFAIL);
      assertThat(node.currentMetrics())
          .contains("holdfast_dns_updates_queued 0.0")
          .containsPattern("holdfast_dns_updates_overflows_total [1-9]");
      for (int id = 0; id < UPDATES; id++) {
        assertThat(node.dig().values("flood%d.example.".formatted(id), "A"))
            .hasSize(codes[id] == Rcode.NOERROR ? 1 : 0);
      }
    }
  }
}
