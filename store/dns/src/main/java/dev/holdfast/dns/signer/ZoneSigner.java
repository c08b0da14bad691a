package dev.holdfast.dns.signer;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.SignatureTimes;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.zone.Zone;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Signs record sets of one version of a zone that has no [Signer#problem] (RFC 4034, section 3).
///
/// @param mayCompute false to use only cached signatures
public record ZoneSigner(Signer signer, Zone zone, boolean mayCompute) {

  /// The length of the fields of an RRSIG before the signer's name.
  private static final int RRSIG_OCTETS = 18;

  /// The length of a record's type, class, TTL and length fields.
  private static final int RECORD_OCTETS = 10;

  private static final short CLASS_IN = 1;

  public Signing signing() {
    return zone.signing().orElseThrow();
  }

  /// Returns `set` with its TTL lowered to the longest that the signing policy permits, so that no
  /// resolver caches the set beyond the end of its signatures.
  public RecordSet capped(RecordSet set) {
    int longest = signing().policy().longestTtlSeconds();
    return set.ttlSeconds() <= longest ? set : set.withTtl(longest);
  }

  /// Returns the RRSIG records of `set`, or empty if a signature is not cached and may not be
  /// computed.
  ///
  /// @param set must be [#capped] and have no weights. Its values are signed as they are, because
  ///   the store keeps them in canonical form
  /// @param nameExists whether `owner` exists in the zone. Answers from a wildcard and denials may
  ///   have any owner
  public Optional<RecordSet> sign(DomainName owner, RecordSet set, boolean nameExists) {
    List<Rdata> signatures = new ArrayList<>(2);
    boolean atApex = owner.equals(zone.name());
    for (SigningKey key : signing().signers(set.type(), atApex)) {
      signatures.add(signature(key, key.dnskey(), owner, set, nameExists));
    }
    Optional<Dnskey> twin = signing().twin();
    if (twin.isPresent() && !(atApex && Signing.isOfKeys(set.type()))) {
      signatures.add(signature(signing().zsk().active(), twin.get(), owner, set, nameExists));
    }
    if (signatures.contains(null)) {
      return Optional.empty();
    }
    return Optional.of(new RecordSet(RecordType.RRSIG, set.ttlSeconds(), signatures));
  }

  /// The value of one RRSIG record, or null if it is not cached and may not be computed.
  ///
  /// @param named the DNSKEY record of `key` that the signature names
  private Rdata signature(
      SigningKey key, Dnskey named, DomainName owner, RecordSet set, boolean nameExists) {
    byte[] head = head(named, owner, set);
    byte[] signature = signer.signature(key, data(head, owner, set), nameExists, mayCompute);
    return signature == null
        ? null
        : Rdata.of(
            ByteBuffer.allocate(head.length + signature.length).put(head).put(signature).array());
  }

  private byte[] head(Dnskey key, DomainName owner, RecordSet set) {
    SignatureTimes times = signing().times();
    byte[] apex = zone.name().toWire();
    return ByteBuffer.allocate(RRSIG_OCTETS + apex.length)
        .putShort((short) set.type().code())
        .put((byte) key.algorithm())
        .put((byte) (owner.labelCount() - (owner.isWildcard() ? 1 : 0)))
        .putInt(set.ttlSeconds())
        .putInt((int) times.expiration(owner).getEpochSecond())
        .putInt((int) times.inception(owner).getEpochSecond())
        .putShort((short) key.tag())
        .put(apex)
        .array();
  }

  private static byte[] data(byte[] head, DomainName owner, RecordSet set) {
    byte[] name = owner.toWire();
    int octets = head.length;
    for (Rdata rdata : set.rdata()) {
      octets += name.length + RECORD_OCTETS + rdata.length();
    }
    ByteBuffer data = ByteBuffer.allocate(octets).put(head);
    for (Rdata rdata : set.rdata()) {
      data.put(name).putShort((short) set.type().code()).putShort(CLASS_IN);
      data.putInt(set.ttlSeconds()).putShort((short) rdata.length()).put(rdata.toBytes());
    }
    return data.array();
  }

  /// The TTL of NSEC and NSEC3 records: that of a negative answer (RFC 9077).
  public int denialTtlSeconds() {
    int negative = Math.min(zone.soa().ttlSeconds(), zone.soa().minimumSeconds());
    return Math.min(negative, signing().policy().longestTtlSeconds());
  }
}
