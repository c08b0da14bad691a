package dev.holdfast.chaos.disk;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The Raft log file that a node writes to, and the effect of a power cut on it.
public record LogFile(Path path) {

  private static final int HEADER_BYTES = 8;
  private static final int SECTOR_BYTES = 512;

  private static final Pattern FILE =
      Pattern.compile("log_(inprogress_(?<open>\\d+)|(?<closed>\\d+)-\\d+)");

  public static LogFile of(Path dataDirectory) throws IOException {
    try (Stream<Path> files = Files.walk(dataDirectory.resolve("raft"))) {
      return new LogFile(
          files
              .filter(file -> file.getFileName().toString().startsWith("log_inprogress"))
              .max(Comparator.comparingLong(LogFile::first))
              .orElseThrow());
    }
  }

  private static long first(Path file) {
    String name = file.getFileName().toString();
    return Long.parseLong(name.substring(name.lastIndexOf('_') + 1));
  }

  /// The first index in a node's log; a node without a log starts at the beginning.
  public static long beginning(Path dataDirectory) throws IOException {
    try (Stream<Path> files = Files.walk(dataDirectory.resolve("raft"))) {
      return files
          .map(file -> FILE.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .mapToLong(name ->
              Long.parseLong(
                  name.group("open") == null ? name.group("closed") : name.group("open")))
          .min()
          .orElse(0);
    } catch (UncheckedIOException renamed) {
      // The file was removed after the directory was listed.
      return 0;
    }
  }

  /// Bytes that were written and not synced when the calls end.
  static long unsynchronised(List<FileCall> calls) {
    long pending = 0;
    for (FileCall call : calls) {
      switch (call.what()) {
        case WRITE -> pending += call.bytes();
        case SYNC_BEGUN -> {}
        case SYNC -> pending = 0;
      }
    }
    return pending;
  }

  /// The offset after the last entry; zeros follow. An entry is its length as a varint, its data,
  /// and four bytes of checksum.
  public int end() throws IOException {
    byte[] bytes = Files.readAllBytes(path);
    int end = HEADER_BYTES;
    while (end < bytes.length && bytes[end] != 0) {
      CodedInputStream in =
          CodedInputStream.newInstance(bytes, end, Math.min(5, bytes.length - end));
      int length = in.readRawVarint32();
      end += in.getTotalBytesRead() + length + Integer.BYTES;
    }
    return end;
  }

  /// Removes the last bytes, as if the disk had never received them.
  public void lose(long bytes) throws IOException {
    int end = end();
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.allocate((int) bytes), end - bytes);
    }
  }

  /// Removes a random selection of the sectors of the last bytes, and at least one. A disk may
  /// store the sectors of a write in any order until its sync returns.
  ///
  /// @param bytes more than 0
  /// @return the number of bytes that were removed
  public long loseSectors(long bytes, RandomGenerator random) throws IOException {
    int end = end();
    List<Long> starts = new ArrayList<>();
    for (long from = end - bytes; from < end; from = nextSector(from)) {
      starts.add(from);
    }
    long lost = 0;
    int certain = random.nextInt(starts.size());
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
      for (int i = 0; i < starts.size(); i++) {
        if (i == certain || random.nextBoolean()) {
          long from = starts.get(i);
          int length = (int) (Math.min(nextSector(from), end) - from);
          lost += channel.write(ByteBuffer.allocate(length), from);
        }
      }
    }
    return lost;
  }

  private static long nextSector(long offset) {
    return (offset / SECTOR_BYTES + 1) * SECTOR_BYTES;
  }

  /// The file with the index up to which the node has synced its log.
  Path syncedMark() {
    return path.resolveSibling("synced");
  }

  public void flip(int at) throws IOException {
    try (FileChannel channel =
        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer one = ByteBuffer.allocate(1);
      channel.read(one, at);
      one.put(0, (byte) (one.get(0) ^ 4));
      channel.write(one.flip(), at);
    }
  }
}
