package dev.holdfast.file;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/// Replaces files atomically. The content is written to a temporary file in the same directory,
/// synced, and renamed over the target. So readers, and the machine after a power cut, find the
/// complete old content or the complete new one.
///
/// A rename puts another file in the target's place, so the caller has to say whose file it is:
///
/// - [#replace] is for a file that a user has named, and that other programs may read.
/// - [#replaceSecret] is for a key.
/// - [#replaceOwn] is for a file in Holdfast's own directory.
public final class AtomicFile {

  /// The steps in which a file is replaced, in their order.
  public enum Step {
    CREATE,
    WRITE,
    SYNC,
    RENAME,
    SYNC_NAME
  }

  /// Called before each step of a write, so that tests can make it fail.
  @FunctionalInterface
  public interface Disk {
    void before(Step step, Path target) throws IOException;
  }

  /// Writes a file's content.
  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /// Writes a file's content as characters.
  @FunctionalInterface
  public interface Text {
    void writeTo(Writer out) throws IOException;
  }

  private static final Set<OpenOption> NEW =
      Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
  private static final Set<OpenOption> OVERWRITE =
      Set.of(
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.WRITE);
  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private static volatile Disk disk = (_, _) -> {};

  private AtomicFile() {}

  /// Only tests call this.
  public static void use(Disk other) {
    disk = other;
  }

  /// Encodes `text` in UTF-8.
  public static Content utf8(Text text) {
    return out -> {
      Writer writer = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
      text.writeTo(writer);
      writer.flush();
    };
  }

  /// Has the result of the shell's `>`, but atomically. Symbolic links are followed, and the umask
  /// gives a new file its mode. An existing file keeps its mode, and its owner and group as far as
  /// this user may assign them. Further hard links keep the old content.
  ///
  /// The directory is not synced, because a user may lack the permission to open it.
  public static void replace(Path file, Content content) throws IOException {
    // This lets the kernel follow the links first. It refuses a loop, and a link that another user
    // has put into a directory such as /tmp.
    Optional<PosixFileAttributes> old = attributes(file);
    if (old.isPresent() && !old.get().isRegularFile()) {
      throw new FileSystemException(file.toString(), null, "it is not a regular file");
    }
    Path target = followLinks(file.toAbsolutePath());
    Path part = temporaryBeside(target);
    if (old.isEmpty()) {
      write(part, target, content, NEW);
      return;
    }
    Content withOldAttributes =
        out -> {
          content.writeTo(out);
          copyAttributes(old.get(), part);
        };
    write(part, target, withOldAttributes, NEW, OWNER_ONLY);
  }

  /// Writes a file that only this user can read, from its first byte on. It takes nothing over from
  /// an existing file and follows no link, because either could give the secret to somebody else.
  public static void replaceSecret(Path file, Content content) throws IOException {
    write(temporaryBeside(file), file, content, NEW, OWNER_ONLY);
  }

  /// Replaces a file that has only one writer. When this returns, the new content survives a power
  /// cut. The temporary file is always `NAME.part`, so the next write reuses one that a crash has
  /// left.
  public static void replaceOwn(Path file, Content content) throws IOException {
    write(file.resolveSibling(file.getFileName() + ".part"), file, content, OVERWRITE);
    syncName(file);
  }

  /// A hidden name in the directory of `target` that no other writer uses.
  public static Path temporaryBeside(Path target) throws NoSuchFileException {
    Path directory = target.toAbsolutePath().getParent();
    if (Files.notExists(directory)) {
      throw new NoSuchFileException(directory.toString());
    }
    return directory.resolve(".holdfast-" + UUID.randomUUID() + ".new");
  }

  /// Gives a complete and synced file or directory its final name, which then survives a power cut.
  public static void publish(Path part, Path target) throws IOException {
    rename(part, target);
    syncName(target);
  }

  /// Renames `part` over `target` in one step, which a power cut can still undo.
  public static void rename(Path part, Path target) throws IOException {
    disk.before(Step.RENAME, target);
    Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
  }

  /// Makes the names in a directory survive a power cut.
  public static void syncDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  private static void syncName(Path target) throws IOException {
    disk.before(Step.SYNC_NAME, target);
    syncDirectory(target.toAbsolutePath().getParent());
  }

  private static void write(
      Path part, Path target, Content content, Set<OpenOption> options, FileAttribute<?>... mode)
      throws IOException {
    try {
      disk.before(Step.CREATE, target);
      try (FileChannel channel = FileChannel.open(part, options, mode)) {
        disk.before(Step.WRITE, target);
        content.writeTo(Channels.newOutputStream(channel));
        disk.before(Step.SYNC, target);
        channel.force(true);
      }
      rename(part, target);
    } catch (IOException | RuntimeException e) {
      // On a full disk the unfinished file may hold the space that the node needs.
      Files.deleteIfExists(part);
      throw e;
    }
  }

  private static Optional<PosixFileAttributes> attributes(Path file) throws IOException {
    try {
      return Optional.of(Files.readAttributes(file, PosixFileAttributes.class));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  /// Unlike [Path#toRealPath], this follows a link whose target does not exist yet.
  private static Path followLinks(Path file) throws IOException {
    return Files.isSymbolicLink(file)
        ? followLinks(file.resolveSibling(Files.readSymbolicLink(file)))
        : file;
  }

  private static void copyAttributes(PosixFileAttributes old, Path part) throws IOException {
    PosixFileAttributeView view =
        Files.getFileAttributeView(part, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    try {
      view.setGroup(old.group());
      view.setOwner(old.owner());
    } catch (FileSystemException _) {
      // Only root can give a file away, and other users can assign only their own groups.
    }
    String mode = PosixFilePermissions.toString(old.permissions());
    PosixFileAttributes created = view.readAttributes();
    if (!created.group().equals(old.group())) {
      // The members of the new group had only the permissions of all others.
      mode = mode.substring(0, 3) + mode.substring(6).repeat(2);
    }
    // Some file systems have one mode for all files, and refuse to set any.
    if (!mode.equals(PosixFilePermissions.toString(created.permissions()))) {
      view.setPermissions(PosixFilePermissions.fromString(mode));
    }
  }
}
