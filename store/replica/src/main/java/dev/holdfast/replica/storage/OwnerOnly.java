package dev.holdfast.replica.storage;

import dev.holdfast.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps other users of the machine out of a node's directory, which holds TSIG keys. The
/// launcher's umask does the same for each file in it.
public final class OwnerOnly {

  private static final Logger LOG = LoggerFactory.getLogger(OwnerOnly.class);

  private static final Set<PosixFilePermission> OWNER =
      PosixFilePermissions.fromString("rwx------");

  private OwnerOnly() {}

  /// Creates a directory for this user alone, its missing parents included, so that all their names
  /// survive a power cut.
  public static void createDirectories(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Path parent = directory.toAbsolutePath().getParent();
    createDirectories(parent);
    Files.createDirectory(directory, permissions(directory));
    AtomicFile.syncDirectory(parent);
  }

  /// The permissions of a new directory; none where the file system has no such thing.
  private static FileAttribute<?>[] permissions(Path directory) {
    return hasPermissions(directory)
        ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(OWNER)}
        : new FileAttribute<?>[0];
  }

  private static boolean hasPermissions(Path directory) {
    return directory.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  /// Closes a directory that is there already.
  static void close(Path directory) throws IOException {
    if (!hasPermissions(directory) || OWNER.containsAll(Files.getPosixFilePermissions(directory))) {
      return;
    }
    try {
      Files.setPosixFilePermissions(directory, OWNER);
    } catch (IOException ofAnotherUser) {
      LOG.warn(
          "Other users of this machine may read {}, which holds keys: {}. Make it the node's own"
              + " with chown, and chmod 700",
          directory,
          ofAnotherUser.getMessage());
    }
  }
}
