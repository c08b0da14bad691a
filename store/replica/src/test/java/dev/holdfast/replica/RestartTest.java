package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.file.FileTrees;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.SnapshotDirectory;
import dev.holdfast.replica.storage.SnapshotHeader;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.replica.storage.WritePace;
import dev.holdfast.testing.LiveDirectory;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node that restarts, after any time, reaches the state of the others.
@Tag("thorough")
class RestartTest {

  @TempDir Path directory;
  private Cluster cluster;

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void aNodeThatMissedSomeEntriesCatchesUpFromTheLog() {
    cluster = Cluster.startThree(directory, Cluster.LARGE);
    write(0, 30);
    String away = cluster.followers().getFirst();
    cluster.stop(away);
    write(30, 60);

    cluster.start(away);

    assertThat(cluster.hashes()).hasSize(1);
    assertThat(snapshots(away)).isEmpty();
  }

  /// The leader cannot send its first entry, because it lacks the term of the entry before it.
  @Test
  void aNodeCatchesUpFromASnapshotThatEndsJustBeforeTheLeadersLog() throws IOException {
    cluster = Cluster.startThree(directory, Cluster.SMALL);
    write(0, 10);
    cluster.settle();
    RatisReplica leader = cluster.node(cluster.leader());
    String away = cluster.followers().getFirst();
    cluster.stop(away);
    TreeMap<Long, State> states = new TreeMap<>();
    for (int i = 10; i < 100; i++) {
      write(i, i + 1);
      Applied applied = leader.applied();
      states.put(applied.index(), applied.state());
    }
    awaitFinalSnapshot(leader);
    awaitLogWithout(states.firstKey() + 1);
    Map.Entry<Long, State> before = states.lowerEntry(logBegin(leader));
    LogPosition position = new LogPosition(leader.standing().term(), before.getKey());
    SnapshotDirectory.open(cluster.directory(away).resolve("snapshots"), "test")
        .write(
            new SnapshotHeader(
                before.getValue().rules().format(), "test", position, new TreeMap<>()),
            before.getValue(),
            WritePace.hurried());

    cluster.start(away);

    cluster.settle();
    assertThat(cluster.hashes()).hasSize(1);
  }

