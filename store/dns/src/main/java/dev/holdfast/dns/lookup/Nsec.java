package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.SortedSet;
import java.util.TreeSet;

/// The parts of NSEC and NSEC3 records (RFC 4034, section 4; RFC 5155).
public final class Nsec {

  private static final int HASH_CHARACTERS = 32;
  private static final int WINDOW_OCTETS = 32;

  private Nsec() {}

  /// The types that `owner` has in a zone that the nodes sign, without NSEC and RRSIG. At a
  /// delegation, only NS and DS belong to the zone.
  public static SortedSet<RecordType> types(Zone zone, DomainName owner) {
    SortedSet<RecordType> types = new TreeSet<>();
    RecordSets contents = zone.contents(owner);
    boolean atApex = owner.equals(zone.name());
    boolean isCut = !atApex && contents.has(RecordType.NS);
    for (RecordSet set : contents) {
      if (!isCut || set.type().equals(RecordType.NS) || set.type().equals(RecordType.DS)) {
        types.add(set.type());
      }
    }
    if (atApex) {
      types.add(RecordType.SOA);
      zone.signing().orElseThrow().recordSets(owner).forEach(set -> types.add(set.type()));
    }
    return types;
  }

  /// An NSEC record that lists `types`, and also NSEC and RRSIG.
  public static RecordSet of(DomainName next, SortedSet<RecordType> types, int ttlSeconds) {
    SortedSet<RecordType> all = new TreeSet<>(types);
    all.add(RecordType.RRSIG);
    all.add(RecordType.NSEC);
    return RecordSet.of(RecordType.NSEC, ttlSeconds, withBitmap(next.toWire(), all));
  }

  /// Returns `head` followed by the bit map of `types`.
  public static Rdata withBitmap(byte[] head, SortedSet<RecordType> types) {
    ByteArrayOutputStream octets = new ByteArrayOutputStream();
    octets.writeBytes(head);
    for (int window : types.stream().mapToInt(type -> type.code() >> 8).distinct().toArray()) {
      byte[] bits = new byte[WINDOW_OCTETS];
      int length = 0;
      for (RecordType type : types) {
        if (type.code() >> 8 == window) {
          length = (type.code() & 0xff) / 8 + 1;
          bits[length - 1] |= (byte) (0x80 >> type.code() % 8);
        }
      }
      octets.write(window);
      octets.write(length);
      octets.write(bits, 0, length);
    }
    return Rdata.of(octets.toByteArray());
  }

  /// The owner of the NSEC3 record for `name`. Base 32 keeps the order of the hashes.
  public static DomainName hashed(DomainName name, DomainName apex, byte[] salt, int iterations) {
    MessageDigest sha1 = sha1();
    byte[] hash = name.toWire();
    for (int i = 0; i <= iterations; i++) {
      sha1.update(hash);
      hash = sha1.digest(salt);
    }
    String digits = new BigInteger(1, hash).toString(32);
    String label = "0".repeat(HASH_CHARACTERS - digits.length()) + digits;
    ByteArrayOutputStream wire = new ByteArrayOutputStream();
    wire.write(HASH_CHARACTERS);
    wire.writeBytes(label.getBytes(StandardCharsets.US_ASCII));
    wire.writeBytes(apex.toWire());
    return DomainName.fromWire(wire.toByteArray());
  }

  /// The hash of `name` without salt and further iterations (RFC 9276).
  public static byte[] hash(DomainName name) {
    return sha1().digest(name.toWire());
  }

  private static MessageDigest sha1() {
    try {
      return MessageDigest.getInstance("SHA-1");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every JDK has SHA-1", impossible);
    }
  }
}
