package dev.holdfast.dns.signer;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Signatures by the hash of key and signed data, so that none can be outdated. Safe for use by
/// several threads.
///
/// When the newer half is full, the older one is dropped. A signature that is used moves to the
/// newer half.
final class SignatureCache {

  /// A signature, its hash, the map's entry and slots, with the JVM's compact object headers.
  static final int OCTETS_PER_SIGNATURE = 150;

  /// The first 128 bits of a SHA-256.
  record Hash(long first, long second) {}

  private final long half;
  private volatile Map<Hash, byte[]> newer = new ConcurrentHashMap<>();
  private volatile Map<Hash, byte[]> older = new ConcurrentHashMap<>();

  SignatureCache(long maxOctets) {
    this.half = Math.max(1, maxOctets / OCTETS_PER_SIGNATURE / 2);
  }

  /// Null if there is none.
  byte[] find(Hash hash) {
    byte[] signature = newer.get(hash);
    if (signature == null) {
      signature = older.remove(hash);
      if (signature != null) {
        add(hash, signature);
      }
    }
    return signature;
  }

  void add(Hash hash, byte[] signature) {
    Map<Hash, byte[]> filled = newer;
    filled.put(hash, signature);
    if (filled.size() >= half) {
      turnOver(filled);
    }
  }

  private synchronized void turnOver(Map<Hash, byte[]> filled) {
    if (newer == filled) {
      older = filled;
      newer = new ConcurrentHashMap<>();
    }
  }

  long size() {
    return (long) newer.size() + older.size();
  }
}
