package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.TestTimeouts;
import io.grpc.Status;
import io.grpc.health.v1.HealthGrpc;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: a client that holds thousands of connections, or sends far too much, takes nothing from
/// others. The tests' JVM has a small heap.
@Tag("thorough")
class GreedyClientsTest {

  private static final int CONNECTIONS = 10_000;
  private static final String GREEDY = "127.0.0.9";

  @RegisterExtension private static final OneNode ONE = new OneNode();

  private static InetSocketAddress port(String name) {
    var self = ONE.config().self();
    int port =
        switch (name) {
          case "grpc" -> self.grpc().port();
          case "http" -> self.http().port();
          default -> self.dns().port();
        };
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private static void assertAnswersOthers() throws IOException {
    assertThat(ONE.node().get("/livez").statusCode()).isEqualTo(200);
    try (Socket dns = new Socket()) {
      dns.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
      dns.connect(port("dns"));
      // A query for the root's NS, behind its length.
      dns.getOutputStream()
          .write(new byte[] {0, 17, 0, 7, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 2, 0, 1});
      assertThat(dns.getInputStream().readNBytes(4)).hasSize(4).endsWith(0, 7);
    }
    try (RunningNode.Connection other = ONE.node().connectAs("other")) {
      assertThat(EveryCall.make(other.channel(), HealthGrpc.getCheckMethod(), ""))
          .isEqualTo(Status.Code.OK);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"grpc", "http", "dns"})
  void silentConnectionsKeepNobodyOut(String port) throws IOException {
    List<Socket> held = new ArrayList<>();
    try {
      for (int i = 0; i < CONNECTIONS; i++) {
        Socket silent = new Socket();
        held.add(silent);
        silent.bind(new InetSocketAddress(GREEDY, 0));
        silent.connect(port(port));
      }
      assertAnswersOthers();
    } finally {
      for (Socket silent : held) {
        silent.close();
      }
    }
  }

  /// @param head what comes before the 100 MB
  private static void sendTooMuch(String port, String head) throws IOException {
    try (Socket greedy = new Socket()) {
      greedy.connect(port(port));
      OutputStream out = greedy.getOutputStream();
      out.write(head.getBytes(java.nio.charset.StandardCharsets.ISO_8859_1));
      byte[] part = new byte[1 << 20];
      for (int i = 0; i < 100; i++) {
        out.write(part);
      }
    } catch (SocketException closed) {
      // The node need not read it.
    }
  }

  @Test
  void hugeRequestsTakeNoMemory() throws IOException {
    sendTooMuch(
        "http",
        "POST /console/api/holdfast.v1.ZoneService/ListZones HTTP/1.1\r\nHost: 127.0.0.1\r\n"
            + "Holdfast-Console: 1\r\nContent-Length: 104857600\r\n\r\n");
    sendTooMuch("grpc", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    sendTooMuch("dns", "");

    assertAnswersOthers();
  }

  @Test
  void nestedJsonIsInvalidInput() throws IOException {
    try (ConsoleClient console = ConsoleClient.of(ONE.node())) {
      for (String open : List.of("[", "{\"read\":")) {
        assertThat(console.call("ZoneService/ListZones", open.repeat(100_000)).statusCode())
            .isEqualTo(400);
      }
    }
    assertAnswersOthers();
  }
}
