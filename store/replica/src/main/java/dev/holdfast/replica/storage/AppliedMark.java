package dev.holdfast.replica.storage;

import dev.holdfast.file.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// Stores the index of the last applied log entry. A leader would report the commit index again;
/// the mark is for a node that starts without one: up to here the log is known to be committed, so
/// the node may answer what it answered before it stopped.
///
/// It is written after every entry, so a killed process loses none of it. [#force] syncs it against
/// a power cut. It is never ahead of the applied state.
///
/// The file has two slots, written in turn: a failed or torn write spoils one, and the other holds
/// the position before. Earlier releases read and write the first slot only.
public final class AppliedMark implements AutoCloseable {

  private static final int OCTETS = Long.BYTES + Long.BYTES + Integer.BYTES;

  /// Slots lie in different blocks of the disk, which it writes each as a whole.
  private static final int SLOT_DISTANCE = 4096;

  private static final int SLOTS = 2;

  private final FileChannel channel;
  private final Optional<LogPosition> before;
  private final Instant writtenAt;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(OCTETS);
  private int next;

  private AppliedMark(FileChannel channel, Instant writtenAt) throws IOException {
    this.channel = channel;
    this.writtenAt = writtenAt;
    Optional<LogPosition> first = read(0);
    Optional<LogPosition> second = read(1);
    this.before =
        Stream.of(first, second)
            .flatMap(Optional::stream)
            .max(Comparator.comparingLong(LogPosition::index));
    this.next = before.isPresent() && before.equals(first) ? 1 : 0;
  }

  public static AppliedMark open(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    AtomicFile.syncDirectory(file.getParent());
    return new AppliedMark(channel, Files.getLastModifiedTime(file).toInstant());
  }

  /// The mark when the file was opened; empty if the file is new or both slots are torn.
  public Optional<LogPosition> before() {
    return before;
  }

  /// When that was written: this node was in touch with its cluster then.
  public Instant writtenAt() {
    return writtenAt;
  }

  private Optional<LogPosition> read(int slot) throws IOException {
    buffer.clear();
    while (buffer.hasRemaining()) {
      if (channel.read(buffer, (long) slot * SLOT_DISTANCE + buffer.position()) < 0) {
        return Optional.empty();
      }
    }
    buffer.flip();
    LogPosition position = new LogPosition(buffer.getLong(), buffer.getLong());
    return buffer.getInt() == checksum(position) ? Optional.of(position) : Optional.empty();
  }

  /// Stores an applied position. Entries that a start applies again are below the mark already.
  public void write(LogPosition position) throws IOException {
    if (before.filter(it -> it.index() >= position.index()).isPresent()) {
      return;
    }
    buffer.clear();
    buffer.putLong(position.term()).putLong(position.index()).putInt(checksum(position)).flip();
    while (buffer.hasRemaining()) {
      channel.write(buffer, (long) next * SLOT_DISTANCE + buffer.position());
    }
    next = (next + 1) % SLOTS;
  }

  /// Syncs the last written position to disk.
  public void force() throws IOException {
    channel.force(false);
  }

  private static int checksum(LogPosition position) {
    CRC32C crc = new CRC32C();
    crc.update(
        ByteBuffer.allocate(2 * Long.BYTES)
            .putLong(position.term())
            .putLong(position.index())
            .flip());
    return (int) crc.getValue();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
