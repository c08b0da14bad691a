package dev.holdfast.replica.ratis;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// Reads the frames of one segment of Raft's log: a header, then for each entry its length, the
/// entry and the CRC-32C of both, then zeros up to the end of the allocated space.
final class LogFrames {

  static final byte[] HEADER = {'R', 'a', 'f', 't', 'L', 'o', 'g', '1'};

  /// Every entry begins with the tag of its term.
  private static final byte TERM_TAG = 0x08;

  /// The smallest unit that a disk writes as a whole.
  private static final int SECTOR_BYTES = 512;

  private static final int CRC_BYTES = Integer.BYTES;
  private static final int MAX_LENGTH_BYTES = 5;

  private final byte[] bytes;

  LogFrames(byte[] bytes) {
    this.bytes = bytes;
  }

  /// @param end the offset behind the frame
  record Frame(long term, long index, int end) {}

  boolean hasHeader() {
    return bytes.length >= HEADER.length
        && Arrays.equals(bytes, 0, HEADER.length, HEADER, 0, HEADER.length);
  }

  /// The frame at `offset`, if it is whole and its checksum right.
  Optional<Frame> at(int offset) {
    Optional<Integer> end = declaredEnd(offset);
    if (end.isEmpty()) {
      return Optional.empty();
    }
    int crcAt = end.get() - CRC_BYTES;
    CRC32C crc = new CRC32C();
    crc.update(bytes, offset, crcAt - offset);
    if (ByteBuffer.wrap(bytes).getInt(crcAt) != (int) crc.getValue()) {
      return Optional.empty();
    }
    int bodyAt = offset + lengthBytes(offset);
    try {
      // A log has hundreds of megabytes, and none of its data is looked at here: nothing is copied.
      var body = UnsafeByteOperations.unsafeWrap(bytes, bodyAt, crcAt - bodyAt).newCodedInput();
      body.enableAliasing(true);
      LogEntryProto entry = LogEntryProto.parser().parseFrom(body);
      return Optional.of(new Frame(entry.getTerm(), entry.getIndex(), end.get()));
    } catch (IOException notAnEntry) {
      return Optional.empty();
    }
  }

  /// The end of the frame at `offset` by its length field, if that is within the file.
  Optional<Integer> declaredEnd(int offset) {
    if (offset >= bytes.length) {
      return Optional.empty();
    }
    try {
      int limit = Math.min(MAX_LENGTH_BYTES, bytes.length - offset);
      int length = CodedInputStream.newInstance(bytes, offset, limit).readRawVarint32();
      long end = (long) offset + lengthBytes(offset) + length + CRC_BYTES;
      return length > 0 && end <= bytes.length ? Optional.of((int) end) : Optional.empty();
    } catch (IOException noLength) {
      return Optional.empty();
    }
  }

  private int lengthBytes(int offset) {
    int at = offset;
    while (bytes[at] < 0) {
      at++;
    }
    return at + 1 - offset;
  }

  boolean isZeroFrom(int offset) {
    return isZero(offset, bytes.length);
  }

  private boolean isZero(int from, int to) {
    for (int i = from; i < to; i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return true;
  }

  /// The offset of the first whole frame that begins at `from` or later.
  OptionalInt nextWhole(int from) {
    for (int i = from; i < bytes.length; i++) {
      if (bytes[i] != 0 && beginsLikeAnEntry(i) && at(i).isPresent()) {
        return OptionalInt.of(i);
      }
    }
    return OptionalInt.empty();
  }

  /// The highest index of a whole frame behind `offset`.
  OptionalLong highestIndexBehind(int offset) {
    LongStream.Builder indexes = LongStream.builder();
    for (OptionalInt next = nextWhole(offset + 1); next.isPresent(); ) {
      Frame frame = at(next.getAsInt()).orElseThrow();
      indexes.add(frame.index());
      next = nextWhole(frame.end());
    }
    return indexes.build().max();
  }

  /// Whether a sector of the broken frame at `offset` still has the zeros that were there before
  /// the frame was written. The first sector may have earlier frames before its zeros.
  boolean hasUnwrittenSector(int offset) {
    // A damaged length may reach into the zeros at the end of the file.
    int end =
        Math.min(
            declaredEnd(offset).orElse(offset + MAX_LENGTH_BYTES),
            nextWhole(offset + 1).orElse(bytes.length));
    for (int from = offset; from < end; ) {
      int to = (from / SECTOR_BYTES + 1) * SECTOR_BYTES;
      if (isZero(from, Math.min(to, bytes.length))) {
        return true;
      }
      from = to;
    }
    return false;
  }

  /// Whether the data of the file ends within the broken frame at `offset`, before its checksum.
  boolean endsWithin(int offset) {
    return declaredEnd(offset).map(end -> isZeroFrom(end - CRC_BYTES)).orElse(true);
  }

  private boolean beginsLikeAnEntry(int offset) {
    return declaredEnd(offset).isPresent() && bytes[offset + lengthBytes(offset)] == TERM_TAG;
  }
}
