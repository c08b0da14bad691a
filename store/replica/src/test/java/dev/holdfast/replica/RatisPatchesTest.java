package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.replica.storage.FailingDisk;
import dev.holdfast.testing.LiveDirectory;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The patches of Ratis take effect in a real node. Each test fails if its patch is removed, or if
/// a new release of Ratis bypasses it. `ratis/README.md` lists the tests of the other patches.
@Tag("thorough")
class RatisPatchesTest {

  /// Ratis runs injected code with this name when it begins to process a leader's message.
  private static final String ON_APPEND = "RaftServerImpl.appendEntries";

  @TempDir Path directory;
  private Cluster cluster;

  @BeforeEach
  void prepare() {
    cluster = Cluster.unstarted(directory, Cluster.NODES);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private RatisReplica start(String node) {
    return cluster.start(node, config -> config.with(Cluster.NO_ELECTION));
  }

  private int port(String node) {
    return cluster.config(node).address().getPort();
  }

  /// The directory in which Ratis keeps the log of `node`.
  private Path logDirectory(String node) throws IOException {
    return LiveDirectory.find(cluster.directory(node), "raft-meta").getParent();
  }

  /// Ratis' own writer does not use the failing disk, so it would store the term.
  @Test
  void ratisWritesANewTermThroughTheVoteStore() {
    SimulatedLeader leader = new SimulatedLeader("n2", 1, start("n1").division());

    try (FailingDisk _ = FailingDisk.fullAt("WRITE", "raft-meta")) {
      assertThatThrownBy(() -> leader.append(0, 0, 0, -1))
          .hasRootCauseMessage("No space left on device");
    }

    assertThat(cluster.halts)
        .containsExactly("n1: its term and its vote could not be written; check the disk");
  }

  /// The candidate lacks the entry that the node is about to acknowledge, so it must not get the
  /// vote.
  @Test
  void aVoteWaitsUntilAnEntryInProgressIsInTheLog() throws Exception {
    RatisReplica node = start("n1");
    CompletableFuture<Void> arrived = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", port("n1")).usePlaintext().build();
    CodeInjectionForTesting.put(
        ON_APPEND,
        (_, _, _) -> {
          arrived.complete(null);
          released.join();
          return true;
        });
    try {
      RaftServerProtocolServiceGrpc.newStub(channel)
          .appendEntries(new IgnoredReplies())
          .onNext(new SimulatedLeader("n2", 1, node.division()).entries(0, 0, 0, -1));
      assertThat(arrived).succeedsWithin(TestTimeouts.WAIT);

      Future<RequestVoteReplyProto> vote =
          RaftServerProtocolServiceGrpc.newFutureStub(channel)
              .requestVote(new SimulatedLeader("n3", 2, node.division()).voteForAnEmptyLog());
      await().during(Duration.ofSeconds(1)).atMost(TestTimeouts.WAIT).until(() -> !vote.isDone());
      released.complete(null);

      RequestVoteReplyProto reply = vote.get(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS);
      assertThat(reply.getLastEntry().getTerm()).isEqualTo(1);
      assertThat(reply.getServerReply().getSuccess()).isFalse();
    } finally {
      released.complete(null);
      CodeInjectionForTesting.remove(ON_APPEND);
      channel.shutdownNow();
    }
  }

  private static final class IgnoredReplies implements StreamObserver<AppendEntriesReplyProto> {
    @Override
    public void onNext(AppendEntriesReplyProto reply) {}

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }

  /// `RaftPortFilter` would pass a new call on unchanged. Somebody has to decide whether that call
  /// needs the lock of `RaftCallSerializer`.
  @Test
  void theRaftServiceHasOnlyTheKnownCalls() {
    assertThat(RaftServerProtocolServiceGrpc.getServiceDescriptor().getMethods())
        .extracting(MethodDescriptor::getBareMethodName)
        .containsExactlyInAnyOrder(
            "requestVote", "startLeaderElection", "appendEntries", "installSnapshot", "readIndex");
  }

  @Test
  void theServerRunsWithTheSettingsThatSafetyDependsOn() {
    RaftProperties used = start("n1").division().getRaftServer().getProperties();

    assertThat(RaftServerConfigKeys.Log.appendEntriesComposeEnabled(used)).isFalse();
    assertThat(RaftServerConfigKeys.Log.unsafeFlushEnabled(used)).isFalse();
    assertThat(RaftServerConfigKeys.Log.asyncFlushEnabled(used)).isFalse();
    assertThat(RaftServerConfigKeys.Log.StateMachineData.sync(used)).isFalse();
    assertThat(RaftServerConfigKeys.Log.forceSyncNum(used)).isEqualTo(128);
    assertThat(RaftServerConfigKeys.Log.corruptionPolicy(used))
        .isEqualTo(RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    assertThat(RaftServerConfigKeys.Log.Appender.installSnapshotEnabled(used)).isFalse();
    assertThat(RaftServerConfigKeys.Read.leaderLeaseEnabled(used)).isFalse();
    assertThat(RaftServerConfigKeys.LeaderElection.preVote(used)).isTrue();
  }

  /// The JDK's flight recorder reports each sync with its path.
  @Test
  void theDirectoryOfANewLogFileIsSyncedBeforeTheAcknowledgement() throws IOException {
    SimulatedLeader leader = new SimulatedLeader("n2", 1, start("n1").division());
    // Storing a new term syncs the directory too, so a heartbeat brings the term beforehand.
    assertThat(leader.append(0, 0, -1, -1)).isEqualTo(AppendResult.SUCCESS);
    Path recorded = directory.resolve("syncs.jfr");

    try (Recording syncs = new Recording()) {
      syncs.enable("jdk.FileForce").withoutThreshold();
      syncs.start();
      assertThat(leader.append(0, 0, 0, -1)).isEqualTo(AppendResult.SUCCESS);
      syncs.stop();
      syncs.dump(recorded);
    }

    assertThat(RecordingFile.readAllEvents(recorded))
        .filteredOn(event -> event.getEventType().getName().equals("jdk.FileForce"))
        .extracting(event -> event.getString("path"))
        .contains(logDirectory("n1").toString());
  }

  /// Regular heartbeats are 3 s apart. If the follower had to wait for one after each change, the
  /// 50 changes would take much longer than the test waits.
  @Test
  void aFollowerLearnsOfACommitWithoutARegularHeartbeat() throws IOException {
    cluster.start("n2");
    cluster.start("n3");
    for (RatisReplica node : cluster.all()) {
      new SimulatedLeader("n1", 1, node.division()).append(0, 0, 0, -1);
    }
    new SimulatedLeader("n1", 1, cluster.node("n2").division()).handOver(0);
    cluster.submit(Story.createZone(Story.ZONE));
    RatisReplica follower = cluster.node(cluster.followers().getFirst());

    assertTimeoutPreemptively(
        TestTimeouts.WAIT,
        () -> {
          for (int i = 0; i < 50; i++) {
            follower.awaitApplied(cluster.submit(Story.put(Story.endpoint(1), i)).index()).get();
          }
        });
  }

  /// Ratis' file has a configuration from before n3 was added, as it does after a power cut. The
  /// log has no newer configuration that would correct it.
  @Test
  void anOutdatedFileOfTheMembersIsNotUsed() throws IOException {
    RatisReplica node = start("n1");
    Configuration members = node.members().configuration();
    LogEntryProto.Builder older =
        LogProtoUtils.toLogEntryProto(node.division().getRaftConf(), 1L, 3).toBuilder();
    node.division()
        .getStateMachine()
        .event()
        .notifyConfigurationChanged(1, 7, older.getConfigurationEntry());
    cluster.stop("n1");
    int third =
        older.getConfigurationEntry().getPeersList().stream()
            .map(peer -> peer.getId().toStringUtf8())
            .toList()
            .indexOf("n3");
    older.getConfigurationEntryBuilder().removePeers(third);
    Files.write(logDirectory("n1").resolve("raft-meta.conf"), older.build().toByteArray());

    assertThat(start("n1").members().configuration()).isEqualTo(members);
  }

  @Test
  void aDamagedFileOfTheMembersIsNotUsed() throws IOException {
    Configuration members = start("n1").members().configuration();
    cluster.stop("n1");
    Files.writeString(logDirectory("n1").resolve("raft-meta.conf"), "no log entry");

    assertThat(start("n1").members().configuration()).isEqualTo(members);
  }

  /// The node learns of the members without a log entry, as it does from a snapshot.
  @Test
  void aNodeStartsWithNewerMembersThanItsLogHas() throws IOException {
    RatisReplica node = start("n1");
    RaftConfigurationProto all =
        LogProtoUtils.toLogEntryProto(node.division().getRaftConf(), 1L, 3).getConfigurationEntry();
    RaftConfigurationProto newer =
        all.toBuilder()
            .clearPeers()
            .addAllPeers(
                all.getPeersList().stream()
                    .filter(peer -> !peer.getId().toStringUtf8().equals("n3"))
                    .toList())
            .build();
    node.division().getStateMachine().event().notifyConfigurationChanged(1, 7, newer);
    cluster.stop("n1");

    assertThat(start("n1").members().configuration().voters()).containsOnlyKeys("n1", "n2");
  }

  @Test
  void thePortRefusesConnectionsAboveItsLimit() throws IOException {
    start("n1");
    List<Socket> sockets = new ArrayList<>();
    try {
      do {
        sockets.add(new Socket(InetAddress.getLoopbackAddress(), port("n1")));
      } while (isServed(sockets.getLast()) && sockets.size() < 256);

      assertThat(sockets).hasSizeBetween(129, 255);
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  /// Begins HTTP/2 with its preface and an empty frame of settings, and waits for the server's
  /// first byte.
  private static boolean isServed(Socket socket) throws IOException {
    String preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + "\0\0\0\4\0\0\0\0\0";
    socket.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
    try {
      socket.getOutputStream().write(preface.getBytes(StandardCharsets.US_ASCII));
      return socket.getInputStream().read() >= 0;
    } catch (SocketException reset) {
      return false;
    }
  }

  @Test
  void anUncaughtExceptionInAThreadOfRatisStopsTheNode() throws InterruptedException {
    Thread.ofPlatform()
        .group(start("n1").division().getThreadGroup())
        .name("appender")
        .start(() -> {
          throw new IllegalStateException("a bug");
        })
        .join();

    assertThat(cluster.halts).containsExactly("n1: the Raft thread appender died");
  }

  @Test
  void droppedEntriesOfClosedLogFilesAreReadFromTheDiskAgain() throws IOException {
    cluster.close();
    var smallFiles = new ReplicaConfig.Retention(10_000, 1 << 30, 3, 16 << 20, 4 << 10, 1 << 20);
    cluster = Cluster.unstarted(directory, List.of("n1"));
    cluster.start("n1", config -> config.with(smallFiles));
    long first = cluster.submit(Story.createZone(Story.ZONE)).index();
    RaftLog log = cluster.node("n1").division().getRaftLog();
    // Ratis also closes a file when the term changes.
    Path files = logDirectory("n1");
    long closed = closedLogFiles(files);
    for (int value = 0; closedLogFiles(files) == closed; value++) {
      cluster.submit(Story.put(Story.endpoint(1), value));
    }
    long last = cluster.submit(Story.put(Story.endpoint(2), 1)).index();
    var inClosedFile = log.get(first);
    var inOpenFile = log.get(last);
    assertThat(log.get(first)).isSameAs(inClosedFile);

    cluster.node("n1").dropCaches();

    assertThat(log.get(first)).isEqualTo(inClosedFile).isNotSameAs(inClosedFile);
    assertThat(log.get(last)).isSameAs(inOpenFile);
  }

  private static long closedLogFiles(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.getFileName().toString().matches("log_[0-9]+-[0-9]+"))
          .count();
    }
  }

  @Test
  void noThreadMonitorsPauses() {
    List<Thread> before = pauseMonitors();

    start("n1");

    await().atMost(TestTimeouts.WAIT).until(() -> before.containsAll(pauseMonitors()));
  }

  private static List<Thread> pauseMonitors() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("JvmPauseMonitor"))
        .toList();
  }
}
