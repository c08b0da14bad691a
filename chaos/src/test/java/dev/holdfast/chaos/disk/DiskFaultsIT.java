package dev.holdfast.chaos.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.v1.StatusRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Disks of real nodes fail under load. A node that cannot trust its disk exits with code 70 and a
/// reason, the others continue, no acknowledged write is lost, and the node can start again where
/// that is safe.
@Tag("long")
class DiskFaultsIT {

  private static final int STOPPED_ITSELF = 70;
  private static final int MAX_POWER_CUTS = 4;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir static Path seen;
  private static Cluster cluster;
  private static AcknowledgedWrites ledger;

  @BeforeAll
  static void start() throws InterruptedException {
    cluster = Cluster.start(ClusterOptions.small("disk"));
    ledger = new AcknowledgedWrites(cluster);
    ledger.awaitProgress();
  }

  @AfterAll
  static void stop() {
    try (Cluster _ = cluster;
        AcknowledgedWrites _ = ledger) {
      // One of the two files, or both.
    }
  }

  @AfterEach
  void assertAllNodesRecoverWithoutLoss() throws InterruptedException {
    cluster.awaitReady();
    ledger.awaitProgress();
    ledger.assertNothingLost();
  }

  private static NodeProcess leader() {
    String leader =
        ledger.client().cluster().status(StatusRequest.getDefaultInstance()).getLeaderId();
    return cluster.nodes().stream()
        .filter(node -> node.id().equals(leader))
        .findFirst()
        .orElseThrow();
  }

  private static NodeProcess follower() {
    String leader = leader().id();
    return cluster.nodes().stream()
        .filter(node -> !node.id().equals(leader))
        .findFirst()
        .orElseThrow();
  }

  private Path output(NodeProcess node) throws IOException {
    return Files.createTempFile(seen, node.id(), ".strace");
  }

  private static void assertStoppedItself(NodeProcess node, String why) throws Exception {
    assertThat(node.awaitExit(TIMEOUT)).isEqualTo(STOPPED_ITSELF);
    assertThat(Files.readString(node.logFile())).contains("This node stops now: " + why);
  }

  @Test
  void aLeaderThatCannotSyncItsLogStopsAndTheOthersContinue() throws Exception {
    NodeProcess leader = leader();
    try (Strace _ =
        Strace.attach(
            leader.pid(),
            output(leader),
            List.of(
                "-P",
                LogFile.of(leader.dataDirectory()).path().toString(),
                "-e",
                "trace=fdatasync",
                "-e",
                "inject=fdatasync:error=EIO"))) {
      assertStoppedItself(leader, "the Raft log could not be written; check the disk");
    }
    ledger.awaitProgress();
    leader.start();
  }

  @Test
  void aFollowerWithAFullDiskStopsAndTheOthersContinue() throws Exception {
    NodeProcess follower = follower();
    try (Strace _ =
        Strace.attach(
            follower.pid(),
            output(follower),
            List.of(
                "-P",
                LogFile.of(follower.dataDirectory()).path().toString(),
                "-e",
                "trace=write,pwrite64",
                "-e",
                "inject=write,pwrite64:error=ENOSPC"))) {
      assertStoppedItself(follower, "the Raft log could not be written; check the disk");
    }
    ledger.awaitProgress();
    follower.start();
  }

  @Test
  void aNodeThatCannotSyncItsDirectoryStopsAtANewTerm() throws Exception {
    NodeProcess follower = follower();
    try (Strace _ =
        Strace.attach(
            follower.pid(),
            output(follower),
            List.of("-e", "trace=fsync", "-e", "inject=fsync:error=EIO"))) {
      NodeProcess leader = leader();
      leader.kill();
      assertThat(follower.awaitExit(TIMEOUT)).isEqualTo(STOPPED_ITSELF);
      assertThat(Files.readString(follower.logFile()))
          .containsPattern(
              "This node stops now: .* could not be (synchronised|written); check the disk");
      leader.start();
    }
    follower.start();
  }

  /// All three disks lose some of their unsynced sectors at the same moment. A cut that comes just
  /// after all nodes have synced takes nothing, and is repeated.
  @Test
  void aPowerCutOfAllNodesLosesNoAcknowledgedWrite() throws Exception {
    long lost = cutPowerAndStart();
    for (int cuts = 1; lost == 0 && cuts < MAX_POWER_CUTS; cuts++) {
      assertAllNodesRecoverWithoutLoss();
      lost = cutPowerAndStart();
    }
    assertThat(lost).as("bytes that the power cut took").isPositive();
  }

  /// @return the bytes that the logs of all nodes have lost
  private static long cutPowerAndStart() throws IOException, InterruptedException {
    List<WriteCache> caches = new ArrayList<>();
    long lost = 0;
    try {
      for (NodeProcess node : cluster.nodes()) {
        caches.add(WriteCache.of(node.pid(), node.dataDirectory()));
      }
      ledger.awaitProgress();
      cluster.nodes().parallelStream().forEach(NodeProcess::kill);
      for (WriteCache cache : caches) {
        lost += cache.lose(new Random(1));
      }
    } finally {
      caches.forEach(WriteCache::close);
    }
    cluster.nodes().forEach(NodeProcess::start);
    return lost;
  }

  @Test
  void aNodeWithADamagedLogOrAMissingDirectoryDoesNotStart() throws Exception {
    NodeProcess follower = follower();
    follower.kill();
    LogFile log = LogFile.of(follower.dataDirectory());
    int middle = log.end() / 2;
    log.flip(middle);
    assertDoesNotStart(follower, "is damaged at byte");
    log.flip(middle);

    Path raft = follower.dataDirectory().resolve("raft");
    Path away = follower.dataDirectory().resolveSibling("raft-away");
    Files.move(raft, away);
    assertDoesNotStart(follower, "its Raft data in");
    deleteEmpty(raft);
    Files.move(away, raft);
    ledger.awaitProgress();
    follower.start();
  }

  private static void deleteEmpty(Path directory) throws IOException {
    if (Files.exists(directory)) {
      Files.delete(directory);
    }
  }

  private static void assertDoesNotStart(NodeProcess node, String why) throws Exception {
    long before = Files.size(node.logFile());
    node.start();
    assertThat(node.awaitExit(TIMEOUT)).isNotZero();
    String log = Files.readString(node.logFile()).substring((int) before);
    assertThat(log).contains(why, "see 'A node that lost its data' in docs/tasks/operating.md");
  }

  /// A new term creates and renames files. None of these names may be relied on before the
  /// directory was synced.
  @Test
  void syncsNewFileNamesBeforeAcknowledgingEntries() throws Exception {
    NodeProcess follower = follower();
    NodeProcess leader = leader();
    Path current = LogFile.of(follower.dataDirectory()).path().getParent();
    List<String> calls;
    try (Strace strace =
        Strace.attach(
            follower.pid(),
            output(follower),
            List.of("-e", "trace=rename,openat,fsync,fdatasync"))) {
      leader.kill();
      ledger.awaitProgress();
      calls = strace.lines();
    }
    leader.start();

    NameOrder.Seen names = NameOrder.check(calls, current);
    assertThat(names.votes()).as("times the vote was written").isPositive();
    assertThat(names.files()).as("files of the log that began").isPositive();
    assertThat(names.unsynced()).isEmpty();
  }
}
