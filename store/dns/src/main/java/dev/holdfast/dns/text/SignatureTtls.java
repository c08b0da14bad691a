package dev.holdfast.dns.text;

import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;

/// The TTLs with which the records of a set are written. A signature should have the TTL of the set
/// that it covers (RFC 4034, section 3). The store keeps all signatures of a name in one set with
/// the lowest of those TTLs, so each is written with the original TTL from its data instead.
///
/// @param differ whether the set is such a set of signatures
public record SignatureTtls(int ofSet, boolean differ) {

  private static final int ORIGINAL_TTL = 4;

  public static SignatureTtls of(RecordSet set) {
    long least = Long.MAX_VALUE;
    if (set.type().equals(RecordType.RRSIG)) {
      for (Rdata signature : set.rdata()) {
        least = Math.min(least, own(signature));
      }
    }
    return new SignatureTtls(set.ttlSeconds(), least == set.ttlSeconds());
  }

  public long of(Rdata rdata) {
    return differ ? own(rdata) : ofSet;
  }

  /// The original TTL in a signature, or 0 if it is missing or out of range.
  private static long own(Rdata signature) {
    if (signature.length() < ORIGINAL_TTL + Integer.BYTES) {
      return 0;
    }
    long ttl = 0;
    for (int i = 0; i < Integer.BYTES; i++) {
      ttl = ttl << 8 | signature.octetAt(ORIGINAL_TTL + i) & 0xff;
    }
    return ttl > RecordSet.MAX_TTL_SECONDS ? 0 : ttl;
  }
}
