package dev.holdfast.dns.text;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// Collects the octets of one rdata.
final class WireWriter {

  private byte[] octets = new byte[64];
  private int length;

  /// The names that were written with capitals and are appended in lower case, by their offsets.
  private Map<Integer, byte[]> writtenNames = Map.of();

  int length() {
    return length;
  }

  int octetAt(int index) {
    return octets[index] & 0xff;
  }

  /// Appends the lowest `size` octets of `number`, the highest of them first.
  void number(long number, int size) {
    reserve(size);
    for (int shift = 8 * (size - 1); shift >= 0; shift -= 8) {
      octets[length++] = (byte) (number >> shift);
    }
  }

  /// Appends a name whose canonical form is in lower case.
  void nameWithCapitals(byte[] wire) {
    writtenNames = new HashMap<>(writtenNames);
    writtenNames.put(length, wire);
    bytes(DomainName.fromWire(wire).toWire());
  }

  void bytes(byte[] bytes) {
    bytes(bytes, 0, bytes.length);
  }

  void bytes(byte[] bytes, int from, int end) {
    reserve(end - from);
    System.arraycopy(bytes, from, octets, length, end - from);
    length += end - from;
  }

  /// Writes the number of octets appended since `start` over the `size` octets in front of them.
  void setLength(int start, int size, String field) {
    int written = length - start;
    int limit = (1 << 8 * size) - 1;
    if (written > limit) {
      throw new InvalidRecordException(
          "the %s has %d octets; the limit is %d".formatted(field, written, limit));
    }
    for (int i = 0; i < size; i++) {
      octets[start - size + i] = (byte) (written >> 8 * (size - 1 - i));
    }
  }

  private void reserve(int size) {
    if (length + size > octets.length) {
      octets = Arrays.copyOf(octets, Math.max(2 * octets.length, length + size));
    }
  }

  Rdata toRdata() {
    byte[] all = Arrays.copyOf(octets, length);
    Rdata canonical = Rdata.of(all);
    if (writtenNames.isEmpty()) {
      return canonical;
    }
    writtenNames.forEach((at, name) -> System.arraycopy(name, 0, all, at, name.length));
    return canonical.writtenAs(all);
  }
}
