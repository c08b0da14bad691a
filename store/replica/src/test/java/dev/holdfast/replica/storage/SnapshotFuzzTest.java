package dev.holdfast.replica.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.Story;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: a snapshot file with a wrong digest is refused. A file with a right digest is refused too,
/// or survives a round trip.
class SnapshotFuzzTest {

  private static final LogPosition AT = new LogPosition(3, 17);

  @TempDir Path temporary;

  /// Files without their digests, which the test adds.
  static Stream<byte[]> files() {
    return Stream.of(State.EMPTY, Story.withEndpoints(1), Story.withSomeOfEverything())
        .map(SnapshotFuzzTest::file);
  }

  private static byte[] file(State state) {
    try {
      Path directory = Files.createTempDirectory("holdfast-snapshots");
      try {
        return written(directory, new SnapshotDirectory.Content(header(), state));
      } finally {
        Files.delete(directory);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static SnapshotHeader header() {
    return new SnapshotHeader(1, "c", AT, new TreeMap<>(Map.of("n1", "127.0.0.1:1")));
  }

  /// The bytes of a file with this content, without the digest.
  private static byte[] written(Path directory, SnapshotDirectory.Content content)
      throws IOException {
    Path file = directory.resolve("written");
    SnapshotFile.write(file, content.header(), content.state(), WritePace.hurried());
    byte[] octets = Files.readAllBytes(file);
    Files.delete(file);
    return Arrays.copyOf(octets, octets.length - Digest.OCTETS);
  }

  @MethodSource("files")
  @FuzzTest
  void readsTheWrittenStateOrRejectsTheFile(byte[] octets) throws IOException {
    SnapshotDirectory directory = SnapshotDirectory.open(temporary.resolve("snapshots"), "c");
    Snapshot snapshot = new Snapshot(temporary.resolve("snapshot-0000000000000000017-3"), AT);
    byte[] digest = Digest.ofContent(octets).toBytes();

    digest[octets.length % Digest.OCTETS] ^= 1;
    write(snapshot, octets, digest);
    assertThat(refusal(directory, snapshot)).isInstanceOf(DamagedSnapshotException.class);

    digest[octets.length % Digest.OCTETS] ^= 1;
    write(snapshot, octets, digest);
    if (refusal(directory, snapshot) == null) {
      SnapshotDirectory.Content content = directory.content(snapshot);
      write(
          snapshot,
          written(temporary, content),
          Digest.ofContent(written(temporary, content)).toBytes());
      assertThat(directory.content(snapshot)).isEqualTo(content);
    }
  }

  private static void write(Snapshot snapshot, byte[] octets, byte[] digest) throws IOException {
    byte[] whole = Arrays.copyOf(octets, octets.length + digest.length);
    System.arraycopy(digest, 0, whole, octets.length, digest.length);
    Files.write(snapshot.file(), whole);
  }

  /// The reason of a refusal; null if the file is accepted.
  private static StorageException refusal(SnapshotDirectory directory, Snapshot snapshot) {
    try {
      directory.content(snapshot);
      return null;
    } catch (StorageException refused) {
      assertThat(refused.getMessage()).contains(snapshot.file().toString());
      return refused;
    }
  }
}
