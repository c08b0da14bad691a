package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.testing.TestTimeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A follower acknowledges and commits only entries that are the leader's and are on its disk, and
/// it uses the newest members in its log. The test plays the leaders, over real connections.
class RepeatedEntriesTest {

  @TempDir Path directory;
  private Cluster cluster;
  private RatisReplica node;
  private ManagedChannel channel;
  private final List<AppendEntriesReplyProto> replies = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() {
    cluster = Cluster.unstarted(directory, Cluster.NODES);
    node = cluster.start("n1", config -> config.with(Cluster.NO_ELECTION));
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", cluster.config("n1").address().getPort())
            .usePlaintext()
            .build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  /// A new connection of the leader.
  private StreamObserver<AppendEntriesRequestProto> connect() {
    return RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(collecting(replies));
  }

  private static <R> StreamObserver<R> collecting(List<R> replies) {
    return new StreamObserver<>() {
      @Override
      public void onNext(R reply) {
        replies.add(reply);
      }

      @Override
      public void onError(Throwable failure) {
        // The test ends.
      }

      @Override
      public void onCompleted() {
        // The test ends.
      }
    };
  }

  private List<AppendEntriesReplyProto> acknowledged() {
    return replies.stream().filter(reply -> !reply.getIsHearbeat()).toList();
  }

  /// The log is synced under this lock.
  private Object disk() throws ReflectiveOperationException {
    StateMachine.DataApi hooks = node.division().getStateMachine().data();
    var field = hooks.getClass().getDeclaredField("directorySync");
    field.setAccessible(true);
    return field.get(hooks);
  }

  @Test
  void acknowledgesARepeatedEntryOnceItIsSynced() throws Exception {
    SimulatedLeader leader = new SimulatedLeader("n2", 1, node.division());
    AppendEntriesRequestProto entries = leader.entries(0, 0, 0, -1);

    synchronized (disk()) {
      connect().onNext(entries);
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> node.division().getRaftLog().getNextIndex() == 1);
      StreamObserver<AppendEntriesRequestProto> second = connect();
      second.onNext(entries);
      // A heartbeat: once it is answered, the node has processed the entry before it.
      second.onNext(leader.entries(0, 0, -1, -1));
      await().atMost(TestTimeouts.WAIT).until(() -> !replies.isEmpty());
      await()
          .during(Duration.ofSeconds(1))
          .atMost(TestTimeouts.WAIT)
          .until(() -> acknowledged().isEmpty());
    }

    await().atMost(TestTimeouts.WAIT).until(() -> acknowledged().size() == 2);
    assertThat(acknowledged())
        .extracting(AppendEntriesReplyProto::getResult)
        .containsOnly(AppendResult.SUCCESS);
  }

  private RaftLog log() {
    return node.division().getRaftLog();
  }

