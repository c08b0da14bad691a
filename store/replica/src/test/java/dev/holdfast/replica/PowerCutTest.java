package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.replica.ratis.LogCheck;
import dev.holdfast.replica.ratis.RaftSettings;
import dev.holdfast.replica.storage.DirectoryOwner;
import dev.holdfast.replica.storage.NodeDirectory;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.testing.LiveDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.TreeMap;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A follower has acknowledged the entries 0 and 1, and then writes 120 more, which fill three
/// pages. Nothing is committed. Each test changes the files to what a power cut or a faulty disk
/// would leave.
@Tag("thorough")
class PowerCutTest {

  private static final int PAGE = 4096;
  private static final int SECTOR = 512;
  private static final int LAST = 121;

  @TempDir Path directory;
  private Cluster cluster;
  private SimulatedLeader leader;
  private Path log;
  private Path mark;
  private byte[] markBeforeTheWrite;

  @BeforeEach
  void write() throws IOException {
    cluster = Cluster.unstarted(directory, Cluster.NODES);
    leader = new SimulatedLeader("n2", 1, start().division());
    assertThat(leader.append(0, 0, 1, -1)).isEqualTo(AppendResult.SUCCESS);
    log = LiveDirectory.find(directory, "log_inprogress_0");
    mark = log.resolveSibling("synced");
    markBeforeTheWrite = Files.readAllBytes(mark);
    assertThat(leader.append(1, 2, LAST, -1)).isEqualTo(AppendResult.SUCCESS);
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  private RatisReplica start() {
    return cluster.start("n1", config -> config.with(Cluster.NO_ELECTION));
  }

  private void stopBeforeTheSyncReturns() throws IOException {
    cluster.stop("n1");
    Files.write(mark, markBeforeTheWrite);
  }

  private void loseTheSecondPage() throws IOException {
    byte[] content = Files.readAllBytes(log);
    Arrays.fill(content, PAGE, 2 * PAGE, (byte) 0);
    Files.write(log, content);
  }

  private void assertRefused(String why) throws IOException {
    byte[] before = Files.readAllBytes(log);
    assertThatThrownBy(this::start).isInstanceOf(StorageException.class).hasMessageContaining(why);
    assertThat(log).hasBinaryContent(before);
  }

  @Test
  void aNodeRemovesAnInterruptedWriteAndReceivesItAgain() throws IOException {
    stopBeforeTheSyncReturns();
    loseTheSecondPage();

    RatisReplica node = start();

    long next = node.division().getRaftLog().getNextIndex();
    assertThat(next).isBetween(2L, LAST / 2L);
    assertThat(log.resolveSibling("torn-log_inprogress_0")).exists();
    new SimulatedLeader("n2", 1, node.division()).append(1, next, LAST, LAST);
    Cluster.awaitApplied(node, LAST);
  }

  @Test
  void theSameDamageIsRefusedInEntriesThatWereAcknowledged() throws IOException {
    cluster.stop("n1");
    // The mark must also outlast a run in which nothing is written.
    start();
    cluster.stop("n1");
    loseTheSecondPage();

    assertRefused("is broken, and this node had already synced it");
  }

  @Test
  void aLogThatLacksAcknowledgedEntriesIsRefused() throws IOException {
    cluster.stop("n1");
    Files.write(log, Arrays.copyOf(Files.readAllBytes(log), 8));

    assertRefused("but this node had synced entry 121");
  }

  @Test
  void damageIsRefusedIfMoreEntriesFollowThanOneSyncCovers() throws IOException {
    assertThat(leader.append(1, LAST + 1, 200, -1)).isEqualTo(AppendResult.SUCCESS);
    stopBeforeTheSyncReturns();
    loseTheSecondPage();

    assertRefused("is broken, and entries of a later sync follow it");
  }

  /// Such a release counts its start, and leaves the mark as it is while it acknowledges entries.
  @Test
  void damageIsRefusedAfterARunOfAReleaseWithoutTheMark() throws IOException {
    stopBeforeTheSyncReturns();
    DirectoryOwner owner = new DirectoryOwner("test", "n1", new TreeMap<>());
    try (NodeDirectory data =
        NodeDirectory.open(cluster.directory("n1"), RaftSettings.groupId("test"), owner, false)) {
      data.countStart();
    }
    loseTheSecondPage();

    assertRefused("is broken, and whole ones follow it");
  }

  @Test
  void aNodeStartsAfterALeaderHasShortenedItsLog() throws IOException {
    new SimulatedLeader("n3", 2, leader.follower()).append(1, 5, 5, -1);
    cluster.stop("n1");

    assertThat(start().division().getRaftLog().getNextIndex()).isEqualTo(6);
  }

  /// The JDK's flight recorder reports each sync with its path.
  @Test
  void aStartSyncsTheEntriesThatItFinds() throws IOException {
    cluster.stop("n1");
    Path recorded = directory.resolve("syncs.jfr");

    try (Recording syncs = new Recording()) {
      syncs.enable("jdk.FileForce").withoutThreshold();
      syncs.start();
      start();
      syncs.stop();
      syncs.dump(recorded);
    }

    assertThat(RecordingFile.readAllEvents(recorded))
        .filteredOn(event -> event.getEventType().getName().equals("jdk.FileForce"))
        .extracting(event -> event.getString("path"))
        .contains(log.toString());
  }

  @Test
  void anyLostSectorsAreRepairedAndNoFlippedBitIs() throws IOException {
    cluster.stop("n1");
    byte[] whole = Files.readAllBytes(log);
    for (int first = SECTOR; first < whole.length; first += SECTOR) {
      for (int second = first; second < whole.length; second += SECTOR) {
        byte[] torn = Arrays.copyOf(whole, whole.length + PAGE);
        Arrays.fill(torn, first, first + SECTOR, (byte) 0);
        Arrays.fill(torn, second, second + SECTOR, (byte) 0);
        assertThat(LogCheck.lastKept(torn, 0, -1, 1)).isBetween(1L, (long) LAST);
      }
    }
    for (int bit = 0; bit < 8 * 200; bit++) {
      byte[] flipped = Arrays.copyOf(whole, whole.length + PAGE);
      flipped[PAGE + 100 + bit / 8] ^= (byte) (1 << bit % 8);
      assertThatThrownBy(() -> LogCheck.lastKept(flipped, 0, -1, 1))
          .isInstanceOf(StorageException.class);
    }
  }
}
