package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.node.RatisReplica;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node with a slow disk gets an entry, and gets it again over a new connection before it is
/// synced.
class RepeatedEntriesTest {

  private static final ReplicaConfig.Timing NO_ELECTION =
      new ReplicaConfig.Timing(
          Duration.ofMinutes(5), Duration.ofMinutes(6), Duration.ofSeconds(10));

  @TempDir Path folder;
  private Cluster cluster;
  private RatisReplica node;
  private ManagedChannel channel;
  private final List<AppendEntriesReplyProto> replies = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() {
    cluster = Cluster.start(folder, Cluster.LARGE, List.of());
    Cluster.NODES.forEach(cluster::memberNeverStarted);
    node = cluster.start("n1", config -> config.with(NO_ELECTION));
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
    return RaftServerProtocolServiceGrpc.newStub(channel)
        .appendEntries(
            new StreamObserver<>() {
              @Override
              public void onNext(AppendEntriesReplyProto reply) {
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
            });
  }

  private List<AppendEntriesReplyProto> acknowledged() {
    return replies.stream().filter(reply -> !reply.getIsHearbeat()).toList();
  }

  /// The log is synced under this lock.
  private Object disk() throws ReflectiveOperationException {
    StateMachine machine = node.division().getStateMachine();
    var field = machine.getClass().getDeclaredField("folderSync");
    field.setAccessible(true);
    return field.get(machine);
  }

  @Test
  void acknowledgesARepeatedEntryOnceItIsSynced() throws Exception {
    SimulatedLeader leader = new SimulatedLeader("n2", 1, node.division());
    AppendEntriesRequestProto entries = leader.entries(0, 0, 0, -1);

    synchronized (disk()) {
      connect().onNext(entries);
      await().atMost(Cluster.TIMEOUT).until(() -> node.division().getRaftLog().getNextIndex() == 1);
      StreamObserver<AppendEntriesRequestProto> second = connect();
      second.onNext(entries);
      // A heartbeat: once it is answered, the node has processed the entry before it.
      second.onNext(leader.entries(0, 0, -1, -1));
      await().atMost(Cluster.TIMEOUT).until(() -> !replies.isEmpty());
      await()
          .during(Duration.ofSeconds(1))
          .atMost(Cluster.TIMEOUT)
          .until(() -> acknowledged().isEmpty());
    }

    await().atMost(Cluster.TIMEOUT).until(() -> acknowledged().size() == 2);
    assertThat(acknowledged())
        .extracting(AppendEntriesReplyProto::getResult)
        .containsOnly(AppendResult.SUCCESS);
  }
}
