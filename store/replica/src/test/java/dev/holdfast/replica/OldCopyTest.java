package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.file.FileTrees;
import dev.holdfast.replica.clock.MemberClocks;
import dev.holdfast.replica.status.MemberStatusClient;
import dev.holdfast.replica.storage.KnownNodeIds;
import dev.holdfast.replica.storage.SeenDirectoryStates;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node restored from an earlier copy of its own directory lacks votes and acknowledged entries.
/// It does not start if another member has seen a later state of the directory.
@Tag("thorough")
class OldCopyTest {

  @TempDir Path directory;
  private Cluster cluster;
  private String node;

  @BeforeEach
  void start() {
    cluster = Cluster.startThree(directory, Cluster.LARGE);
    cluster.submit(Story.createZone(Story.ZONE));
    cluster.settle();
    node = cluster.followers().getFirst();
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  /// Nothing was written after the copy, and the other members had no time to ask.
  @Test
  void aCopyOfAnEarlierStartIsRefused() throws IOException {
    cluster.stop(node);
    Directories.copy(cluster.directory(node), directory.resolve("copy"));
    cluster.start(node);
    cluster.stop(node);

    putBack();

    assertThatThrownBy(() -> cluster.start(node))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("is an old copy of that of node '%s': it holds start 1 ", node)
        .hasMessageContaining(" has seen start 2 ")
        .hasMessageContaining("see 'A node that lost its data'");
  }

  /// Two nodes that continue from one copy both count the same start.
  @Test
  void aCopyWithAnEqualNumberOfStartsIsRefused() throws IOException {
    cluster.stop(node);
    Directories.copy(cluster.directory(node), directory.resolve("copy"));
    cluster.start(node);
    cluster.close();
    Directories.copy(cluster.directory(node), directory.resolve("newest"));
    putBack();
    cluster.start(node);
    cluster.close();
    Cluster.NODES.stream().filter(it -> !it.equals(node)).forEach(cluster::start);

    assertThatThrownBy(() -> cluster.start(node))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("it holds start 2 ")
        .hasMessageContaining(" has seen start 2 ");

    FileTrees.delete(cluster.directory(node));
    Directories.copy(directory.resolve("newest"), cluster.directory(node));
    cluster.start(node);
    assertThat(cluster.hashes()).hasSize(1);
  }

  /// At its start no member answers that has seen a later one, as when all nodes start together.
  @Test
  void detectsACopyWhenAnotherMemberAnswersLater() throws IOException {
    cluster.stop(node);
    Directories.copy(cluster.directory(node), directory.resolve("copy"));
    cluster.start(node);
    cluster.close();
    putBack();

    cluster.start(node);
    cluster.start(Cluster.NODES.stream().filter(it -> !it.equals(node)).findFirst().orElseThrow());

    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> cluster.halts.stream().anyMatch(it -> it.contains("is an old copy")));
    cluster.halts.clear();
    cluster.stop(node);
    assertThatThrownBy(() -> cluster.start(node))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("took itself out of service, because data directory");
  }

  /// As a snapshot of a virtual machine leaves it, which is made while the node runs.
  @Test
  void aCopyWithAShorterLogIsRefused() throws IOException {
    Directories.copy(cluster.directory(node), directory.resolve("copy"));
    for (int i = 0; i < 10; i++) {
      cluster.submit(Story.put(Story.endpoint(i), i));
    }
    long index = cluster.settle();
    awaitSeen(index);
    cluster.stop(node);

    putBack();

    assertThatThrownBy(() -> cluster.start(node))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("is an old copy")
        .hasMessageContaining("it holds start 1 ")
        .hasMessageContaining(" has seen start 1 ");
  }

  /// Waits until all other members have stored that the node's log counts up to `index`.
  private void awaitSeen(long index) throws IOException {
    Map<String, String> others = new TreeMap<>();
    Cluster.NODES.forEach(it -> others.put(it, cluster.member(it).raft()));
    others.remove(node);
    Path own = directory.resolve("asks");
    try (SeenDirectoryStates seen = SeenDirectoryStates.read(own);
        MemberStatusClient caller =
            new MemberStatusClient(
                cluster.config(node),
                KnownNodeIds.read(own),
                seen,
                new MemberClocks(
                    node, InstantSource.system(), System::nanoTime, () -> Set.of(node)))) {
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() ->
              caller.ask(others, 0).values().stream()
                      .filter(answer -> answer.getSeen().getIndex() >= index)
                      .count()
                  == others.size());
    }
  }

  private void putBack() throws IOException {
    FileTrees.delete(cluster.directory(node));
    Directories.copy(directory.resolve("copy"), cluster.directory(node));
  }
}
