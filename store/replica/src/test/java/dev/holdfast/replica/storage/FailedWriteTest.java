package dev.holdfast.replica.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Whichever step of writing a small file fails, on a full disk or in a power cut, the file has its
/// old content or all of the new one, and the node's directory opens again.
class FailedWriteTest {

  private static final UUID GROUP = new UUID(1, 2);
  private static final DirectoryOwner MEMBERSHIP =
      new DirectoryOwner("c", "n1", new TreeMap<>(Map.of("n1", "127.0.0.1:1")));

  @TempDir Path temporary;

  /// Writes the `n`-th content of a file.
  @FunctionalInterface
  private interface Write {
    void write(NodeDirectory directory, int n) throws IOException;
  }

  private static final Map<String, Write> WRITES =
      Map.of(
          "raft-meta", (directory, n) -> directory.votes().write(new VoteFile.Vote(n, "n" + n)),
          "start", (directory, _) -> directory.countStart(),
          "members", (directory, n) -> directory.members().write(known(n)),
          "acquaintances", (directory, n) -> directory.knownPeers().add(List.of("n" + n)),
          "seen-members", FailedWriteTest::see);

  private static void see(NodeDirectory directory, int n) {
    directory.seenMembers().note("n2", new DirectoryState(n, "id", n, n));
  }

  private static MembersFile.Known known(int n) {
    Member member = new Member("n1", "h:" + n, "h:1", "h:1", "h:1");
    return new MembersFile.Known(n, Configuration.of(new TreeMap<>(Map.of("n1", member))));
  }

  static Stream<String> files() {
    return WRITES.keySet().stream().sorted();
  }

  @ParameterizedTest
  @MethodSource("files")
  void aFailedWriteLeavesASmallFileComplete(String name) throws IOException {
    Write write = WRITES.get(name);
    initialise();
    try (NodeDirectory directory = open()) {
      write.write(directory, 1);
    }
    int n = 2;
    for (String step : FailingDisk.steps()) {
      for (boolean powerCut : new boolean[] {false, true}) {
        Path file = find(name).orElseThrow();
        String before = new SmallFile(file).read();
        failedWrite(write, n++, name, step, powerCut);

        String after = new SmallFile(file).read();
        if (step.equals("SYNC_NAME")) {
          assertThat(after).as(step).isNotEqualTo(before).isNotEmpty();
        } else {
          assertThat(after).as(step).isEqualTo(before);
        }
        assertThat(Files.exists(file.resolveSibling(name + ".part")))
            .as(step)
            .isEqualTo(powerCut && !step.equals("CREATE") && !step.equals("SYNC_NAME"));
        open().close();
      }
    }
  }

  private void failedWrite(Write write, int n, String name, String step, boolean powerCut)
      throws IOException {
    try (NodeDirectory directory = open();
        FailingDisk disk =
            powerCut ? FailingDisk.powerCutAt(step, name) : FailingDisk.fullAt(step, name)) {
      try {
        write.write(directory, n);
      } catch (IOException | FailingDisk.PowerCut expected) {
        // The test checks the files that are left.
      }
      assertThat(disk.failures()).isEqualTo(1);
    }
  }

  /// These files only exist or not; their content is never replaced.
  @ParameterizedTest
  @MethodSource("notes")
  void aFailedNoteLeavesTheDirectoryUnchanged(String name) throws IOException {
    initialise();
    for (String step : FailingDisk.steps().subList(0, 4)) {
      try (NodeDirectory directory = open();
          FailingDisk _ = FailingDisk.fullAt(step, name)) {
        assertThatThrownBy(() -> note(directory, name)).hasMessage("No space left on device");
      }
      open().close();
    }
    try (NodeDirectory directory = open()) {
      note(directory, name);
    }
    assertThatThrownBy(this::open).isInstanceOf(StorageException.class);
  }

  static Stream<String> notes() {
    return Stream.of("removed", "out-of-service");
  }

  private static void note(NodeDirectory directory, String name) throws IOException {
    if (name.equals("removed")) {
      directory.markRemoved();
    } else {
      directory.markOutOfService("of a test");
    }
  }

  private Optional<Path> find(String name) throws IOException {
    try (Stream<Path> files = Files.walk(temporary)) {
      return files.filter(file -> file.endsWith(name)).findFirst();
    }
  }

  private void initialise() throws IOException {
    try (NodeDirectory directory = open()) {
      directory.prepareVotes(Optional.empty());
      directory.markInitialised();
    }
  }

  private NodeDirectory open() {
    return NodeDirectory.open(temporary, GROUP, MEMBERSHIP, true);
  }
}