  /// Sends a heartbeat, and returns the reply. The node has then processed all earlier messages of
  /// this connection.
  private AppendEntriesReplyProto ask(
      StreamObserver<AppendEntriesRequestProto> connection, AppendEntriesRequestProto heartbeat) {
    replies.removeIf(AppendEntriesReplyProto::getIsHearbeat);
    connection.onNext(heartbeat);
    return await()
        .atMost(TestTimeouts.WAIT)
        .until(
            () -> replies.stream().filter(AppendEntriesReplyProto::getIsHearbeat).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  @Test
  void neitherAcknowledgesNorCommitsAReplacedEntryBeforeItIsSynced() throws Exception {
    SimulatedLeader old = new SimulatedLeader("n2", 1, node.division());
    SimulatedLeader next = new SimulatedLeader("n3", 2, node.division());
    assertThat(old.append(0, 0, 1, -1)).isEqualTo(AppendResult.SUCCESS);
    CompletableFuture<Void> diskReturns = new CompletableFuture<>();

    try {
      holdUpTheLogWriter(old.entries(1, 2, 2, -1).getEntries(0), diskReturns);
      StreamObserver<AppendEntriesRequestProto> first = connect();
      first.onNext(next.entries(1, 1, 1, -1));
      ask(first, next.entries(0, 0, -1, -1));
      StreamObserver<AppendEntriesRequestProto> second = connect();
      second.onNext(next.entries(1, 1, 1, -1));

      assertThat(ask(second, next.entries(2, 2, 1, 1)).getFollowerCommit()).isZero();
      assertThat(log().getLastCommittedIndex()).isZero();
      await()
          .during(Duration.ofMillis(500))
          .atMost(TestTimeouts.WAIT)
          .until(() -> acknowledged().isEmpty());
    } finally {
      diskReturns.complete(null);
    }

    await().atMost(TestTimeouts.WAIT).until(() -> acknowledged().size() == 2);
    assertThat(acknowledged())
        .extracting(AppendEntriesReplyProto::getResult)
        .containsOnly(AppendResult.SUCCESS);
    assertThat(ask(connect(), next.entries(2, 2, 1, 1)).getFollowerCommit()).isEqualTo(1);
  }

  @Test
  @Tag("thorough")
  void aNewLeaderDoesNotCountItsOwnDiskWhileATruncationIsQueued() throws Exception {
    RatisReplica voter = cluster.start("n3", config -> config.with(Cluster.NO_ELECTION));
    new SimulatedLeader("n2", 1, voter.division()).append(0, 0, 0, -1);
    SimulatedLeader old = new SimulatedLeader("n2", 1, node.division());
    SimulatedLeader next = new SimulatedLeader("n2", 2, node.division());
    old.append(0, 0, 1, -1);
    CompletableFuture<Void> diskReturns = new CompletableFuture<>();

    try {
      holdUpTheLogWriter(old.entries(1, 2, 2, -1).getEntries(0), diskReturns);
      StreamObserver<AppendEntriesRequestProto> connection = connect();
      connection.onNext(next.entries(1, 1, 1, -1));
      ask(connection, next.entries(0, 0, -1, -1));
      next.handOver(1);

      await()
          .atMost(TestTimeouts.WAIT)
          .until(() ->
              node.members().progress().stream()
                  .anyMatch(it -> it.id().equals("n3") && it.heard()));
      await()
          .during(Duration.ofSeconds(2))
          .atMost(TestTimeouts.WAIT)
          .until(() -> log().getLastCommittedIndex() < 1);
    } finally {
      diskReturns.complete(null);
    }

    Cluster.awaitApplied(node, 2);
  }

  /// The log writer completes the future of an entry on its own thread, so an action of that future
  /// blocks it. The lock keeps the future incomplete until the action is added.
  private void holdUpTheLogWriter(LogEntryProto entry, CompletableFuture<Void> until)
      throws ReflectiveOperationException {
    CompletableFuture<Void> held = new CompletableFuture<>();
    synchronized (disk()) {
      log()
          .appendEntry(entry)
          .thenRun(() -> {
            held.complete(null);
            until.join();
          });
    }
    assertThat(held).succeedsWithin(TestTimeouts.WAIT);
  }

  /// The first leader of a new cluster was lost when it alone had entry 0. While entries are in
  /// flight, the heartbeats of the next leader name no previous entry.
  @Test
  void replacesAFirstEntryThatWasNeverCommitted() throws Exception {
    assertThat(new SimulatedLeader("n2", 1, node.division()).append(0, 0, 0, -1))
        .isEqualTo(AppendResult.SUCCESS);
    SimulatedLeader next = new SimulatedLeader("n3", 2, node.division());
    StreamObserver<AppendEntriesRequestProto> connection = connect();

    ask(connection, next.entries(0, 0, -1, 0));
    assertThat(log().getLastCommittedIndex()).isEqualTo(-1);
    connection.onNext(next.entries(0, 0, 1, 1));

    Cluster.awaitApplied(node, 1);
    assertThat(log().getTermIndex(0).getTerm()).isEqualTo(2);
  }

  @Test
  void commitsNoEntryBehindThoseThatBeginTheLeadersLog() throws Exception {
    SimulatedLeader old = new SimulatedLeader("n2", 1, node.division());
    assertThat(old.append(0, 0, 1, -1)).isEqualTo(AppendResult.SUCCESS);

    // The next leader has the same entry 0, and has committed another entry 1.
    connect()
        .onNext(
            new SimulatedLeader("n3", 2, node.division())
                .entries(0, 0, -1, 1).toBuilder()
                    .addEntries(old.entries(0, 0, 0, -1).getEntries(0))
                    .build());

    await().atMost(TestTimeouts.WAIT).until(() -> acknowledged().size() == 1);
    assertThat(log().getLastCommittedIndex()).isZero();
  }

  /// The entry from which the node takes its members. Each entry of these leaders has members.
  private long entryOfTheMembers() {
    return node.division().getRaftConf().getLogEntryIndex();
  }

  @Test
  void usesTheMembersInAMessageThatReplacesEntries() throws Exception {
    new SimulatedLeader("n2", 1, node.division()).append(0, 0, 1, -1);
    SimulatedLeader next = new SimulatedLeader("n3", 2, node.division());
    StreamObserver<AppendEntriesRequestProto> connection = connect();

    connection.onNext(next.entries(1, 1, 3, -1));
    ask(connection, next.entries(0, 0, -1, -1));

    assertThat(entryOfTheMembers()).isEqualTo(3);
  }

  @Test
  void keepsTheMembersBehindARepeatedEntry() throws Exception {
    SimulatedLeader leader = new SimulatedLeader("n2", 1, node.division());
    leader.append(0, 0, 3, -1);
    StreamObserver<AppendEntriesRequestProto> connection = connect();

    connection.onNext(leader.entries(1, 1, 1, -1));
    ask(connection, leader.entries(0, 0, -1, -1));

    assertThat(entryOfTheMembers()).isEqualTo(3);
  }

  @ParameterizedTest(name = "the members of term {0} and entry {1} leave those of entry {2}")
  @CsvSource({"1, 5, 3", "2, 1, 3", "2, 5, 5", "3, 2, 2"})
  void takesTheMembersFromARequestToInstallASnapshotUnlessItIsLate(
      long term, long entry, long expected) throws Exception {
    new SimulatedLeader("n2", 2, node.division()).append(0, 0, 3, -1);
    SimulatedLeader sender = new SimulatedLeader("n2", term, node.division());
    List<InstallSnapshotReplyProto> answers = new CopyOnWriteArrayList<>();

    RaftServerProtocolServiceGrpc.newStub(channel)
        .installSnapshot(collecting(answers))
        .onNext(
            sender
                .snapshotRequest(entry)
                .setLastRaftConfigurationLogEntryProto(
                    sender.entries(term, entry, entry, -1).getEntries(0))
                .build());

    await().atMost(TestTimeouts.WAIT).until(() -> !answers.isEmpty());
    assertThat(entryOfTheMembers()).isEqualTo(expected);
  }
}
