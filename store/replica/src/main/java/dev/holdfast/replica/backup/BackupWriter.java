package dev.holdfast.replica.backup;

import dev.holdfast.access.Role;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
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

  private static final int BUFFER_BYTES = 1 << 16;

  /// The format of release 0.2.0. If a file has several sections, that release discards the first,
  /// uses the second and ignores the others. So its section needs a placeholder before it.
  private static final int READS_SECOND_SECTION = 6;

  private BackupWriter() {}

  /// Like [#write(BackupManifest,State,OutputStream)], for a receiver that reads formats up to
  /// `readable`. If the state has a newer format, a section for that receiver precedes it.
  public static void write(BackupManifest manifest, State state, int readable, OutputStream target)
      throws IOException {
    MessageDigest ofFile = Digest.sha256();
    OutputStream file = new DigestOutputStream(target, ofFile);
    file.write(BackupFileFormat.MAGIC);
    if (readable < manifest.formatVersion()) {
      writeOlderSections(manifest, state, readable, file);
    }
    section(manifest, out -> StateWriter.write(state, out), file);
    target.write(ofFile.digest());
    target.flush();
  }

  private static void writeOlderSections(
      BackupManifest manifest, State state, int readable, OutputStream file) throws IOException {
    int format = Math.max(readable, PreviousFormat.OLDEST);
    if (format == READS_SECOND_SECTION) {
      olderSection(manifest, State.begunIn(format), format, file);
    }
    if (format < manifest.formatVersion()) {
      olderSection(manifest, state, format, file);
    }
  }

  private static void olderSection(
      BackupManifest manifest, State state, int format, OutputStream file) throws IOException {
    section(older(manifest, format, state), out -> PreviousFormat.write(state, format, out), file);
  }

  /// An older command prints the version, which is the only way to warn its user.
  private static BackupManifest older(BackupManifest manifest, int format, State state) {
    long lostKeys =
        state.access().tokens().values().stream()
            .filter(it -> !PreviousFormat.holds(format, it))
            .count();
    boolean losesWriters =
        !Feature.WRITERS.isIn(format)
            && state.access().grants().keySet().stream().anyMatch(it -> it.role() == Role.WRITER);
    return new BackupManifest(
        format,
        manifest.cluster(),
        manifest.index(),
        state.revision(),
        manifest.takenAt(),
        manifest.node(),
        manifest.version()
            + " (restore with that version; older ones leave out newer settings%s%s)"
                .formatted(
                    losesWriters ? " and the role writer" : "",
                    lostKeys == 0 ? "" : " and %d of the TSIG keys".formatted(lostKeys)));
  }

  private interface Records {
    void writeTo(OutputStream out) throws IOException;
  }

  private static void section(BackupManifest manifest, Records records, OutputStream file)
      throws IOException {
    MessageDigest ofState = Digest.sha256();
    BackupFileFormat.write(manifest, file);
    OutputStream out =
        new BufferedOutputStream(new DigestOutputStream(file, ofState), BUFFER_BYTES);
    records.writeTo(out);
    out.flush();
    file.write(ofState.digest());
  }
}
