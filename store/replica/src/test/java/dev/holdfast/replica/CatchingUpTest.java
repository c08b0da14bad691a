package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.replica.snapshot.SnapshotLeases;
import dev.holdfast.replica.snapshot.SnapshotService;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.SnapshotDirectory;
import dev.holdfast.replica.storage.SnapshotHeader;
import dev.holdfast.replica.storage.WritePace;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node that has to install a snapshot keeps following, through leader changes and whatever part
/// of the log it has.
class CatchingUpTest {

  @TempDir Path directory;
  private Cluster cluster;
  private RatisReplica node;
  private SnapshotDirectory offered;
  private Server others;

  /// One real node of three. The other members' snapshots come from `offered`, served at the
  /// address of n2.
  @BeforeEach
  void start() throws IOException {
    cluster = Cluster.unstarted(directory, Cluster.NODES);
    node = cluster.start("n1", config -> config.with(Cluster.NO_ELECTION));
    offered = SnapshotDirectory.open(directory.resolve("offered"), "test");
    int port = cluster.config("n2").address().getPort();
    others =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", port))
            .addService(
                SnapshotService.of(
                    "test", offered, new SnapshotLeases(System::nanoTime), Formats.NEWEST))
            .build()
            .start();
  }

  @AfterEach
  void stop() {
    others.shutdownNow();
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  private SimulatedLeader leader(String id, long term) {
    return new SimulatedLeader(id, term, node.division());
  }

  private void offer(long term, long index) throws IOException {
    LogPosition at = new LogPosition(term, index);
    offered.write(
        new SnapshotHeader(Formats.NEWEST, "test", at, new TreeMap<>()),
        State.EMPTY,
        WritePace.hurried());
  }

  private void awaitFetched() {
    Path fetched = offered.newest().orElseThrow().file().getFileName();
    Path here = cluster.directory("n1").resolve("snapshots").resolve(fetched);
    await().atMost(TestTimeouts.WAIT).until(() -> Files.exists(here));
  }

  @Test
  void followsTheLogOfANewLeaderAfterFetchingASnapshot() throws IOException {
    SimulatedLeader first = leader("n2", 1);
    assertThat(first.append(0, 0, 5, 5)).isEqualTo(AppendResult.SUCCESS);
    offer(1, 99);
    first.logBeginsWith(100);
    awaitFetched();

    SimulatedLeader second = leader("n3", 2);

    assertFollows(second, 1, 6, 9);
  }

  @Test
  void installsAFetchedSnapshotForTheNextLeader() throws IOException {
    SimulatedLeader first = leader("n2", 1);
    assertThat(first.append(0, 0, 5, 5)).isEqualTo(AppendResult.SUCCESS);
    offer(1, 99);
    first.logBeginsWith(100);
    awaitFetched();

    SimulatedLeader second = leader("n3", 2);

    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> second.logBeginsWith(50) == InstallSnapshotResult.SNAPSHOT_INSTALLED);

    assertFollows(second, 1, 100, 101);
  }

  /// Ratis reports the members from the apply thread and from threads of leaders' calls.
  @Test
  void storesMembersThatSeveralThreadsReportAtOnce() {
    var machine = node.division().getStateMachine().event();
    RaftConfigurationProto members =
        LogProtoUtils.toRaftConfigurationProtoBuilder(node.division().getRaftConf()).build();

    try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
      for (int index = 0; index < 400; index++) {
        int at = index;
        threads.execute(() -> machine.notifyConfigurationChanged(1, at, members));
      }
    }

    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void needsNoSnapshotWhenItsLogIsAheadOfTheAppliedIndex() throws IOException {
    SimulatedLeader leader = leader("n2", 1);
    assertThat(leader.append(0, 0, 6, 5)).isEqualTo(AppendResult.SUCCESS);
    Cluster.awaitApplied(node, 5);

    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> leader.logBeginsWith(1) == InstallSnapshotResult.ALREADY_INSTALLED);

    assertFollows(leader, 1, 7, 9);
  }

  @Test
  void needsNoSnapshotForEntriesInItsOwnLog() throws IOException {
    SimulatedLeader leader = leader("n2", 1);
    assertThat(leader.append(0, 0, 6, 3)).isEqualTo(AppendResult.SUCCESS);
    Cluster.awaitApplied(node, 3);
    offer(1, 5);

    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> leader.logBeginsWith(6) == InstallSnapshotResult.ALREADY_INSTALLED);

    assertThat(node.applied().index()).isEqualTo(5);
    assertFollows(leader, 1, 7, 9);
  }

  /// The node takes the entries `first` to `last`, and applies them.
  private void assertFollows(SimulatedLeader leader, long previous, long first, long last)
      throws IOException {
    assertThat(leader.append(previous, first, last, last)).isEqualTo(AppendResult.SUCCESS);
    assertThat(Cluster.awaitApplied(node, last).index()).isEqualTo(last);
  }
}
