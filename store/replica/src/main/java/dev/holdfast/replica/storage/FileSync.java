package dev.holdfast.replica.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/// Makes files survive a power cut: their content, and the directory entry that names them.
public final class FileSync {

  /// The steps in which a file is replaced, in their order.
  enum Step {
    CREATE,
    WRITE,
    SYNC,
    RENAME,
    SYNC_NAME
  }

  /// Called before each step of a write, so that tests can make it fail.
  @FunctionalInterface
  interface Disk {
    void before(Step step, Path target) throws IOException;
  }

  private static volatile Disk disk = (_, _) -> {};

  private FileSync() {}

  static void use(Disk other) {
    disk = other;
  }

  /// Writes a file's content.
  @FunctionalInterface
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /// Puts a complete file at `target`, or leaves whatever is there: the content is written beside
  /// it, synchronised, and moved over it in one step.
  static void replace(Path target, Content content) throws IOException {
    Path part = target.resolveSibling(target.getFileName() + ".part");
    try {
      disk.before(Step.CREATE, target);
      write(part, target, content);
      publish(part, target);
    } catch (IOException | RuntimeException e) {
      // On a full disk the unfinished file may hold the space that the node needs.
      Files.deleteIfExists(part);
      throw e;
    }
  }

  private static void write(Path part, Path target, Content content) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            part,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      disk.before(Step.WRITE, target);
      content.writeTo(Channels.newOutputStream(channel));
      disk.before(Step.SYNC, target);
      channel.force(true);
    }
  }

  /// Gives a complete and synchronised file its final name.
  static void publish(Path part, Path target) throws IOException {
    disk.before(Step.RENAME, target);
    Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
    disk.before(Step.SYNC_NAME, target);
    directory(target.getParent());
  }

  /// Synchronises the names in a directory.
  public static void directory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /// Creates a directory for this user alone, its missing parents included, so that all their names
  /// survive.
  public static void createDirectories(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Path parent = directory.toAbsolutePath().getParent();
    createDirectories(parent);
    Files.createDirectory(directory, OwnerOnly.directory(directory));
    directory(parent);
  }
}
