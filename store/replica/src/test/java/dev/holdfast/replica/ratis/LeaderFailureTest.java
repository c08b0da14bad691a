package dev.holdfast.replica.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.Cluster;
import dev.holdfast.replica.SeparateNode;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A leader whose process has ended is replaced at once. A leader that is merely silent keeps the
/// lead until the election timeouts expire.
@Tag("thorough")
class LeaderFailureTest {

  @TempDir Path directory;
  private Cluster cluster;
  private SeparateNode leader;

  /// Only n1 stands for election, so it becomes the leader.
  @BeforeEach
  void start() throws IOException {
    cluster = Cluster.unstarted(directory, Cluster.NODES);
    leader = SeparateNode.start(cluster.config("n1"));
    for (String node : List.of("n2", "n3")) {
      cluster.start(node, config -> config.with(Cluster.NO_ELECTION));
    }
    await().atMost(TestTimeouts.WAIT).until(this::bothFollowIt);
  }

  @AfterEach
  void stop() {
    leader.close();
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  /// They have also committed an entry: only then does n1 really lead.
  private boolean bothFollowIt() {
    return cluster.all().stream()
        .allMatch(node ->
            node.standing().leader().filter("n1"::equals).isPresent()
                && node.standing().committedIndex() >= 0);
  }

  @Test
  void aKilledLeaderIsReplacedBeforeTheElectionTimeout() {
    leader.kill();

    assertThat(cluster.submit(Story.createZone(Story.ZONE)).reply().repeat()).isFalse();
  }

  /// The lead stays even if the calls that carry its entries end, as a router may cause.
  @Test
  void aPausedLeaderKeepsTheLead() throws Exception {
    leader.pause();
    for (RatisReplica follower : cluster.all()) {
      new LeaderFailureDetector(() -> Optional.of(follower.division()))
          .follow(new ServerCall.Listener<>() {})
          .onCancel();
    }

    await().during(Duration.ofSeconds(3)).atMost(TestTimeouts.WAIT).until(this::bothFollowIt);
  }
}
