package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A new cluster loses its first leader, n1, when only n2 has an entry. n3 can elect n2, but only
/// if every member has confirmed that n3 has never had one.
@Tag("thorough")
class FirstLeaderTest {

  @TempDir Path directory;
  private Cluster cluster;

  @BeforeEach
  void start() {
    cluster = Cluster.unstarted(directory, Cluster.NODES);
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  private RatisReplica startNode(String node) {
    return cluster.start(node, config -> config.with(Cluster.NO_ELECTION));
  }

  private static void loseFirstLeader(RatisReplica second) throws IOException {
    SimulatedLeader first = new SimulatedLeader("n1", 1, second.division());
    assertThat(first.append(0, 0, 0, 0)).isEqualTo(AppendResult.SUCCESS);
    await().atMost(TestTimeouts.WAIT).until(() -> second.standing().committedIndex() == 0);
    first.handOver(0);
  }

  @Test
  void electsTheSecondWithANodeThatHasNoEntry() throws IOException {
    startNode("n1");
    RatisReplica second = startNode("n2");
    startNode("n3");
    cluster.stop("n1");

    loseFirstLeader(second);

    assertThat(cluster.leader()).isEqualTo("n2");
    assertThat(cluster.submit(Story.createZone(Story.ZONE)).reply().repeat()).isFalse();
  }

  @Test
  void countsNoVoteOfANodeThatMayHaveLostItsEntries() throws IOException {
    RatisReplica second = startNode("n2");
    startNode("n3");

    loseFirstLeader(second);

    await().atMost(TestTimeouts.WAIT).until(() -> second.standing().term() == 2);
    await()
        .during(Duration.ofSeconds(2))
        .atMost(TestTimeouts.WAIT)
        .until(() -> second.standing().role() != ReplicaStatus.Role.LEADER);
  }
}
