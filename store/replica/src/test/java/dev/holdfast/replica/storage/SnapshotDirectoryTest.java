package dev.holdfast.replica.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Story;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A snapshot is the state that was written, or it is refused.
class SnapshotDirectoryTest {

  @TempDir Path temporary;
  private SnapshotDirectory directory;
  private final State state = Story.withSomeOfEverything();

  @BeforeEach
  void open() {
    directory = SnapshotDirectory.open(temporary.resolve("snapshots"), "c");
  }

  private Snapshot write(String cluster, long term, long index) throws IOException {
    return write(Formats.NEWEST, cluster, term, index);
  }

  private Snapshot write(int format, String cluster, long term, long index) throws IOException {
    return directory.write(
        new SnapshotHeader(
            format,
            cluster,
            new LogPosition(term, index),
            new TreeMap<>(Map.of("n1", "127.0.0.1:1"))),
        state,
        WritePace.throttled());
  }

  @Test
  void aSnapshotHoldsTheStateThatWasWritten() throws IOException {
    Snapshot written = write("c", 3, 17);

    assertThat(directory.newest()).contains(written);
    assertThat(directory.content(written).state().with(Rules.NEWEST)).isEqualTo(state);
  }

  @Test
  void theSmallestSnapshotIsWhole() throws IOException {
    SnapshotHeader header =
        new SnapshotHeader(Formats.NEWEST, "c", new LogPosition(1, 1), new TreeMap<>());

    Snapshot written = directory.write(header, State.EMPTY, WritePace.hurried());

    assertThat(directory.content(written).header()).isEqualTo(header);
  }

  @Test
  void listsTheNewestFirstAndDeletesOldOnes() throws IOException {
    for (long index : new long[] {5, 100, 20}) {
      write("c", 1, index);
    }
    assertThat(directory.newestFirst())
        .extracting(it -> it.at().index())
        .containsExactly(100L, 20L, 5L);

    directory.keepNewest(1, Set.of(5L));
    assertThat(directory.newestFirst()).extracting(it -> it.at().index()).containsExactly(100L, 5L);

    directory.keepNewest(1, Set.of());
    assertThat(directory.newestFirst()).extracting(it -> it.at().index()).containsExactly(100L);
  }

  @ParameterizedTest
  @CsvSource({
    "8, digest is [0-9a-f]{64} where [0-9a-f]{64}",
    "9, CRC is [0-9a-f]{8} where [0-9a-f]{8}"
  })
  void detectsEveryDamagedOctet(int format, String mismatch) throws IOException {
    Snapshot written = write(format, "c", 3, 17);
    byte[] whole = Files.readAllBytes(written.file());
    for (int at = 0; at < whole.length; at += 53) {
      byte[] damaged = whole.clone();
      damaged[at] ^= 1;
      Files.write(written.file(), damaged);
      assertThatThrownBy(() -> directory.content(written).state())
          .isInstanceOf(DamagedSnapshotException.class)
          .hasMessageMatching(
              "snapshot .*snapshot-0000000000000000017-3 is damaged: "
                  + (at == 0 ? "it does not begin as one" : "its " + mismatch + " is expected"));
    }
  }

  @Test
  void aTruncatedFileIsRefused() throws IOException {
    Snapshot written = write("c", 3, 17);
    byte[] whole = Files.readAllBytes(written.file());
    for (int length : new int[] {0, 20, 100, whole.length - 1}) {
      Files.write(written.file(), java.util.Arrays.copyOf(whole, length));
      assertThatThrownBy(() -> directory.content(written).state())
          .isInstanceOf(DamagedSnapshotException.class);
    }
  }

  @Test
  void anotherClustersSnapshotIsRefused() throws IOException {
    Snapshot other = write("d", 3, 17);

    assertThatThrownBy(() -> directory.content(other).state())
        .isInstanceOf(StorageException.class)
        .isNotInstanceOf(DamagedSnapshotException.class)
        .hasMessageContaining("is of cluster 'd', and this node is of 'c'");
  }

  @Test
  void removesUnfinishedSnapshots() throws IOException {
    Path part = temporary.resolve("snapshots/snapshot-0000000000000000018-3.part");
    Files.writeString(part, "half");

    open();

    assertThat(part).doesNotExist();
    assertThat(directory.newest()).isEmpty();
  }

  @Test
  void adoptsOnlyCompleteSnapshots() throws IOException {
    LogPosition at = new LogPosition(3, 17);
    Snapshot theirs = write("c", 3, 17);
    byte[] whole = Files.readAllBytes(theirs.file());
    Files.delete(theirs.file());

    Files.write(directory.partFor(at), java.util.Arrays.copyOf(whole, whole.length - 1));
    assertThatThrownBy(() -> directory.adopt(directory.partFor(at), at))
        .isInstanceOf(DamagedSnapshotException.class);
    assertThat(directory.newest()).isEmpty();
    assertThat(directory.partFor(at)).doesNotExist();

    Files.write(directory.partFor(at), whole);
    assertThat(
            directory
                .content(directory.adopt(directory.partFor(at), at))
                .state()
                .with(Rules.NEWEST))
        .isEqualTo(state);
  }

  @Test
  void refusesASnapshotOfAnotherPosition() throws IOException {
    LogPosition asked = new LogPosition(3, 18);
    Snapshot theirs = write("c", 3, 17);
    Files.move(theirs.file(), directory.partFor(asked));

    assertThatThrownBy(() -> directory.adopt(directory.partFor(asked), asked))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("is of index 17 of term 3 where index 18 of term 3 was asked for");
  }
}
