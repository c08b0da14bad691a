package dev.holdfast.record;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// A SHA-256 digest.
public final class Digest {

  public static final int OCTETS = 32;

  // Each remembered reply has a digest. With an array it would take 64 bytes of heap, and not 40.
  private final long first;
  private final long second;
  private final long third;
  private final long fourth;

  private Digest(byte[] octets) {
    ByteBuffer words = ByteBuffer.wrap(octets);
    first = words.getLong();
    second = words.getLong();
    third = words.getLong();
    fourth = words.getLong();
  }

  /// The digest that has these octets.
  ///
  /// @throws InvalidRecordException unless there are [#OCTETS] of them
  public static Digest of(byte[] octets) {
    if (octets.length != OCTETS) {
      throw new InvalidRecordException(
          "a digest has %d octets, not %d".formatted(OCTETS, octets.length));
    }
    return new Digest(octets);
  }

  /// The digest of `content`.
  public static Digest ofContent(byte[] content) {
    return new Digest(sha256().digest(content));
  }

  /// A fresh SHA-256, which every Java platform has.
  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("this Java platform has no SHA-256", impossible);
    }
  }

  public byte[] toBytes() {
    return ByteBuffer.allocate(OCTETS)
        .putLong(first)
        .putLong(second)
        .putLong(third)
        .putLong(fourth)
        .array();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Digest digest
        && first == digest.first
        && second == digest.second
        && third == digest.third
        && fourth == digest.fourth;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(first ^ second ^ third ^ fourth);
  }

  @Override
  public String toString() {
    return HexFormat.of().formatHex(toBytes());
  }
}
