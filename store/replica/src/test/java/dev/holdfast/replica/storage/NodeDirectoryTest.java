package dev.holdfast.replica.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.testing.LogLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A directory is used only by its own node, and never initialised twice.
class NodeDirectoryTest {

  private static final UUID GROUP = new UUID(1, 2);

  @TempDir Path temporary;

  private Path data() {
    return temporary.resolve("deep/data");
  }

  private static DirectoryOwner member(String cluster, String node, String address) {
    return new DirectoryOwner(
        cluster, node, new TreeMap<>(Map.of("n1", address, "n2", "127.0.0.1:2")));
  }

  private NodeDirectory open(DirectoryOwner membership, boolean mayInitialise) {
    return NodeDirectory.open(data(), GROUP, membership, mayInitialise);
  }

  private NodeDirectory open() {
    return open(member("c", "n1", "127.0.0.1:1"), true);
  }

  /// Does what Raft does before it asks for the marker.
  private void initialise() throws IOException {
    try (NodeDirectory directory = open()) {
      directory.prepareVotes(Optional.empty());
      directory.markInitialised();
    }
  }

  @Test
  void anInitialisedDirectoryOpensAgain() throws IOException {
    initialise();

    open().close();
    open(member("c", "n1", "127.0.0.1:1"), false).close();
  }

  @Test
  void warnsIfADirectoryWithDataMayStillBeInitialised() throws IOException {
    try (LogLines log = LogLines.of(NodeDirectory.class.getName())) {
      initialise();
      open(member("c", "n1", "127.0.0.1:1"), false).close();
      assertThat(log.lines()).isEmpty();

      open().close();
      assertThat(log.lines())
          .singleElement()
          .asString()
          .contains("'initialise' or 'join' is still set");
    }
  }

  @Test
  void keepsOtherUsersOutOfNewAndOldDirectories() throws IOException {
    open().close();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data())))
        .isEqualTo("rwx------");

    Files.setPosixFilePermissions(data(), PosixFilePermissions.fromString("rwxr-xr-x"));
    open().close();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data())))
        .isEqualTo("rwx------");
  }

  @Test
  void anEmptyDirectoryIsRefusedUnlessItMayBeInitialised() {
    assertThatThrownBy(() -> open(member("c", "n1", "127.0.0.1:1"), false))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("holds no data of node 'n1', and it may not be initialised")
        .hasMessageContaining("if this one has, see 'A node that lost its data'");
  }

  @Test
  void anInitialisedDirectoryWithoutItsRaftDataIsRefused() throws IOException {
    initialise();
    try (NodeDirectory directory = open()) {
      Files.delete(directory.raftCurrent().resolve("raft-meta"));
    }

    assertThatThrownBy(this::open)
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("node 'n1' has run with data directory")
        .hasMessageContaining("is gone; restore it from this node's own disk");
  }

  @Test
  void aLogWithoutItsMarkerIsRefused() throws IOException {
    initialise();
    try (NodeDirectory directory = open()) {
      Files.createFile(directory.raftCurrent().resolve("log_inprogress_0"));
    }
    Files.delete(data().resolve("holdfast-node"));

    assertThatThrownBy(this::open)
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("holds a Raft log but its marker holdfast-node is gone");
  }

  @Test
  void aNodeStartsAgainIfItsMarkerWasNotWritten() throws IOException {
    try (NodeDirectory directory = open()) {
      directory.prepareVotes(Optional.empty());
    }

    open().close();
  }

  @Test
  void anotherNodesOrClustersDirectoryIsRefused() throws IOException {
    initialise();

    for (DirectoryOwner other :
        new DirectoryOwner[] {member("c", "n2", "127.0.0.1:1"), member("d", "n1", "127.0.0.1:1")}) {
      assertThatThrownBy(() -> open(other, true))
          .isInstanceOf(StorageException.class)
          .hasMessageContaining(
              "belongs to node 'n1' of cluster 'c', not to node '%s' of cluster '%s'",
              other.node(), other.cluster());
    }
  }

  @Test
  void membersOfTheConfigurationCountAtTheFirstStartOnly() throws IOException {
    initialise();

    open(member("c", "n1", "127.0.0.1:9"), false).close();
  }

  @Test
  void aRemovedNodeDoesNotStartAgain() throws IOException {
    initialise();
    try (NodeDirectory directory = open()) {
      directory.markRemoved();
    }

    assertThatThrownBy(this::open)
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(
            "node 'n1' was removed from cluster 'c', and its id cannot be reused");
  }

  @Test
  void aDirectoryInUseIsRefused() throws IOException {
    try (NodeDirectory _ = open()) {
      assertThatThrownBy(this::open)
          .isInstanceOf(StorageException.class)
          .hasMessageContaining("is in use by another process");
    }
    open().close();
  }

  @Test
  void anUnreadableMarkerIsRefused() throws IOException {
    initialise();
    Files.writeString(data().resolve("holdfast-node"), "format=9\n");

    assertThatThrownBy(this::open)
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("its format is 9, and this software reads 1 and 2 only");
  }

  @Test
  void theFirstSnapshotWithACrcKeepsEarlierReleasesOut() throws IOException {
    initialise();
    Path marker = data().resolve(NodeDirectory.MARKER);

    writeSnapshot(Feature.SNAPSHOT_CRCS.format() - 1);
    assertThat(marker).content().contains("format=1\n");
    writeSnapshot(Feature.SNAPSHOT_CRCS.format());
    assertThat(marker).content().contains("format=2\n", "node=n1\n");
    open().close();
  }

  private void writeSnapshot(int format) throws IOException {
    try (NodeDirectory directory = open()) {
      SnapshotHeader header =
          new SnapshotHeader(format, "c", new LogPosition(1, format), new TreeMap<>());
      directory.snapshots().write(header, State.EMPTY, WritePace.hurried());
    }
  }

  @Test
  void theMarkerCanHoldAnyNames() throws IOException {
    DirectoryOwner odd =
        new DirectoryOwner(
            "my cluster = ü", "node one", new TreeMap<>(Map.of("node one", "[::1]:7001")));
    try (NodeDirectory directory = open(odd, true)) {
      directory.prepareVotes(Optional.empty());
      directory.markInitialised();
    }

    open(odd, false).close();
    assertThat(Files.readString(data().resolve("holdfast-node"))).contains("do not edit");
  }
}
