package dev.holdfast.server.journal;

import com.google.protobuf.util.Timestamps;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.v1.JournalGap;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/// What the index has about some lines that are compressed together.
///
/// @param offset of the compressed lines in their file
/// @param keys see [KeyFilter]
record Block(Kind kind, Position first, Position last, long offset, int length, ByteBuffer keys) {
  private static final int FIXED_BYTES = 1 + 5 * Long.BYTES + Integer.BYTES;

  /// The size and the checksum before each record.
  private static final int FRAME_BYTES = 2 * Integer.BYTES;

  /// Files store a kind as its place in this list.
  private static final List<Kind> KINDS = List.of(Kind.ENTRIES, Kind.PART, Kind.GAP);

  enum Kind {
    /// Whole entries, or only the last line of a large entry.
    ENTRIES,
    /// One line of a large entry, which continues in the next block.
    PART,
    /// One line with a `JournalGap`.
    GAP
  }

  /// The sequence of an entry, and its time. The time is 0 if it is unknown.
  record Position(long sequence, long millis) {
    static final Position START = new Position(0, 0);

    static Position lastOf(AuditLog log) {
      return log.entries().isEmpty()
          ? new Position(log.last(), 0)
          : new Position(log.last(), log.entries().get(log.last()).at().toEpochMilli());
    }

    static Position firstOf(JournalGap gap) {
      return new Position(gap.getFirstSequence(), Timestamps.toMillis(gap.getSince()));
    }

    static Position lastOf(JournalGap gap) {
      return new Position(
          gap.getLastSequence(), gap.hasUntil() ? Timestamps.toMillis(gap.getUntil()) - 1 : 0);
    }

    /// The next sequence, with the earliest time that it can have.
    Position next() {
      return new Position(sequence + 1, millis);
    }

    /// The previous sequence, with the latest time that it can have.
    Position previous() {
      return new Position(sequence - 1, millis);
    }

    /// The gap from this position to `last`, with both.
    JournalGap gapTo(Position last, JournalGap.Cause cause) {
      JournalGap.Builder gap =
          JournalGap.newBuilder()
              .setFirstSequence(sequence)
              .setLastSequence(last.sequence)
              .setCause(cause);
      if (millis > 0) {
        gap.setSince(Timestamps.fromMillis(millis));
      }
      if (last.millis > 0) {
        gap.setUntil(Timestamps.fromMillis(last.millis + 1));
      }
      return gap.build();
    }
  }

  int indexBytes() {
    return FRAME_BYTES + FIXED_BYTES + keys.limit();
  }

  byte[] encoded() {
    int size = indexBytes() - FRAME_BYTES;
    ByteBuffer out = ByteBuffer.allocate(indexBytes()).position(FRAME_BYTES);
    out.put((byte) KINDS.indexOf(kind));
    out.putLong(first.sequence).putLong(first.millis).putLong(last.sequence).putLong(last.millis);
    out.putLong(offset).putInt(length).put(keys.duplicate());
    return out.putInt(0, size)
        .putInt(Integer.BYTES, checksum(out.slice(FRAME_BYTES, size)))
        .array();
  }

  /// Reads the next record. It is empty at the end of the index, and if it is torn or damaged.
  static Optional<Block> decode(ByteBuffer index) {
    if (index.remaining() < FRAME_BYTES) {
      return Optional.empty();
    }
    int size = index.getInt();
    int checksum = index.getInt();
    if (size <= FIXED_BYTES
        || size > index.remaining()
        || checksum != checksum(index.slice(index.position(), size))) {
      return Optional.empty();
    }
    ByteBuffer in = index.slice(index.position(), size);
    index.position(index.position() + size);
    return Optional.of(
        new Block(
            KINDS.get(in.get()),
            new Position(in.getLong(), in.getLong()),
            new Position(in.getLong(), in.getLong()),
            in.getLong(),
            in.getInt(),
            in.slice()));
  }

  private static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
