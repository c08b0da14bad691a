package dev.holdfast.replica.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/// Bytes in the form of Protobuf. A message within another is written at once, and its length put
/// before it afterwards.
final class WireOutput {

  private static final int FIRST_BYTES = 512;
  private static final int MAX_VARINT = 10;
  private static final int RECENT_VALUES = 16;
  private static final Object[] NO_VALUES = {};
  private static final byte[][] NO_BYTES = {};

  private final Changes changes;
  private final boolean keepsCapitals;
  private byte[] bytes = new byte[FIRST_BYTES];
  private int length;

  /// The values that [#shared] has written lately, and their bytes. Most outputs never need them.
  private Object[] recent = NO_VALUES;

  private byte[][] recentBytes = NO_BYTES;
  private int oldest;

  WireOutput(Changes changes) {
    this(changes, true);
  }

  private WireOutput(Changes changes, boolean keepsCapitals) {
    this.changes = changes;
    this.keepsCapitals = keepsCapitals;
  }

  /// The checksum is updated only for parts that are no longer equal, so it must not depend on
  /// capitals, which equality ignores.
  static WireOutput forChecksum() {
    return new WireOutput(Changes.IN_FULL, false);
  }

  boolean keepsCapitals() {
    return keepsCapitals;
  }

  /// How to write the changes in a record.
  Changes changes() {
    return changes;
  }

  void varint(long value) {
    need(MAX_VARINT);
    long rest = value;
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      bytes[length++] = (byte) (rest | 0x80);
    }
    bytes[length++] = (byte) rest;
  }

  /// Writes the lowest bytes of `value`, the last first.
  void fixed(long value, int octetCount) {
    need(octetCount);
    for (int i = 0; i < octetCount; i++) {
      bytes[length++] = (byte) (value >>> 8 * i);
    }
  }

  void octets(byte[] value) {
    varint(value.length);
    append(value);
  }

  /// Writes an immutable value that contains no change, or copies its bytes if the same object was
  /// written lately. A definition occurs in each version of a name, and often at its neighbours
  /// too.
  void shared(Object value, FieldCodec codec) {
    for (int i = 0; i < recent.length; i++) {
      if (recent[i] == value) {
        append(recentBytes[i]);
        return;
      }
    }
    if (recent.length == 0) {
      recent = new Object[RECENT_VALUES];
      recentBytes = new byte[RECENT_VALUES][];
    }
    int start = length;
    codec.write(value, this);
    recent[oldest] = value;
    recentBytes[oldest] = Arrays.copyOfRange(bytes, start, length);
    oldest = (oldest + 1) % RECENT_VALUES;
  }

  private void append(byte[] value) {
    need(value.length);
    System.arraycopy(value, 0, bytes, length, value.length);
    length += value.length;
  }

  /// Begins a part that is preceded by its length; returns its place, for [#end].
  int begin() {
    need(1);
    return ++length;
  }

  void end(int place) {
    int size = length - place;
    int moved = CodedOutputStream.computeUInt32SizeNoTag(size) - 1;
    if (moved > 0) {
      need(moved);
      System.arraycopy(bytes, place, bytes, place + moved, size);
    }
    length = place - 1;
    varint(size);
    length += size;
  }

  private void need(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
    }
  }

  /// Writes all to `target`, and begins anew.
  void moveTo(OutputStream target) throws IOException {
    target.write(bytes, 0, length);
    length = 0;
  }

  /// Copies all to `target` from `offset` on, and begins anew.
  void moveTo(byte[] target, int offset) {
    System.arraycopy(bytes, 0, target, offset, length);
    length = 0;
  }

  int length() {
    return length;
  }

  ByteString written() {
    return ByteString.copyFrom(bytes, 0, length);
  }
}
