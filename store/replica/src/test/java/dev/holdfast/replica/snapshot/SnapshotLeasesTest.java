package dev.holdfast.replica.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.Cluster;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.codec.SnapshotFormat.Piece;
import dev.holdfast.replica.codec.SnapshotFormat.PieceRequest;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.replica.ratis.RaftSettings;
import dev.holdfast.testing.TestTimeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a node can fetch a snapshot even if that takes longer than others need to write the next
/// ones, and continue from there.
@Tag("thorough")
class SnapshotLeasesTest {

  @TempDir Path directory;

  @Test
  void keepsASnapshotAndItsLogWhileTheyAreFetched() {
    try (Cluster cluster = Cluster.start(directory, Cluster.SMALL)) {
      cluster.submit(Story.createZone(Story.ZONE));
      writeUntilTaken(cluster, 1);
      ManagedChannel channel =
          NettyChannelBuilder.forTarget(RaftSettings.text(cluster.config("n1").address()))
              .usePlaintext()
              .build();
      try {
        PieceRequest newest = PieceRequest.newBuilder().setCluster("test").build();
        Piece first = fetch(channel, newest);

        PieceRequest same =
            newest.toBuilder().setTerm(first.getTerm()).setIndex(first.getIndex()).build();
        // Each fetch renews the lease. Without a lease, the node keeps only two snapshots.
        for (int taken = 4; taken <= 8; taken++) {
          writeUntilTaken(cluster, taken);
          assertThat(fetch(channel, same)).isEqualTo(first);
        }
        var log = cluster.node("n1").division().getRaftLog();
        assertThat(log.getStartIndex()).isLessThanOrEqualTo(first.getIndex());
      } finally {
        channel.shutdownNow();
      }
    }
  }

  private static void writeUntilTaken(Cluster cluster, int snapshots) {
    RatisReplica node = cluster.node("n1");
    await()
        .atMost(TestTimeouts.WAIT)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> {
          cluster.submit(Story.put(Story.endpoint(0), 1));
          return node.snapshots().taken() >= snapshots;
        });
  }

  private static Piece fetch(ManagedChannel channel, PieceRequest request) {
    return ClientCalls.blockingUnaryCall(
        channel, SnapshotService.FETCH, CallOptions.DEFAULT, request);
  }

  @Test
  void aLeaseExpiresWhenFetchingStops() {
    AtomicLong now = new AtomicLong();
    SnapshotLeases lent = new SnapshotLeases(now::get);
    assertThat(lent.now()).isEmpty();

    lent.given(7);
    now.addAndGet(SnapshotLeases.ENOUGH.toNanos());
    lent.given(9);
    assertThat(lent.now()).containsExactly(7L, 9L);

    now.addAndGet(1);
    assertThat(lent.now()).containsExactly(9L);
  }
}
