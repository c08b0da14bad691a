package dev.holdfast.server.journal;

import java.nio.ByteBuffer;

/// A Bloom filter of the names and plans in one [Block]. With 16 bits and 8 probes for each key, a
/// search reads about one block in 1 700 in vain. Files store the bits, so the hash must not
/// change.
final class KeyFilter {
  private static final int BYTES_PER_KEY = 2;
  private static final int SPARE_BYTES = 8;
  private static final int PROBES = 8;

  /// The only key of a gap whose entries no member has. Other gaps have no key.
  static final long FINAL_GAP = ofName("final gap");

  private KeyFilter() {}

  /// The 64-bit FNV-1a hash.
  static long ofName(String name) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < name.length(); i++) {
      hash = (hash ^ name.charAt(i)) * 0x100000001b3L;
    }
    return hash;
  }

  /// The key of a block that has a name below `ancestor`.
  static long ofAncestor(String ancestor) {
    return ~ofName(ancestor);
  }

  static long ofPlan(long generation) {
    return ofName("plan " + generation);
  }

  static ByteBuffer of(long[] keys) {
    byte[] bits = new byte[SPARE_BYTES + BYTES_PER_KEY * keys.length];
    for (long key : keys) {
      for (int probe = 0; probe < PROBES; probe++) {
        int bit = bit(key, probe, bits.length);
        bits[bit / Byte.SIZE] |= (byte) (1 << (bit % Byte.SIZE));
      }
    }
    return ByteBuffer.wrap(bits);
  }

  static boolean mayHave(ByteBuffer bits, long key) {
    for (int probe = 0; probe < PROBES; probe++) {
      int bit = bit(key, probe, bits.limit());
      if ((bits.get(bit / Byte.SIZE) & (1 << (bit % Byte.SIZE))) == 0) {
        return false;
      }
    }
    return true;
  }

  /// Mixes the key as SplitMix64 does, and scales the result to the size of the filter.
  private static int bit(long key, int probe, int bytes) {
    long mixed = key + probe * 0x9e3779b97f4a7c15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return (int) Math.unsignedMultiplyHigh(mixed, (long) bytes * Byte.SIZE);
  }
}
