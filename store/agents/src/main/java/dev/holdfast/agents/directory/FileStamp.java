package dev.holdfast.agents.directory;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/// The attributes of a file that show whether it has changed. Symbolic links are followed.
///
/// @param written time of the last write (mtime)
/// @param changed time of the last write, rename or change of attributes (ctime); equal to
///   `written` where the file system has none
/// @param identity differs between a file and the one that replaces it
/// @param problem why it is no file that can be read; empty for a regular file
record FileStamp(
    Kind kind, long size, Instant written, Instant changed, Object identity, String problem) {

  enum Kind {
    FILE,
    DIRECTORY,
    MISSING,
    BROKEN_LINK,
    /// A named pipe, a device, or a file whose attributes cannot be read.
    UNUSABLE
  }

  static final FileStamp MISSING = without(Kind.MISSING, "it does not exist");

  /// Two writes within this time can leave a file with the same times and size.
  static final Duration TICK = Duration.ofMillis(100);

  private static final String ATTRIBUTES =
      "isRegularFile,isDirectory,size,lastModifiedTime,fileKey";
  private static final String WITH_CTIME = "unix:ctime," + ATTRIBUTES;

  static FileStamp of(Path file) {
    try {
      boolean isUnix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
      Map<String, Object> all = Files.readAttributes(file, isUnix ? WITH_CTIME : ATTRIBUTES);
      boolean isFile = (Boolean) all.get("isRegularFile");
      if (!isFile && !(Boolean) all.get("isDirectory")) {
        return without(Kind.UNUSABLE, "it is not a regular file; remove or replace it");
      }
      FileTime written = (FileTime) all.get("lastModifiedTime");
      return new FileStamp(
          isFile ? Kind.FILE : Kind.DIRECTORY,
          (Long) all.get("size"),
          written.toInstant(),
          ((FileTime) all.getOrDefault("ctime", written)).toInstant(),
          Objects.requireNonNullElse(all.get("fileKey"), ""),
          isFile ? "" : "it is a directory");
    } catch (NoSuchFileException _) {
      return Files.isSymbolicLink(file)
          ? without(Kind.BROKEN_LINK, "it is a symbolic link to a file that does not exist")
          : MISSING;
    } catch (IOException e) {
      return without(Kind.UNUSABLE, reason(e));
    }
  }

  private static FileStamp without(Kind kind, String problem) {
    return new FileStamp(kind, 0, Instant.EPOCH, Instant.EPOCH, "", problem);
  }

  /// The cause of a failed access, without the name of the file.
  static String reason(IOException failure) {
    return switch (failure) {
      case AccessDeniedException _ -> "the planner has no permission to read it";
      case NoSuchFileException _ -> MISSING.problem;
      case FileSystemException other when other.getReason() != null ->
          "it cannot be read: " + other.getReason();
      default -> "it cannot be read: " + failure.getMessage();
    };
  }

  /// Whether the file was renamed, or given its times or permissions, after its last write. A write
  /// sets both times to the same value.
  boolean isFinished() {
    return changed.isAfter(written);
  }

  boolean isSameFile(FileStamp other) {
    return kind == other.kind && identity.equals(other.identity);
  }

  /// Whether a write at this time could leave the stamp as it is.
  boolean isRecentAt(Instant time) {
    return Duration.between(changed, time).abs().compareTo(TICK) < 0;
  }
}
