package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.Elections;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A machine that accepts connections and then loses power leaves them open at the other end. gRPC
/// waits for its first message without a limit, and sends nothing that could cause a reset.
@Tag("thorough")
class StuckConnectionTest {

  /// Of a starting node to each member. Raft's is the last one, made for the first election.
  private static final int CONNECTIONS = 4;

  private final List<Socket> stuck = new CopyOnWriteArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void closeSockets() throws IOException {
    for (Socket socket : stuck) {
      socket.close();
    }
  }

  @Test
  void aMajorityElectsALeaderAndConfirmsReadsOverNewConnections() throws Exception {
    try (Cluster cluster = Cluster.startThree(directory, Cluster.LARGE)) {
      cluster.settle();
      String candidate = cluster.leader();
      String voter = cluster.followers().getFirst();
      cluster.followers().forEach(cluster::stop);
      cluster.stop(candidate);

      try (ServerSocket silent = new ServerSocket()) {
        silent.setReuseAddress(true);
        silent.bind(new InetSocketAddress("127.0.0.1", cluster.config(voter).address().getPort()));
        Thread.startVirtualThread(() -> acceptAll(silent));
        Elections.expireTimeout(cluster.start(candidate).division());
        await().atMost(TestTimeouts.WAIT).until(() -> countUsed() >= CONNECTIONS);
      }
      cluster.start(voter, config -> config.with(Cluster.NO_ELECTION));

      await()
          .atMost(TestTimeouts.WAIT.multipliedBy(2))
          .until(() -> cluster.node(candidate).standing().role() == ReplicaStatus.Role.LEADER);
      long index = cluster.settle();
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> cluster.node(candidate).checkup().comparedIndex() >= index);
      assertThat(cluster.halts).isEmpty();
    }
  }

  private void acceptAll(ServerSocket silent) {
    try {
      while (true) {
        stuck.add(silent.accept());
      }
    } catch (IOException _) {
      // The port is closed.
    }
  }

  /// The connections that carry data. Nodes also connect only to see whether a port is open.
  private int countUsed() throws IOException {
    int used = 0;
    for (Socket socket : stuck) {
      used += socket.getInputStream().available() > 0 ? 1 : 0;
    }
    return used;
  }
}
