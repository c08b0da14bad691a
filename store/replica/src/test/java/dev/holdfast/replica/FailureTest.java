package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.file.FileTrees;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.replica.ratis.RaftSettings;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node stops at a failure that could damage its data, and does not start with data that is
/// damaged.
@Tag("thorough")
class FailureTest {

  @TempDir Path directory;
  private Cluster cluster;

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void anEntryThatCannotBeAppliedIsNeverSkippedAndLeavesTheStateReadable() {
    cluster = Cluster.start(directory, Cluster.LARGE);
    cluster.submit(Story.createZone(Story.ZONE));
    cluster.stop("n1");
    Instant endOfTime = Instant.MAX.minusSeconds(60);
    RatisReplica replica = cluster.start("n1", () -> endOfTime);
    cluster.leader();
    Request broken = Story.keyed("broken", Story.put(Story.endpoint(1), 1));

    assertThat(replica.submit(broken)).failsWithin(TestTimeouts.WAIT);

    FailedEntry failed =
        await()
            .atMost(TestTimeouts.WAIT)
            .until(replica::failedEntry, Optional::isPresent)
            .orElseThrow();
    assertThat(failed.command()).isEqualTo("PutRecordSets");
    assertThat(failed.caller()).isEqualTo(broken.caller());
    assertThat(replica.standing().leader()).isEmpty();
    assertThat(replica.submit(broken))
        .failsWithin(TestTimeouts.WAIT)
        .withThrowableOfType(ExecutionException.class)
        .withMessageContaining(failed.toString());

    cluster.stop("n1");
    RatisReplica again = cluster.start("n1");

    assertThat(again.failedEntry().map(FailedEntry::index)).contains(failed.index());
    assertThat(again.durable().index()).isEqualTo(failed.index() - 1);
    assertThat(again.durable().state().zones().all()).hasSize(1);
    assertThat(again.durable().state().requests().find("broken")).isEmpty();
    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void theLeaderReportsAMemberThatIsOneEntryBehindAndMakesNoProgress() throws Exception {
    cluster = Cluster.startThree(directory, Cluster.LARGE);
    String stuck = cluster.followers().getFirst();
    cluster.submit(Story.createZone(Story.ZONE));
    cluster.settle();
    CompletableFuture<Void> released = new CompletableFuture<>();
    try (AutoCloseable _ = cluster.node(stuck).listen(_ -> released.join())) {
      cluster.submit(Story.put(Story.endpoint(1), 1));

      await().atMost(TestTimeouts.WAIT).until(() -> stalledMembers().equals(Set.of(stuck)));
    } finally {
      released.complete(null);
    }
    await().atMost(TestTimeouts.WAIT).until(() -> stalledMembers().isEmpty());
  }

  /// An entry that ends the leader's process must not reach the followers' state machines.
  @Test
  void followersApplyAnEntryOnlyAfterTheLeaderHas() throws Exception {
    cluster = Cluster.startThree(directory, Cluster.LARGE);
    cluster.submit(Story.createZone(Story.ZONE));
    cluster.settle();
    RatisReplica leader = cluster.node(cluster.leader());
    RatisReplica follower = cluster.node(cluster.followers().getFirst());
    long revision = leader.applied().state().revision();
    CompletableFuture<Void> released = new CompletableFuture<>();
    CompletableFuture<Void> applying = new CompletableFuture<>();
    try (AutoCloseable _ =
        leader.listen(step -> {
          if (step.after().revision() > revision) {
            applying.complete(null);
            released.join();
          }
        })) {
      leader.submit(Story.request(Story.put(Story.endpoint(1), 1)));

      assertThat(applying).succeedsWithin(TestTimeouts.WAIT);
      // The first reply can belong to a message from before the commit.
      awaitReplies(leader);
      awaitReplies(leader);

      assertThat(follower.standing().committedIndex())
          .isLessThan(leader.standing().committedIndex());
      assertThat(follower.applied().state().revision()).isEqualTo(revision);
    } finally {
      released.complete(null);
    }
  }

  /// Waits until each follower has answered one more message of `leader`.
  private static void awaitReplies(RatisReplica leader) {
    long begun = System.nanoTime();
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> {
          Duration waited = Duration.ofNanos(System.nanoTime() - begun);
          return leader.members().progress().stream()
              .allMatch(it -> it.sinceHeard().compareTo(waited) < 0);
        });
  }

