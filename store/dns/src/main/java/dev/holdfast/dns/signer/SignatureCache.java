package dev.holdfast.dns.signer;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// A cache of signatures. Each is stored under the hash of its key and of the signed data, so an
/// entry never becomes outdated. Safe for use by several threads.
///
/// The cache has two halves. When the newer half is full, it replaces the older half, whose
/// signatures are dropped. A signature that is used moves to the newer half.
final class SignatureCache {

  /// The heap that one entry takes with the JVM's compact object headers: the signature, its hash,
  /// and the map's node and slots.
  static final int BYTES_PER_SIGNATURE = 150;

  /// The length of the signatures for which that holds. Those of RSA are longer.
  private static final int USUAL_LENGTH = 64;

  /// The first 128 bits of a SHA-256.
  record Hash(long first, long second) {}

  private final long half;

  /// By how much the signatures in the newer half are longer than usual.
  private final AtomicLong extraBytes = new AtomicLong();

  private volatile Map<Hash, byte[]> newer = new ConcurrentHashMap<>();
  private volatile Map<Hash, byte[]> older = new ConcurrentHashMap<>();

  SignatureCache(long maxBytes) {
    this.half = Math.max(1, maxBytes / BYTES_PER_SIGNATURE / 2);
  }

  /// Returns null if the cache has no such signature.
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
    long extra =
        signature.length > USUAL_LENGTH
            ? extraBytes.addAndGet(signature.length - USUAL_LENGTH)
            : extraBytes.get();
    if (filled.size() + extra / BYTES_PER_SIGNATURE >= half) {
      turnOver(filled);
    }
  }

  private synchronized void turnOver(Map<Hash, byte[]> filled) {
    if (newer == filled) {
      older = filled;
      extraBytes.set(0);
      newer = new ConcurrentHashMap<>();
    }
  }

  long size() {
    return (long) newer.size() + older.size();
  }
}
