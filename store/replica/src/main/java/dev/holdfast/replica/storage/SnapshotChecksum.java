package dev.holdfast.replica.storage;

import dev.holdfast.format.Feature;
import dev.holdfast.record.Digest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/// The checksum at the end of a snapshot file, and the first bytes of the file, which tell its
/// kind.
///
/// The checksum only has to detect accidents, and a CRC does that at a small part of the CPU time.
/// Members of earlier releases can verify only a digest, so earlier formats keep it.
enum SnapshotChecksum {
  SHA_256("holdfast-snapsh\n", "digest", Digest.OCTETS),
  CRC_32C("holdfast-snapcrc", "CRC", Integer.BYTES);

  static final int MAGIC_BYTES = 16;

  /// A checksum that is being computed.
  interface Running {
    void update(byte[] bytes, int offset, int length);

    byte[] result();
  }

  private final String magic;
  private final String word;
  private final int bytes;

  SnapshotChecksum(String magic, String word, int bytes) {
    this.magic = magic;
    this.word = word;
    this.bytes = bytes;
  }

  static SnapshotChecksum of(SnapshotHeader header) {
    return Feature.SNAPSHOT_CRCS.isIn(header.formatVersion()) ? CRC_32C : SHA_256;
  }

  /// The checksum of a file that begins with `magic`.
  static Optional<SnapshotChecksum> of(byte[] magic) {
    return Arrays.stream(values()).filter(it -> Arrays.equals(it.magic(), magic)).findFirst();
  }

  byte[] magic() {
    return magic.getBytes(StandardCharsets.US_ASCII);
  }

  /// Its name in messages.
  String word() {
    return word;
  }

  int bytes() {
    return bytes;
  }

  Running begin() {
    return switch (this) {
      case SHA_256 -> new Sha(Digest.sha256());
      case CRC_32C -> new Crc(new CRC32C());
    };
  }

  private record Sha(MessageDigest sha) implements Running {

    @Override
    public void update(byte[] bytes, int offset, int length) {
      sha.update(bytes, offset, length);
    }

    @Override
    public byte[] result() {
      return sha.digest();
    }
  }

  private record Crc(CRC32C crc) implements Running {

    @Override
    public void update(byte[] bytes, int offset, int length) {
      crc.update(bytes, offset, length);
    }

    @Override
    public byte[] result() {
      return ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
    }
  }
}
