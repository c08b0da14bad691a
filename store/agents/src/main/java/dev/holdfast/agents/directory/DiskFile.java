package dev.holdfast.agents.directory;

import dev.holdfast.agents.git.BlobId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/// One state of a file on the disk, with the id that git would give it.
final class DiskFile {
  private final Path real;
  private final FileStamp stamp;
  private final String id;
  private final boolean wasRecent;
  private Optional<String> idWithUnixLines = Optional.empty();
  private boolean wasCommitted;

  private DiskFile(Path real, FileStamp stamp) throws IOException {
    this.real = real;
    this.stamp = stamp;
    this.wasRecent = stamp.isRecentAt(Instant.now());
    this.id = BlobId.of(real, stamp.size());
  }

  /// Returns empty if the file cannot be read, or changes meanwhile. The reader of its zone reports
  /// that.
  ///
  /// @param before is returned if the file has not changed
  static Optional<DiskFile> of(Path real, Optional<DiskFile> before) {
    FileStamp stamp = FileStamp.of(real);
    if (before.isPresent()
        && !before.get().wasRecent
        && before.get().stamp.equals(stamp)
        && before.get().real.equals(real)) {
      return before;
    }
    try {
      return stamp.kind() == FileStamp.Kind.FILE
          ? Optional.of(new DiskFile(real, stamp)).filter(DiskFile::isUnchanged)
          : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  Path real() {
    return real;
  }

  FileStamp stamp() {
    return stamp;
  }

  String id() {
    return id;
  }

  boolean isUnchanged() {
    return FileStamp.of(real).equals(stamp);
  }

  /// Whether the file has the contents with this id, apart from its line ends.
  boolean matches(String committed) throws IOException {
    if (id.equals(committed)) {
      return true;
    }
    if (idWithUnixLines.isEmpty()) {
      idWithUnixLines = Optional.of(BlobId.withUnixLines(real)).filter(_ -> isUnchanged());
    }
    return idWithUnixLines.equals(Optional.of(committed));
  }

  /// Whether the file was that of a commit which was checked out. Such a file is nobody's edit.
  boolean wasCommitted() {
    return wasCommitted;
  }

  void markCommitted() {
    wasCommitted = true;
  }
}