  /// An idle node takes no further snapshot for fewer than five changes.
  private static void awaitFinalSnapshot(RatisReplica node) {
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> node.applied().index() - node.snapshots().lastIndex() < 5);
  }

  @Test
  void allNodesRestartWithTheirState() {
    cluster = Cluster.startThree(directory, Cluster.SMALL);
    write(0, 100);
    Set<Digest> before = cluster.hashes();
    awaitSnapshots();
    cluster.close();

    Cluster.NODES.forEach(cluster::start);

    assertThat(before).hasSize(1);
    assertThat(cluster.hashes()).isEqualTo(before);
    State leading = cluster.node(cluster.leader()).applied().state();
    for (int i = 0; i < 100; i++) {
      assertThat(Story.valueAt(leading, Story.endpoint(i))).isEqualTo(i);
    }
  }

  @Test
  void aNodeThatIsFarBehindFetchesASnapshot() {
    cluster = Cluster.startThree(directory, Cluster.SMALL);
    write(0, 10);
    cluster.settle();
    String away = cluster.followers().getFirst();
    Applied seen = cluster.node(away).applied();
    cluster.stop(away);
    write(10, 150);
    awaitLogWithout(seen.index() + 1);

    RatisReplica back = cluster.start(away);
    List<Long> received = new CopyOnWriteArrayList<>();
    AutoCloseable _ = back.listen(step -> received.add(step.before().revision()));
    Set<Digest> before = cluster.hashes();
    assertThat(before).hasSize(1);
    assertThat(received).isSorted().isNotEmpty();
    assertThat(received.getFirst()).isGreaterThan(seen.state().revision());

    cluster.close();
    Cluster.NODES.forEach(cluster::start);
    assertThat(cluster.hashes()).isEqualTo(before);
  }

  /// As when a node is killed after it has fetched a snapshot and before Raft has dropped the older
  /// log.
  @Test
  void aNodeStartsWithASnapshotNewerThanItsLog() throws IOException {
    cluster = Cluster.startThree(directory, Cluster.SMALL);
    write(0, 10);
    cluster.settle();
    String away = cluster.followers().getFirst();
    long seen = cluster.node(away).applied().index();
    cluster.stop(away);
    write(10, 150);
    awaitLogWithout(seen + 1);
    awaitFinalSnapshot(cluster.node(cluster.leader()));
    Path fetched =
        snapshots(cluster.leader()).stream()
            .filter(file -> !file.toString().endsWith(".part"))
            .max(Comparator.naturalOrder())
            .orElseThrow();
    Files.copy(
        fetched, cluster.directory(away).resolve("snapshots").resolve(fetched.getFileName()));

    cluster.start(away);

    assertThat(cluster.hashes()).hasSize(1);
    write(150, 160);
    assertThat(cluster.hashes()).hasSize(1);
  }

  @Test
  void aNodeThatStartsAloneHasItsLastState() {
    cluster = Cluster.startThree(directory, Cluster.LARGE);
    write(0, 50);
    cluster.settle();
    String one = cluster.followers().getFirst();
    Applied before = cluster.node(one).applied();
    cluster.close();

    Applied after = cluster.start(one).durable();

    // An entry of Raft's own may have come while the nodes were closed.
    assertThat(after.index()).isGreaterThanOrEqualTo(before.index());
    assertThat(StateHash.of(after.state())).isEqualTo(StateHash.of(before.state()));
    assertThat(cluster.node(one).standing().leader()).isEmpty();
  }

  /// As a full disk left the file under earlier releases, at all nodes that were voting.
  @Test
  void nodesStartWithAnEmptyVoteFile() throws IOException {
    cluster = Cluster.startThree(directory, Cluster.SMALL);
    write(0, 30);
    Set<Digest> before = cluster.hashes();
    cluster.close();
    for (String node : Cluster.NODES.subList(1, 3)) {
      Files.write(vote(node), new byte[0]);
    }

    Cluster.NODES.forEach(cluster::start);

    assertThat(cluster.hashes()).isEqualTo(before);
    write(30, 40);
    assertThat(cluster.hashes()).hasSize(1);
  }

  private Path vote(String node) throws IOException {
    return LiveDirectory.find(cluster.directory(node), "raft-meta");
  }

  /// The copy holds the votes of the other node.
  @Test
  void aCopyOfAnotherNodesDirectoryIsRefused() throws IOException {
    cluster = Cluster.startThree(directory, Cluster.SMALL);
    write(0, 10);
    String lost = cluster.followers().getFirst();
    String leader = cluster.leader();
    cluster.stop(lost);
    cluster.stop(leader);
    FileTrees.delete(cluster.directory(lost));
    Directories.copy(cluster.directory(leader), cluster.directory(lost));

    assertThatThrownBy(() -> cluster.start(lost))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("belongs to node '%s' of cluster 'test', not to", leader);
    Path marker = cluster.directory(lost).resolve("holdfast-node");
    Files.writeString(marker, Files.readString(marker).replace("node=" + leader, "node=" + lost));
    assertThatThrownBy(() -> cluster.start(lost))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("its checksum does not match its content");
  }

  /// An operator may have left `initialise` or `join` in the node's configuration.
  @Test
  void refusesToInitialiseANodeThatOthersHaveSeen() throws IOException {
    cluster = Cluster.startThree(directory, Cluster.SMALL);
    write(0, 10);
    String lost = cluster.followers().getFirst();
    await().atMost(TestTimeouts.WAIT).until(() -> isKnownToAllOthers(lost));
    cluster.stop(lost);
    FileTrees.delete(cluster.directory(lost));

    assertThatThrownBy(() -> cluster.start(lost))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("holds no data of node '%s', but ", lost)
        .hasMessageContaining(" have known it to run; see 'A node that lost its data'");
    cluster.stop(cluster.leader());
    assertThatThrownBy(() -> cluster.start(lost, it -> it.mayInitialise(false).joining(true)))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(" has known it to run");
  }

  private boolean isKnownToAllOthers(String node) throws IOException {
    for (String other : Cluster.NODES) {
      Path known = cluster.directory(other).resolve("acquaintances");
      if (!other.equals(node)
          && !(Files.exists(known) && Files.readAllLines(known).contains(node))) {
        return false;
      }
    }
    return true;
  }

  private void write(int from, int to) {
    if (from == 0) {
      cluster.submit(Story.createZone(Story.ZONE));
    }
    for (int i = from; i < to; i++) {
      cluster.submit(Story.keyed("put-" + i, Story.put(Story.endpoint(i), i)));
    }
  }

  private void awaitSnapshots() {
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> Cluster.NODES.stream().noneMatch(node -> snapshots(node).isEmpty()));
  }

  /// Waits until the logs of all running nodes begin after `index`, so that a node behind it needs
  /// a snapshot.
  private void awaitLogWithout(long index) {
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> running().allMatch(node -> logBegin(node) > index));
  }

  private Stream<RatisReplica> running() {
    return cluster.all().stream();
  }

  private static long logBegin(RatisReplica replica) {
    return replica.division().getRaftLog().getStartIndex();
  }

  private List<Path> snapshots(String node) {
    try (Stream<Path> files = Files.list(cluster.directory(node).resolve("snapshots"))) {
      return new ArrayList<>(files.toList());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
