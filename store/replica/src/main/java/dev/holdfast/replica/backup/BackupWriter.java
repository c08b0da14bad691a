package dev.holdfast.replica.backup;

import dev.holdfast.protocol.State;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.codec.PreviousFormat;
import dev.holdfast.replica.codec.StateWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/// Writes a backup in one pass, whatever its size. The state is immutable, so the backup is
/// consistent however long that takes.
public final class BackupWriter {

  private static final int BUFFER_OCTETS = 1 << 16;

  private BackupWriter() {}

  /// Writes `state` to `target` and leaves it open.
  public static void write(BackupManifest manifest, State state, OutputStream target)
      throws IOException {
    write(manifest, state, manifest.formatVersion(), target);
  }

  /// Like [#write(BackupManifest,State,OutputStream)], for a receiver that reads formats up to
  /// `readable`. If the state has a newer format, a section in the [PreviousFormat] precedes it.
  public static void write(BackupManifest manifest, State state, int readable, OutputStream target)
      throws IOException {
    MessageDigest ofFile = Digest.sha256();
    OutputStream file = new DigestOutputStream(target, ofFile);
    file.write(BackupFileForm.MAGIC);
    if (readable < manifest.formatVersion() && PreviousFormat.VERSION < manifest.formatVersion()) {
      section(previous(manifest), out -> PreviousFormat.write(state, out), file);
    }
    section(manifest, out -> StateWriter.write(state, out), file);
    target.write(ofFile.digest());
    target.flush();
  }

  /// An older command prints the version, which is the only way to warn its user.
  private static BackupManifest previous(BackupManifest manifest) {
    return new BackupManifest(
        PreviousFormat.VERSION,
        manifest.cluster(),
        manifest.index(),
        manifest.revision(),
        manifest.takenAt(),
        manifest.node(),
        manifest.version() + " (restore with that version; older ones leave out newer settings)");
  }

  private interface Records {
    void writeTo(OutputStream out) throws IOException;
  }

  private static void section(BackupManifest manifest, Records records, OutputStream file)
      throws IOException {
    MessageDigest ofState = Digest.sha256();
    BackupFileForm.write(manifest, file);
    OutputStream out =
        new BufferedOutputStream(new DigestOutputStream(file, ofState), BUFFER_OCTETS);
    records.writeTo(out);
    out.flush();
    file.write(ofState.digest());
  }
}
