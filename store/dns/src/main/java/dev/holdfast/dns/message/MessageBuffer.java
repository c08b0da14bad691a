package dev.holdfast.dns.message;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import java.util.Arrays;

/// A buffer for one message, with a limit. Octets beyond the limit are not written; the writer
/// checks [#overflowed] after each record set and returns to a mark if necessary.
final class MessageBuffer {

  private static final int FIRST_OCTETS = 512;

  /// The type, class, TTL and length of a record.
  private static final int FIELDS_OCTETS = 10;

  private int limit;
  private byte[] octets;
  private int length;
  private boolean overflowed;

  MessageBuffer(int limit) {
    this(limit, FIRST_OCTETS);
  }

  /// @param expected octets to reserve at once
  MessageBuffer(int limit, int expected) {
    this.limit = limit;
    this.octets = new byte[Math.min(limit, expected)];
  }

  int length() {
    return length;
  }

  boolean overflowed() {
    return overflowed;
  }

  int limit() {
    return limit;
  }

  /// Changes the limit. A writer raises it to add a record for which it has reserved space.
  void limit(int limit) {
    this.limit = limit;
  }

  /// Forgets everything from `mark` on.
  void goBackTo(int mark) {
    length = mark;
    overflowed = false;
  }

  int octetAt(int index) {
    return octets[index] & 0xff;
  }

  void u8(int value) {
    if (reserve(1)) {
      octets[length++] = (byte) value;
    }
  }

  void u16(int value) {
    if (reserve(2)) {
      length += 2;
      u16At(length - 2, value);
    }
  }

  void u32(int value) {
    u16(value >>> 16);
    u16(value & 0xffff);
  }

  void bytes(byte[] source, int offset, int count) {
    if (reserve(count)) {
      System.arraycopy(source, offset, octets, length, count);
      length += count;
    }
  }

  /// Writes the labels of `name` below `ancestor`.
  void labels(DomainName name, DomainName ancestor) {
    if (reserve(name.sortKeyLength() - ancestor.sortKeyLength())) {
      length += name.copyLabelsTo(octets, length, ancestor);
    }
  }

  /// Writes what follows the owner of a record, with `rdata` as it is.
  void record(int type, int ttlSeconds, Rdata rdata) {
    int count = rdata.length();
    if (reserve(FIELDS_OCTETS + count)) {
      int at = length;
      u16At(at, type);
      u16At(at + 2, Wire.CLASS_IN);
      u16At(at + 4, ttlSeconds >>> 16);
      u16At(at + 6, ttlSeconds);
      u16At(at + 8, count);
      rdata.copyWrittenTo(octets, at + FIELDS_OCTETS);
      length = at + FIELDS_OCTETS + count;
    }
  }

  void rdata(Rdata rdata) {
    if (reserve(rdata.length())) {
      rdata.copyWrittenTo(octets, length);
      length += rdata.length();
    }
  }

  int u16At(int index) {
    return Wire.u16(octets, index);
  }

  /// Sets two octets that were written before.
  void u16At(int index, int value) {
    octets[index] = (byte) (value >>> 8);
    octets[index + 1] = (byte) value;
  }

  byte[] toBytes() {
    return Arrays.copyOf(octets, length);
  }

  private boolean reserve(int count) {
    if (overflowed || length + count > limit) {
      overflowed = true;
      return false;
    }
    if (length + count > octets.length) {
      octets = Arrays.copyOf(octets, Math.min(limit, Math.max(length + count, 2 * octets.length)));
    }
    return true;
  }
}
