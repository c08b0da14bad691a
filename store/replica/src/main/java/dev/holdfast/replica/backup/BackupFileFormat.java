package dev.holdfast.replica.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.codec.Codec;
import dev.holdfast.replica.codec.CodecException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/// The form of a backup file: sixteen bytes that name it, the manifest, the state as a stream of
/// records (see [dev.holdfast.replica.codec.StateWriter]), the state's hash, and the SHA-256 of
/// everything before it.
///
/// Manifest, state and hash form a section. A file for an older command has several: the last one
/// holds the complete state, and an earlier one is in that command's format. A reader checks the
/// digest of the whole file, and uses the last section whose format it knows.
final class BackupFileFormat {

  static final byte[] MAGIC = "holdfast-backup\n".getBytes(StandardCharsets.US_ASCII);

  /// Bytes behind the state: its hash and the digest of the file.
  static final int TRAILER_BYTES = 2 * Digest.OCTETS;

  static final int MAX_MANIFEST_BYTES = 1 << 16;

  private BackupFileFormat() {}

  static void write(BackupManifest manifest, OutputStream out) throws IOException {
    CodedOutputStream bytes = CodedOutputStream.newInstance(out);
    bytes.writeBytesNoTag(Codec.encode(manifest));
    bytes.flush();
  }

  /// @throws CodecException if the manifest is missing or cannot be read
  static BackupManifest manifest(InputStream in) throws IOException {
    int first = in.read();
    int length = first < 0 ? 0 : CodedInputStream.readRawVarint32(first, in);
    boolean possible = length > 0 && length <= MAX_MANIFEST_BYTES;
    byte[] bytes = possible ? in.readNBytes(length) : new byte[0];
    if (bytes.length == 0 || bytes.length != length) {
      throw new CodecException("it has no manifest");
    }
    return Codec.decode("its manifest", BackupManifest.class, ByteString.copyFrom(bytes));
  }
}
