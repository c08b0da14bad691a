package dev.holdfast.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Measures a real node, as a soak run does.
@Tag("thorough")
class ResourceUseIT {

  private static final int CONNECTIONS = 50;

  @Test
  void showsTheLiveHeapAndTheConnectionsThatANodeHolds() throws Exception {
    ClusterOptions small =
        ClusterOptions.small("measured").withNodes("a").withSetting("dns: {idle_timeout: 1h}");
    List<Socket> sockets = new ArrayList<>();
    try (Cluster cluster =
        Cluster.start(
            small.withJvm(
                Stream.concat(small.jvm().stream(), ResourceUse.JVM_OPTIONS.stream()).toList()))) {
      NodeProcess node = cluster.nodes().getFirst();
      ResourceUse idle = ResourceUse.of(node);
      assertThat(idle.heapBytes()).isBetween(1L << 20, 64L << 20);
      assertThat(idle.residentBytes()).as("the whole heap is resident").isGreaterThan(256L << 20);
      assertThat(idle.threads()).isBetween(10L, 500L);
      assertThat(idle.diskBytes()).isGreaterThan(idle.auditLogBytes());

      cluster.discardLogs();
      for (int i = 0; i < CONNECTIONS; i++) {
        sockets.add(new Socket(node.dnsAddress().getAddress(), node.dnsAddress().getPort()));
      }

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() ->
              ResourceUse.of(node).fileDescriptors() > idle.fileDescriptors() + CONNECTIONS / 2);
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }
}
