package dev.holdfast.replica.storage;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/// Stores which log entry the node has last begun to apply. After an exhausted heap has ended the
/// process, this file is the only evidence of the entry that caused it.
///
/// The file is overwritten before each entry without a sync, because it only has to outlive the
/// process. Content that a power cut has torn fails its checksum, and is ignored.
public final class AttemptFile implements AutoCloseable {

  /// Longer texts are cut, so that their length fits into one byte.
  private static final int TEXT_BYTES = 255;

  private static final int OCTETS = 1024;

  /// @param crashes how often the process has ended during this entry, if it does so this time too
  /// @param command the kind of the request that is being applied; empty if that is not recorded
  /// @param caller of that request
  public record Attempt(LogPosition at, int crashes, String command, String caller) {

    public Attempt withCrashes(int count) {
      return new Attempt(at, count, command, caller);
    }
  }

  private final FileChannel channel;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(OCTETS);
  private final Optional<Attempt> before;

  private AttemptFile(FileChannel channel) throws IOException {
    this.channel = channel;
    this.before = read();
  }

  public static AttemptFile open(Path file) throws IOException {
    return new AttemptFile(
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
  }

  /// The content when the file was opened; empty if the file is new or torn.
  public Optional<Attempt> before() {
    return before;
  }

  private Optional<Attempt> read() throws IOException {
    int read = 0;
    while (read >= 0 && buffer.hasRemaining()) {
      read = channel.read(buffer, buffer.position());
    }
    buffer.flip();
    try {
      LogPosition at = new LogPosition(buffer.getLong(), buffer.getLong());
      Attempt attempt = new Attempt(at, buffer.getInt(), text(), text());
      int expected = checksum();
      return buffer.getInt() == expected ? Optional.of(attempt) : Optional.empty();
    } catch (BufferUnderflowException _) {
      return Optional.empty();
    }
  }

  private String text() {
    byte[] bytes = new byte[Byte.toUnsignedInt(buffer.get())];
    buffer.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  public synchronized void write(Attempt attempt) throws IOException {
    buffer.clear();
    buffer.putLong(attempt.at().term()).putLong(attempt.at().index()).putInt(attempt.crashes());
    put(attempt.command());
    put(attempt.caller());
    buffer.putInt(checksum()).flip();
    while (buffer.hasRemaining()) {
      channel.write(buffer, buffer.position());
    }
  }

  private void put(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int length = Math.min(bytes.length, TEXT_BYTES);
    buffer.put((byte) length).put(Arrays.copyOf(bytes, length));
  }

  /// The checksum of the buffer up to its position.
  private int checksum() {
    CRC32C crc = new CRC32C();
    crc.update(buffer.slice(0, buffer.position()));
    return (int) crc.getValue();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
