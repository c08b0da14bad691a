package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.GetRecordSetsRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Goal: three real nodes apply all updates of a burst, and those of one name in their order.
@Tag("thorough")
class UpdateBurstTest {

  private static final TestCluster cluster = TestCluster.sharedThree();
  private static Updater program;

  @BeforeAll
  static void makeZoneAndKey() {
    new Planner(cluster.leader(), "burst.").importZone();
    program = Updater.withNewKey(cluster.leader(), "bursts");
    for (RunningNode node : cluster.all()) {
      await()
          .atMost(TestTimeouts.WAIT)
          .until(
              () -> program.send(node, Updater.put("first.burst.", "TXT", node.id())),
              "NOERROR"::equals);
    }
  }

  @ParameterizedTest
  @CsvSource({"leader, tcp", "leader, udp", "follower, tcp", "follower, udp"})
  void aThousandUpdatesAtOnceAllSucceed(String role, String transport) throws IOException {
    RunningNode node = role.equals("leader") ? cluster.leader() : cluster.follower();
    List<String> names =
        IntStream.range(0, 1_000)
            .mapToObj(i -> "%s-%s-%d.burst.".formatted(role, transport, i))
            .toList();
    List<byte[]> updates =
        IntStream.range(0, names.size())
            .mapToObj(i -> program.signed(i, Updater.put(names.get(i), "A", "192.0.2.1")))
            .toList();

    Collection<String> codes =
        transport.equals("udp") ? overUdp(node, updates) : overTcp(node, updates, 100);

    assertThat(codes).hasSize(1_000).containsOnly("NOERROR");
    assertThat(
            node.recordSets()
                .getRecordSets(GetRecordSetsRequest.newBuilder().addAllNames(names).build())
                .getEndpointsList())
        .hasSize(1_000)
        .allMatch(live -> live.getRecordSetsCount() == 1);
  }

  @Test
  void eachUpdateOfANameFindsTheValueOfThePreviousOne() throws IOException {
    List<byte[]> updates = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      Update update = Updater.put("chain.burst.", "TXT", "v" + i);
      if (i > 0) {
        update.present(Name.fromConstantString("chain.burst."), Type.TXT, "v" + (i - 1));
      }
      updates.add(program.signed(i, update));
    }

    assertThat(overTcp(cluster.follower(), updates, 1)).containsOnly("NOERROR");
    assertThat(cluster.follower().dig().values("chain.burst.", "TXT")).containsExactly("v29");
  }

  private static List<String> overTcp(RunningNode node, List<byte[]> updates, int connections)
      throws IOException {
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < updates.size(); i++) {
        if (i < connections) {
          sockets.add(new Socket());
          sockets.getLast().connect(Updater.address(node));
          sockets.getLast().setSoTimeout((int) TestTimeouts.WAIT.multipliedBy(2).toMillis());
        }
        byte[] update = updates.get(i);
        sockets
            .get(i % connections)
            .getOutputStream()
            .write(
                ByteBuffer.allocate(2 + update.length)
                    .putShort((short) update.length)
                    .put(update)
                    .array());
      }
      List<String> codes = new ArrayList<>();
      for (int i = 0; i < updates.size(); i++) {
        DataInputStream in = new DataInputStream(sockets.get(i % connections).getInputStream());
        codes.add(Rcode.string(new Message(in.readNBytes(in.readUnsignedShort())).getRcode()));
      }
      return codes;
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  /// Repeats messages without a response, because the kernel's buffers may be small. It repeats
  /// none that got an error.
  private static Collection<String> overUdp(RunningNode node, List<byte[]> updates)
      throws IOException {
    Map<Integer, String> codes = new HashMap<>();
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(Updater.address(node));
      socket.setReceiveBufferSize(1 << 20);
      socket.setSoTimeout(5_000);
      for (int round = 0; round < 24 && codes.size() < updates.size(); round++) {
        for (int id = 0; id < updates.size(); id++) {
          if (!codes.containsKey(id)) {
            socket.send(new DatagramPacket(updates.get(id), updates.get(id).length));
          }
        }
        receive(socket, codes, updates.size());
      }
    }
    return codes.values();
  }

  private static void receive(DatagramSocket socket, Map<Integer, String> codes, int expected)
      throws IOException {
    while (codes.size() < expected) {
      DatagramPacket packet = new DatagramPacket(new byte[512], 512);
      try {
        socket.receive(packet);
      } catch (SocketTimeoutException _) {
        return;
      }
      Message response = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
      codes.putIfAbsent(response.getHeader().getID(), Rcode.string(response.getRcode()));
    }
  }
}
