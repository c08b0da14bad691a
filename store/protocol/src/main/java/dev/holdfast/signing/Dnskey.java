package dev.holdfast.signing;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/// The public part of a key: the data of its DNSKEY record (RFC 4034, section 2).
public record Dnskey(Rdata rdata) {

  /// The flags of a zone-signing key, and those of a key that the parent knows.
  public static final int ZSK = 256;

  public static final int KSK = 257;

  /// The number of the algorithm RSA/SHA-256.
  public static final int RSASHA256 = 8;

  private static final int PROTOCOL = 3;
  private static final int HEAD_OCTETS = 4;
  private static final int SHA_1 = 1;
  private static final int SHA_256 = 2;
  private static final int SHA_384 = 4;

  public Dnskey {
    if (!isOne(rdata)) {
      throw new InvalidRecordException("a DNSKEY has flags, protocol, algorithm and a key");
    }
  }

  /// The store may hold malformed values (RFC 3597).
  public static boolean isOne(Rdata rdata) {
    return rdata.length() > HEAD_OCTETS;
  }

  public static Dnskey of(int flags, int algorithm, byte[] publicKey) {
    ByteBuffer octets = ByteBuffer.allocate(HEAD_OCTETS + publicKey.length);
    octets.putShort((short) flags).put((byte) PROTOCOL).put((byte) algorithm).put(publicKey);
    return new Dnskey(Rdata.of(octets.array()));
  }

  /// Whether it has the flag of a key that the parent knows.
  public boolean isKsk() {
    return (rdata.octetAt(1) & 1) != 0;
  }

  Dnskey asZsk() {
    byte[] octets = rdata.toBytes();
    octets[1] &= ~1;
    return new Dnskey(Rdata.of(octets));
  }

  public int algorithm() {
    return rdata.octetAt(3) & 0xff;
  }

  /// The number by which signatures and DS records name it (RFC 4034, appendix B).
  public int tag() {
    int sum = 0;
    for (int i = 0; i < rdata.length(); i++) {
      sum += (rdata.octetAt(i) & 0xff) << (i % 2 == 0 ? 8 : 0);
    }
    return (sum + (sum >>> 16)) & 0xffff;
  }

  /// Its DS record with SHA-256, as a key of the zone at `apex`.
  public Rdata ds(DomainName apex) {
    return ds(apex, SHA_256, "SHA-256");
  }

  /// Whether `ds` names this key. SHA-1 does not count: resolvers ignore it beside other digests.
  public boolean matches(DomainName apex, Rdata ds) {
    return ds.equals(ds(apex)) || ds.equals(ds(apex, SHA_384, "SHA-384"));
  }

  /// Whether a resolver that has the DS records `all` trusts this key. It uses those with SHA-1
  /// only if there are no better ones (RFC 4509, section 3).
  public boolean isTrusted(DomainName apex, List<Rdata> all) {
    return all.stream().anyMatch(ds -> hasDigest(ds, SHA_256) || hasDigest(ds, SHA_384))
        ? all.stream().anyMatch(ds -> matches(apex, ds))
        : all.contains(ds(apex, SHA_1, "SHA-1"));
  }

  /// The tags of the keys that the DS records `all` name. Resolvers ignore records with an unknown
  /// digest, so those are left out.
  public static List<Integer> tagsIn(List<Rdata> all) {
    return all.stream()
        .filter(ds -> hasDigest(ds, SHA_1) || hasDigest(ds, SHA_256) || hasDigest(ds, SHA_384))
        .map(ds -> (int) ByteBuffer.wrap(ds.toBytes()).getChar())
        .distinct()
        .toList();
  }

  private static boolean hasDigest(Rdata ds, int type) {
    return ds.length() > HEAD_OCTETS && ds.octetAt(HEAD_OCTETS - 1) == type;
  }

  private Rdata ds(DomainName apex, int type, String name) {
    try {
      MessageDigest digest = MessageDigest.getInstance(name);
      digest.update(apex.toWire());
      ByteBuffer octets = ByteBuffer.allocate(HEAD_OCTETS + digest.getDigestLength());
      octets.putShort((short) tag()).put((byte) algorithm()).put((byte) type);
      return Rdata.of(octets.put(digest.digest(rdata.toBytes())).array());
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every JDK has " + name, impossible);
    }
  }
}