  private Set<String> stalledMembers() {
    return cluster.node(cluster.leader()).stalledMembers().keySet();
  }

  @Test
  void aServerThatClosesItselfStopsTheNode() throws IOException {
    cluster = Cluster.start(directory, Cluster.LARGE);
    cluster.leader();

    cluster.node("n1").division().close();

    awaitHalt("n1: the Raft server closed itself");
  }

  @Test
  void aLogThatCannotBeWrittenStopsTheNode() {
    cluster = Cluster.start(directory, Cluster.LARGE);
    cluster.leader();

    cluster
        .node("n1")
        .division()
        .getStateMachine()
        .event()
        .notifyLogFailed(
            new IOException("No space left on device"), LogEntryProto.getDefaultInstance());

    awaitHalt("n1: the Raft log could not be written; check the disk");
  }

  /// The missing directory also looks like a full disk and like a failed write; neither may be
  /// reported as the cause.
  @Test
  void aDeletedDataDirectoryStopsTheNode() throws IOException {
    cluster = Cluster.start(directory, Cluster.LARGE);
    cluster.leader();

    FileTrees.delete(cluster.directory("n1"));

    String gone =
        "n1: its data directory %s is gone: it was deleted".formatted(cluster.directory("n1"));
    awaitHalt(gone);
    assertThat(cluster.halts).allMatch(halt -> halt.startsWith(gone));
    assertThat(cluster.node("n1").checkup().alarms()).isEmpty();
  }

