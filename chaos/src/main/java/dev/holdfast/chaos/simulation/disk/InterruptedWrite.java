package dev.holdfast.chaos.simulation.disk;

import com.google.protobuf.CodedOutputStream;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.replica.ratis.LogCheck;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/// A write of the log whose sync a power cut interrupts. The entries are laid out as in a real log
/// file, the disk keeps any of their sectors, and the product's check decides what a start keeps.
final class InterruptedWrite {

  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
  private static final int SECTOR_BYTES = 512;

  /// Ratis syncs after this many entries, so later ones have not reached the file.
  private static final int MAX_ENTRIES = 128;

  // Field numbers of Ratis' LogEntryProto and StateMachineLogEntryProto.
  private static final int TERM = 1;
  private static final int INDEX = 2;
  private static final int MACHINE_ENTRY = 3;
  private static final int LOG_DATA = 1;

  private InterruptedWrite() {}

  /// The index of the last entry that the node keeps at its next start.
  ///
  /// @param unsynced the entries after the last synced one; not empty
  /// @param firstLost the first entry that does not reach the disk completely
  /// @param applied the applied index on the disk
  /// @throws dev.holdfast.replica.storage.StorageException if the node would refuse to start
  static long lastKept(
      List<LogRecord> unsynced, long firstLost, long applied, SeededRandom random) {
    long first = unsynced.getFirst().index();
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes(HEADER);
    int lostFrom = 0;
    for (LogRecord record : unsynced) {
      byte[] frame = frame(record);
      if (record.index() == firstLost) {
        // Either the entry's first sector is lost, or the one with the beginning of its checksum.
        int last = (file.size() + frame.length - Integer.BYTES - 1) / SECTOR_BYTES * SECTOR_BYTES;
        lostFrom = random.happens(0.5) ? file.size() : Math.max(file.size(), last);
      }
      if (record.index() - firstLost < MAX_ENTRIES) {
        file.writeBytes(frame);
      }
    }
    byte[] content = Arrays.copyOf(file.toByteArray(), file.size() + SECTOR_BYTES);
    for (int from = lostFrom; from < file.size(); ) {
      int to = (from / SECTOR_BYTES + 1) * SECTOR_BYTES;
      if (from == lostFrom || random.happens(0.5)) {
        Arrays.fill(content, from, to, (byte) 0);
      }
      from = to;
    }
    return LogCheck.lastKept(content, first, applied, first - 1);
  }

  /// The length of the entry, the entry, and the checksum of both.
  private static byte[] frame(LogRecord record) {
    byte[] data = encoded(out -> out.writeByteArray(LOG_DATA, record.bytes()));
    byte[] entry =
        encoded(out -> {
          out.writeUInt64(TERM, record.term());
          out.writeUInt64(INDEX, record.index());
          out.writeByteArray(MACHINE_ENTRY, data);
        });
    byte[] body = encoded(out -> out.writeByteArrayNoTag(entry));
    CRC32C crc = new CRC32C();
    crc.update(body);
    return ByteBuffer.allocate(body.length + Integer.BYTES)
        .put(body)
        .putInt((int) crc.getValue())
        .array();
  }

  @FunctionalInterface
  private interface Fields {
    void writeTo(CodedOutputStream out) throws IOException;
  }

  private static byte[] encoded(Fields fields) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    try {
      fields.writeTo(out);
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }
}
