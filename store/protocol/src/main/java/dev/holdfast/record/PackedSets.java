package dev.holdfast.record;

import java.util.List;

/// The record sets of one endpoint as one block of bytes. Equal record sets have equal blocks.
///
/// A block is the number of sets, and for each set its type, its TTL, the number of its values,
/// each value after its length, the number of its weights, and the weights. Every number takes four
/// bytes. The checksum of the state has the same form, so it must not change.
final class PackedSets {
  private static final int NUMBER = Integer.BYTES;
  private static final int FIRST_SET = NUMBER;

  // The offsets within a set.
  private static final int TTL = NUMBER;
  private static final int VALUE_COUNT = 2 * NUMBER;
  private static final int FIRST_VALUE = 3 * NUMBER;

  private PackedSets() {}

  /// The length of the block of these sets, which must have no variants.
  static long length(RecordSet[] sets) {
    long length = FIRST_SET;
    for (RecordSet set : sets) {
      List<Rdata> values = set.rdata();
      length += FIRST_VALUE + NUMBER * (1L + values.size() + set.weights().size());
      for (int i = 0; i < values.size(); i++) {
        length += values.get(i).length();
      }
    }
    return length;
  }

  static byte[] pack(RecordSet[] sets, int length) {
    byte[] block = new byte[length];
    int at = put(block, 0, sets.length);
    for (RecordSet set : sets) {
      at = put(block, at, set.type().code());
      at = put(block, at, set.ttlSeconds());
      at = put(block, at, set.rdata().size());
      for (int i = 0; i < set.rdata().size(); i++) {
        Rdata value = set.rdata().get(i);
        at = put(block, at, value.length());
        value.copyTo(block, at);
        at += value.length();
      }
      at = put(block, at, set.weights().size());
      for (int i = 0; i < set.weights().size(); i++) {
        at = put(block, at, set.weights().get(i));
      }
    }
    return block;
  }

  static int count(byte[] block) {
    return number(block, 0);
  }

  static List<RecordSet> unpack(byte[] block) {
    if (count(block) == 1) {
      return List.of(set(block, FIRST_SET));
    }
    RecordSet[] sets = new RecordSet[count(block)];
    for (int i = 0, at = FIRST_SET; i < sets.length; i++, at = nextSet(block, at)) {
      sets[i] = set(block, at);
    }
    return List.of(sets);
  }

  /// The offset of the set of this type, or -1 if there is none.
  static int find(byte[] block, RecordType type) {
    for (int at = FIRST_SET, left = count(block); left > 0; left--) {
      int code = number(block, at);
      if (code >= type.code() || left == 1) {
        return code == type.code() ? at : -1;
      }
      at = nextSet(block, at);
    }
    return -1;
  }

  static boolean haveSameTypes(byte[] one, byte[] other) {
    if (count(one) != count(other)) {
      return false;
    }
    for (int at = FIRST_SET, theirs = FIRST_SET; at < one.length; at = nextSet(one, at)) {
      if (number(one, at) != number(other, theirs)) {
        return false;
      }
      theirs = nextSet(other, theirs);
    }
    return true;
  }

  /// The lengths of all values together, with `overhead` more for each value.
  static long valueBytes(byte[] block, int overhead) {
    long bytes = 0;
    for (int at = FIRST_SET; at < block.length; at = nextSet(block, at)) {
      long values = number(block, at + VALUE_COUNT);
      bytes += afterValues(block, at) - at - FIRST_VALUE + values * (overhead - NUMBER);
    }
    return bytes;
  }

  /// Builds the set that begins at `offset`.
  static RecordSet set(byte[] block, int offset) {
    Rdata[] values = new Rdata[number(block, offset + VALUE_COUNT)];
    int at = offset + FIRST_VALUE;
    for (int i = 0; i < values.length; i++) {
      values[i] = Rdata.copyOf(block, at + NUMBER, number(block, at));
      at += NUMBER + values[i].length();
    }
    return new RecordSet(
        RecordType.of(number(block, offset)),
        number(block, offset + TTL),
        List.of(values),
        weights(block, at));
  }

  private static List<Integer> weights(byte[] block, int offset) {
    if (number(block, offset) == 0) {
      return List.of();
    }
    Integer[] weights = new Integer[number(block, offset)];
    for (int i = 0; i < weights.length; i++) {
      weights[i] = number(block, offset + NUMBER * (1 + i));
    }
    return List.of(weights);
  }

  private static int afterValues(byte[] block, int set) {
    int at = set + FIRST_VALUE;
    for (int left = number(block, set + VALUE_COUNT); left > 0; left--) {
      at += NUMBER + number(block, at);
    }
    return at;
  }

  private static int nextSet(byte[] block, int set) {
    int weights = afterValues(block, set);
    return weights + NUMBER * (1 + number(block, weights));
  }

  private static int number(byte[] block, int offset) {
    return (block[offset] & 0xff) << 24
        | (block[offset + 1] & 0xff) << 16
        | (block[offset + 2] & 0xff) << 8
        | block[offset + 3] & 0xff;
  }

  /// @return the offset after the number
  private static int put(byte[] block, int offset, int number) {
    block[offset] = (byte) (number >>> 24);
    block[offset + 1] = (byte) (number >>> 16);
    block[offset + 2] = (byte) (number >>> 8);
    block[offset + 3] = (byte) number;
    return offset + NUMBER;
  }
}
