package dev.holdfast.replica.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.StorageException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: a log segment is refused, or Raft reads the same entries in it as the check. Applied
/// entries are never cut off, and a copy of the original file is kept.
class LogSegmentFuzzTest {

  private static final SizeInBytes MAX = SizeInBytes.valueOf("1MB");

  @TempDir Path directory;

  /// The first byte of an input is the last entry that the node has applied.
  static Stream<byte[]> segments() {
    byte[] three = segment(3);
    return Stream.of(
            new byte[0],
            LogFrames.HEADER,
            segment(1),
            three,
            Arrays.copyOf(three, three.length + 64),
            Arrays.copyOf(three, three.length - 3),
            Arrays.copyOf(Arrays.copyOf(three, three.length - 3), three.length + 64))
        .flatMap(segment -> Stream.of(0, 2).map(applied -> prefixed(applied, segment)));
  }

  @MethodSource("segments")
  @FuzzTest
  void readsASegmentAsRaftDoesOrRejectsIt(byte[] input) throws IOException {
    if (input.length == 0) {
      return;
    }
    long applied = input[0] % 4 - 1L;
    byte[] octets = Arrays.copyOfRange(input, 1, input.length);
    Path file = directory.resolve("log_inprogress_0");
    Path copy = directory.resolve("torn-log_inprogress_0");
    Files.deleteIfExists(copy);
    Files.write(file, octets);

    Optional<LogCheck.Extent> extent;
    try {
      extent = run(applied);
    } catch (StorageException refused) {
      assertThat(refused.getMessage()).contains(file.toString());
      assertThat(Files.readAllBytes(file)).isEqualTo(octets);
      return;
    }

    long last = extent.map(LogCheck.Extent::last).orElse(-1L);
    byte[] kept = Files.readAllBytes(file);
    assertThat(Arrays.copyOf(octets, kept.length)).isEqualTo(kept);
    if (kept.length < octets.length) {
      assertThat(last).isGreaterThanOrEqualTo(applied);
      assertThat(Files.readAllBytes(copy)).isEqualTo(octets);
    }
    assertThat(run(applied)).isEqualTo(extent);
    assertThat(Files.readAllBytes(file)).isEqualTo(kept);
    if (new LogFrames(kept).hasHeader()) {
      assertThat(readByRaft(file)).isEqualTo(LongStream.rangeClosed(0, last).boxed().toList());
    }
  }

  private Optional<LogCheck.Extent> run(long applied) {
    return LogCheck.run(
        directory,
        applied < 0 ? Optional.empty() : Optional.of(new LogPosition(1, applied)),
        OptionalLong.of(-1));
  }

  private static List<Long> readByRaft(Path file) throws IOException {
    List<Long> indices = new ArrayList<>();
    LogSegment.readSegmentFile(
        file.toFile(),
        LogSegmentPath.matchLogSegment(file).getStartEnd(),
        MAX,
        CorruptionPolicy.EXCEPTION,
        null,
        entry -> indices.add(entry.getIndex()));
    return indices;
  }

  private static byte[] segment(int entries) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(LogFrames.HEADER);
    for (int index = 0; index < entries; index++) {
      out.writeBytes(frame(index));
    }
    return out.toByteArray();
  }

  private static byte[] frame(int index) {
    ByteString data = ByteString.copyFromUtf8("entry " + index);
    byte[] entry =
        LogEntryProto.newBuilder()
            .setTerm(1)
            .setIndex(index)
            .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(data))
            .build()
            .toByteArray();
    byte[] body = prefixed(entry.length, entry);
    CRC32C crc = new CRC32C();
    crc.update(body);
    return ByteBuffer.allocate(body.length + Integer.BYTES)
        .put(body)
        .putInt((int) crc.getValue())
        .array();
  }

  private static byte[] prefixed(int octet, byte[] rest) {
    return ByteBuffer.allocate(1 + rest.length).put((byte) octet).put(rest).array();
  }
}