  @Test
  void aNormalStopIsNoFailure() {
    cluster = Cluster.start(directory, Cluster.LARGE);
    cluster.leader();

    cluster.stop("n1");

    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void aStoppingNodeFailsWaitingCallsWithTheReason() {
    cluster = Cluster.start(directory, Cluster.LARGE);
    cluster.leader();
    var waiting = cluster.node("n1").awaitApplied(1_000_000);

    cluster.stop("n1");

    assertThatThrownBy(waiting::join)
        .cause()
        .isInstanceOf(NotLeaderException.class)
        .hasMessage("node n1 has stopped");
  }

  @Test
  void startsFromAnOlderSnapshotIfTheNewestIsDamaged() throws IOException {
    ReplicaConfig.Retention keepLog =
        new ReplicaConfig.Retention(20, 1 << 20, 3, 16 << 20, 1 << 20, 1 << 20);
    cluster = Cluster.start(directory, keepLog);
    cluster.submit(Story.createZone(Story.ZONE));
    for (int taken = 1; taken <= 2; taken++) {
      int snapshots = taken;
      for (int i = 0; i < 30; i++) {
        cluster.submit(Story.put(Story.endpoint(i), taken));
      }
      await().atMost(TestTimeouts.WAIT).until(() -> snapshots().size() >= snapshots);
    }
    var before = StateHash.of(cluster.node("n1").applied().state());
    cluster.stop("n1");
    Path newest = snapshots().getLast();
    damage(newest);

    RatisReplica replica = cluster.start("n1");

    assertThat(StateHash.of(replica.applied().state())).isEqualTo(before);
    assertThat(newest.resolveSibling(newest.getFileName() + ".damaged")).exists();
    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void aDamagedCompleteLogFileIsRefused() throws IOException {
    ReplicaConfig.Retention smallFiles =
        new ReplicaConfig.Retention(10_000, 1 << 30, 3, 16 << 20, 8 << 10, 1 << 20);
    cluster = Cluster.start(directory, smallFiles);
    cluster.submit(Story.createZone(Story.ZONE));
    for (int i = 0; i < 200; i++) {
      cluster.submit(Story.put(Story.endpoint(i), i));
    }
    cluster.stop("n1");
    Path complete;
    try (Stream<Path> files = Files.walk(cluster.directory("n1").resolve("raft"))) {
      complete =
          files
              .filter(it -> it.getFileName().toString().startsWith("log_0-"))
              .findFirst()
              .orElseThrow();
    }
    damage(complete);

    assertThatThrownBy(() -> cluster.start("n1"))
        .isInstanceOf(StorageException.class)
        .hasMessageMatching(
            "the Raft log .*log_0-\\d+ is damaged at byte \\d+: entry \\d+ is broken or missing;"
                + " .*");
  }

  @Test
  void refusesToStartWithoutAReadableSnapshotOrAFullLog() throws IOException {
    cluster = Cluster.start(directory, Cluster.SMALL);
    cluster.submit(Story.createZone(Story.ZONE));
    for (int i = 0; i < 150; i++) {
      cluster.submit(Story.put(Story.endpoint(i), i));
    }
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> cluster.node("n1").division().getRaftLog().getStartIndex() > 0);
    cluster.stop("n1");
    for (Path snapshot : snapshots()) {
      damage(snapshot);
    }

    assertThatThrownBy(() -> cluster.start("n1"))
        .isInstanceOf(StorageException.class)
        .hasMessageMatching(
            "(?s)entry 0 is in no snapshot that can be read and not in the log: the Raft log begins"
                + " with entry \\d+; snapshot .* is damaged: its CRC is .* where .* is"
                + " expected.*restore it from this node's own disk.*");
    assertThat(snapshots()).isNotEmpty();
  }

  @Test
  void reportsAPortThatIsInUse() {
    cluster = Cluster.start(directory, Cluster.LARGE);
    ReplicaConfig taken =
        ReplicaConfig.of(
                "other",
                "m1",
                Map.of("m1", cluster.config("n1").address()),
                directory.resolve("m1"))
            .mayInitialise(true)
            .with(Cluster.LARGE);

    assertThatThrownBy(() -> Replicas.start(taken))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(
            "it cannot listen at " + RaftSettings.text(cluster.config("n1").address()))
        .hasMessageContaining("Address already in use");
  }

  @Test
  void anAddressBeyondLoopbackNeedsExplicitPermission() {
    ReplicaConfig open =
        ReplicaConfig.of(
                "test",
                "n1",
                Map.of("n1", InetSocketAddress.createUnresolved("0.0.0.0", 7001)),
                directory.resolve("n1"))
            .mayInitialise(true);

    assertThatThrownBy(() -> Replicas.start(open))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("would listen at 0.0.0.0:7001, which is not loopback");
  }

  @Test
  void aDiskWithTooLittleFreeSpaceIsRefused() {
    ReplicaConfig full =
        ReplicaConfig.of("test", "n1", Map.of("n1", Cluster.freeAddress()), directory.resolve("n1"))
            .mayInitialise(true)
            .with(new ReplicaConfig.Retention(1, 1, 1, 0, 1 << 20, Long.MAX_VALUE));

    assertThatThrownBy(() -> Replicas.start(full))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("bytes free and a node needs " + Long.MAX_VALUE);
  }

  private void awaitHalt(String reason) {
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(cluster.halts).anyMatch(halt -> halt.startsWith(reason)));
  }

  private List<Path> snapshots() throws IOException {
    try (Stream<Path> files = Files.list(cluster.directory("n1").resolve("snapshots"))) {
      return files
          .filter(it -> it.getFileName().toString().matches("snapshot-[0-9-]+"))
          .sorted()
          .toList();
    }
  }

  private static void damage(Path file) throws IOException {
    byte[] octets = Files.readAllBytes(file);
    octets[octets.length / 2] ^= 1;
    Files.write(file, octets);
  }
}
