package dev.holdfast.replica.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.replica.Cluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Only a refused connection proves that the leader's process has ended.
class RefusalTest {

  @Test
  void aPortWithoutAListenerRefuses() {
    assertThat(LeaderFailureDetector.refuses(RaftSettings.text(Cluster.freeAddress()))).isTrue();
  }

  /// A paused process: its machine accepts connections until the backlog is full.
  @Test
  void aPausedProcessDoesNotRefuse() throws IOException {
    List<Socket> connected = new ArrayList<>();
    try (ServerSocket paused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + paused.getLocalPort();
      assertThat(LeaderFailureDetector.refuses(address)).isFalse();
      for (int i = 0; i < 4; i++) {
        Socket socket = new Socket();
        connected.add(socket);
        try {
          socket.connect(paused.getLocalSocketAddress(), 100);
        } catch (IOException full) {
          break;
        }
      }
      assertThat(LeaderFailureDetector.refuses(address)).isFalse();
    } finally {
      for (Socket socket : connected) {
        socket.close();
      }
    }
  }

  @Test
  void anUnknownHostDoesNotRefuse() {
    assertThat(LeaderFailureDetector.refuses("no-such-host.invalid:1")).isFalse();
  }
}
