package dev.holdfast.replica.ratis;

import dev.holdfast.replica.storage.NodeDirectory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/// Stores the index up to which the log is synced, so that [LogCheck] never takes the loss of these
/// entries for an interrupted write.
///
/// The mark is written after each sync of the log and before the acknowledgement. A second sync
/// would slow down every change, so the mark is synced only when it is lowered. It is therefore
/// exact after the end of a process, may be too low after a power cut, and is never too high.
///
/// The checksum covers the id of the node's start. A release that does not maintain the mark counts
/// its starts too, and thereby makes an existing mark invalid.
final class SyncedMark implements AutoCloseable {

  private static final String NAME = "synced";
  private static final int BYTES = Long.BYTES + Integer.BYTES;

  /// An interrupted thread would close a `FileChannel`, and Ratis interrupts its threads.
  private final RandomAccessFile file;

  private final byte[] start;

  private SyncedMark(RandomAccessFile file, byte[] start) {
    this.file = file;
    this.start = start;
  }

  /// Opens the mark for writing. The directory must have counted the current start.
  static SyncedMark open(NodeDirectory directory) throws IOException {
    byte[] start = start(directory);
    return new SyncedMark(new RandomAccessFile(path(directory).toFile(), "rw"), start);
  }

  /// The mark that the last run of the node has left; empty if that run has left none, or the file
  /// is damaged.
  static OptionalLong read(NodeDirectory directory) throws IOException {
    if (directory.isNew() || !Files.exists(path(directory))) {
      return OptionalLong.empty();
    }
    byte[] found = Arrays.copyOf(Files.readAllBytes(path(directory)), BYTES);
    long index = ByteBuffer.wrap(found).getLong();
    return Arrays.equals(found, encode(index, start(directory)))
        ? OptionalLong.of(index)
        : OptionalLong.empty();
  }

  private static Path path(NodeDirectory directory) {
    return directory.raftCurrent().resolve(NAME);
  }

  /// The content of the file that counts the starts, which has a random id for each start.
  private static byte[] start(NodeDirectory directory) throws IOException {
    Path start = directory.raft().resolveSibling("start");
    return Files.exists(start) ? Files.readAllBytes(start) : new byte[0];
  }

  private static byte[] encode(long index, byte[] start) {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(index);
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), 0, Long.BYTES);
    crc.update(start);
    return bytes.putInt((int) crc.getValue()).array();
  }

  void write(long index) throws IOException {
    file.seek(0);
    file.write(encode(index, start));
  }

  void force() throws IOException {
    file.getFD().sync();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
