package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.server.config.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a node that cannot start leaves nothing behind. One that has just started does not answer
/// DNS from an old state, unless no leader appears.
@Tag("thorough")
class StartingTest {

  private final NodeConfig config = TestNodeFile.single().load();

  @Test
  void reportsAPortThatIsInUseAndReleasesTheOthers() throws IOException {
    MemoryReplica replica = new MemoryReplica("n1");
    try (ServerSocket taken =
        new ServerSocket(config.self().grpc().port(), 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> Node.start(config, RunningNode.opening(ignored -> replica)))
          .hasMessageContaining("cannot listen for gRPC")
          .hasMessageContaining(Integer.toString(taken.getLocalPort()));
    }
    try (RunningNode node = RunningNode.start(config, ignored -> replica)) {
      assertThat(node.get("/livez").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void checksTheRaftPortBeforeItCreatesData(@TempDir Path directory) throws IOException {
    NodeConfig real = TestNodeFile.single().load(directory);
    try (ServerSocket taken =
        new ServerSocket(real.self().raft().port(), 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> Node.start(real))
          .hasMessageContaining("cannot listen for the other nodes at " + real.self().raft());
      assertThat(taken.isClosed()).isFalse();
    }
    assertThat(real.dataDirectory()).doesNotExist();
  }

  @Test
  void dnsWaitsForTheLeaderBeforeItsFirstAnswer() {
    MemoryReplica replica = behind();
    try (RunningNode node =
        RunningNode.start(withStartWait(Duration.ofMinutes(1)), ignored -> replica)) {
      assertThat(node.dig().ask("api.example.", "A").rcode()).isEqualTo("SERVFAIL");

      replica.confirmAgain();

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> node.dig().ask("api.example.", "A").rcode().equals("NOERROR"));
    }
  }

  @Test
  void dnsWaitsLongerWhileThereIsALeader() {
    MemoryReplica replica = behind();
    replica.follow("n2");
    try (RunningNode node = RunningNode.start(withStartWait(Duration.ZERO), ignored -> replica)) {
      assertThat(node.dig().ask("api.example.", "A").rcode()).isEqualTo("SERVFAIL");

      replica.loseTheLeader(Duration.ofDays(1));

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> node.dig().ask("api.example.", "A").rcode().equals("NOERROR"));
    }
  }

  @Test
  void dnsAnswersFromDiskIfNoLeaderAppearsInTime() {
    MemoryReplica replica = behind();
    replica.loseTheLeader(Duration.ofDays(1));
    try (RunningNode node = RunningNode.start(withStartWait(Duration.ZERO), ignored -> replica)) {
      assertThat(node.dig().values("api.example.", "A")).containsExactly("192.0.2.1");
    }
  }

  @Test
  void dnsKeepsAnsweringFromDiskWhenALeaderAppears() {
    MemoryReplica replica = behind();
    replica.loseTheLeader(Duration.ofDays(1));
    try (RunningNode node = RunningNode.start(withStartWait(Duration.ZERO), ignored -> replica)) {
      assertThat(node.dig().values("api.example.", "A")).containsExactly("192.0.2.1");

      replica.follow("n2");
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> node.get("/readyz").body().contains("has not caught up"));

      assertThat(node.dig().values("api.example.", "A")).containsExactly("192.0.2.1");
    }
  }

  /// A replica that holds a zone and cannot confirm that it is up to date.
  private MemoryReplica behind() {
    MemoryReplica replica = new MemoryReplica("n1");
    try (RunningNode node = RunningNode.start(config, ignored -> replica)) {
      new Planner(node).importZone(address("api.example.", "192.0.2.1"));
    }
    replica.failConfirmations(new NotLeaderException("not yet"));
    return replica;
  }

  private NodeConfig withStartWait(Duration wait) {
    return TestNodeFile.single().with("dns.start_wait", wait).load();
  }
}
