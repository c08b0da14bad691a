package dev.holdfast.replica.backup;

import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.codec.CodecException;
import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.codec.StateReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;

/// Reads a backup and verifies all of it.
public final class BackupReader {

  private static final int BUFFER_BYTES = 1 << 16;

  private final String file;
  private final FileChannel content;

  private BackupReader(String file, FileChannel content) {
    this.file = file;
    this.content = content;
  }

  /// The backup in `file`, which may be a pipe.
  ///
  /// @throws InvalidBackupException if it is none, is damaged, or of a format not known here
  /// @throws IOException if the file cannot be read
  public static Backup read(Path file) throws IOException {
    if (Files.isRegularFile(file)) {
      try (FileChannel content = FileChannel.open(file)) {
        return read(file.toString(), content);
      }
    }
    try (InputStream pipe = Files.newInputStream(file)) {
      return read(file.toString(), pipe);
    }
  }

  /// The backup that `in` delivers. It is copied to a [#temporaryFile] first, because no record is
  /// decoded before the digest at the end has been checked.
  ///
  /// @param name of the source, for messages
  public static Backup read(String name, InputStream in) throws IOException {
    try (FileChannel copy = temporaryFile()) {
      in.transferTo(Channels.newOutputStream(copy));
      return read(name, copy);
    }
  }

  /// The backup in `content`, which stays open.
  public static Backup read(String name, FileChannel content) throws IOException {
    return new BackupReader(name, content).backup();
  }

  /// A new file that loses its name at once, so that no copy of the store outlives the process.
  public static FileChannel temporaryFile() throws IOException {
    return FileChannel.open(
        Files.createTempFile("holdfast-", ".backup"),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }

  private Backup backup() throws IOException {
    long bytes = content.size();
    requireBackup();
    Digest digest = requireDigest(bytes);
    try (InputStream in = open()) {
      in.skipNBytes(BackupFileFormat.MAGIC.length);
      Optional<Backup> last = Optional.empty();
      while (last.isEmpty()) {
        last = sectionIfLast(in, digest, bytes);
      }
      return last.get();
    } catch (CodecException e) {
      throw InvalidBackupException.damaged(file, "its digest is right, but " + e.getMessage());
    }
  }

  /// Reads a section, and drops its state if a readable one follows, so that only one needs heap.
  private Optional<Backup> sectionIfLast(InputStream in, Digest digest, long bytes)
      throws IOException {
    Backup section = section(in, digest, bytes);
    return readableSectionFollows(in) ? Optional.empty() : Optional.of(section);
  }

  private static boolean readableSectionFollows(InputStream in) throws IOException {
    in.mark(2 * BackupFileFormat.MAX_MANIFEST_BYTES);
    boolean more = in.readNBytes(Digest.OCTETS + 1).length > Digest.OCTETS;
    in.reset();
    boolean readable = more && BackupFileFormat.manifest(in).formatVersion() <= Formats.NEWEST;
    in.reset();
    return readable;
  }

  private Backup section(InputStream in, Digest digest, long bytes) throws IOException {
    BackupManifest manifest = BackupFileFormat.manifest(in);
    requireFormat(manifest);
    State state = StateReader.read(in).with(Rules.of(manifest.formatVersion()));
    byte[] hash = in.readNBytes(Digest.OCTETS);
    if (hash.length < Digest.OCTETS) {
      throw new CodecException("it ends before the hash of its state");
    }
    Digest expected = Digest.of(hash);
    Digest found = StateHash.of(state);
    if (!found.equals(expected)) {
      throw InvalidBackupException.damaged(
          file, "its state has the hash %s where it says %s".formatted(found, expected));
    }
    requireAgreement(manifest, state);
    return new Backup(manifest, state, found, digest, bytes);
  }

  private void requireBackup() throws IOException {
    try (InputStream in = open()) {
      if (!Arrays.equals(in.readNBytes(BackupFileFormat.MAGIC.length), BackupFileFormat.MAGIC)) {
        throw InvalidBackupException.of(
            file,
            "is no backup: it has no backup header; use a file that 'holdfast backup save' has written");
      }
    }
  }

  /// The digest at the end of the file, which is that of everything before it.
  private Digest requireDigest(long bytes) throws IOException {
    long left = bytes - Digest.OCTETS;
    if (left < BackupFileFormat.MAGIC.length + BackupFileFormat.TRAILER_BYTES - Digest.OCTETS) {
      throw InvalidBackupException.damaged(
          file, "it ends after %d bytes, within its manifest".formatted(bytes));
    }
    MessageDigest sha = Digest.sha256();
    try (InputStream in = open()) {
      byte[] buffer = new byte[BUFFER_BYTES];
      while (left > 0) {
        int read = in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length));
        if (read == 0) {
          throw InvalidBackupException.damaged(file, "it became shorter while it was read");
        }
        sha.update(buffer, 0, read);
        left -= read;
      }
      Digest expected = Digest.of(in.readNBytes(Digest.OCTETS));
      Digest found = Digest.of(sha.digest());
      if (!found.equals(expected)) {
        throw InvalidBackupException.damaged(
            file,
            "the digest of its %d bytes is %s where it ends in %s, so it was cut short or changed"
                .formatted(bytes - Digest.OCTETS, found, expected));
      }
      return found;
    }
  }

  private void requireFormat(BackupManifest manifest) {
    if (manifest.formatVersion() < 1 || manifest.formatVersion() > Formats.NEWEST) {
      throw InvalidBackupException.of(
          file,
          "has format version %d, and this software reads versions up to %d; use Holdfast %s, which wrote it, or a later release"
              .formatted(manifest.formatVersion(), Formats.NEWEST, manifest.version()));
    }
  }

  private void requireAgreement(BackupManifest manifest, State state) {
    if (manifest.revision() != state.revision()) {
      throw InvalidBackupException.damaged(
          file,
          "its state is at revision %d where its manifest says %d"
              .formatted(state.revision(), manifest.revision()));
    }
  }

  private InputStream open() throws IOException {
    return new BufferedInputStream(Channels.newInputStream(content.position(0)), BUFFER_BYTES) {
      @Override
      public void close() {
        // The channel is read again.
      }
    };
  }
}
