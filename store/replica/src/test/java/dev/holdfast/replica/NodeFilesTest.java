package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.storage.FailingDisk;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.testing.Elections;
import dev.holdfast.testing.LiveDirectory;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The manual lists every file of a node's directory. A failed write of one of them may stop the
/// node, but never prevents its next start.
@Tag("thorough")
class NodeFilesTest {

  private static final Path MANUAL = Path.of("../../docs/reference/cluster.md");

  /// Files that exist only after a failure, or after a node has left service.
  private static final List<String> RARE =
      List.of(
          "removed",
          "out-of-service",
          "own-addresses",
          "**.part",
          "**.damaged",
          "raft/*/current/raft-meta.conf.outdated",
          "raft/*/current/torn-log_*",
          "raft/*/current/log_*-*");

  @TempDir Path directory;
  private Cluster cluster;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void theManualListsTheFilesOfANodesDirectory() throws IOException {
    cluster = Cluster.startThree(directory, Cluster.SMALL);
    write(30);
    Path data = cluster.directory("n1");
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() ->
            Files.exists(data.resolve("seen-members"))
                && Files.exists(data.resolve("acquaintances"))
                && files(data).stream().anyMatch(file -> file.toString().contains("snapshot-")));
    List<Path> real = files(data);
    List<String> listed = listed();

    assertThat(listed).containsAll(RARE);
    assertThat(real).allMatch(file -> listed.stream().anyMatch(name -> matches(name, file)));
    assertThat(listed.stream().filter(name -> !RARE.contains(name)))
        .allMatch(name -> real.stream().anyMatch(file -> matches(name, file)));
  }

  private static boolean matches(String name, Path file) {
    return FileSystems.getDefault().getPathMatcher("glob:" + name).matches(file);
  }

  /// The names before the colon of each item of the lists.
  private static List<String> listed() throws IOException {
    return Files.readAllLines(MANUAL).stream()
        .dropWhile(line -> !line.equals("## The files of a data directory"))
        .skip(1)
        .takeWhile(line -> !line.startsWith("#"))
        .filter(line -> line.startsWith("- `"))
        .flatMap(line -> Stream.of(line.substring(3, line.indexOf("`:")).split("`, `")))
        .toList();
  }

  private static List<Path> files(Path data) throws IOException {
    return LiveDirectory.files(data).stream().map(data::relativize).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"holdfast-node", "raft-meta", "start", "members"})
  void aNodeWhoseWriteFailedStartsAgain(String file) throws IOException {
    boolean first = file.equals("holdfast-node");
    cluster = Cluster.unstarted(directory, List.of("n1"));
    Optional<Applied> before = Optional.empty();
    if (!first) {
      cluster.start("n1");
      write(5);
      before = Optional.of(cluster.node("n1").applied());
      cluster.stop("n1");
    }

    try (FailingDisk disk = FailingDisk.fullAt("WRITE", file)) {
      startOnAFullDisk();
      await().atMost(TestTimeouts.WAIT).until(() -> disk.failures() > 0);
      cluster.close();
    }
    cluster.start("n1");

    before.ifPresent(it ->
        assertThat(StateHash.of(cluster.node("n1").applied().state()))
            .isEqualTo(StateHash.of(it.state())));
    write(5);
  }

  private void startOnAFullDisk() {
    try {
      // An election writes the term and the members.
      Elections.expireTimeout(cluster.start("n1").division());
    } catch (StorageException refused) {
      assertThat(refused).hasMessageContaining("No space left on device");
    }
  }

  private void write(int changes) {
    cluster.submit(Story.createZone(Story.ZONE));
    for (int i = 0; i < changes; i++) {
      cluster.submit(Story.put(Story.endpoint(i), i));
    }
  }
}
