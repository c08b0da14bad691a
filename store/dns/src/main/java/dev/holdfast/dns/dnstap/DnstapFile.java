package dev.holdfast.dns.dnstap;

import dev.holdfast.dns.dnstap.FrameStreams.Control;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/// A file and its predecessor, whose name ends with `.1`. Readers accept only one stream in a file,
/// so each new stream starts a new file, and each file must begin with the frame START.
///
/// Programs such as logrotate rename, replace or truncate the file without telling the node. So
/// each write first checks that the path still leads to the open file, with all that was written.
/// Otherwise the node would write into a deleted file, or into one that lacks its START.
public final class DnstapFile implements DnstapOutput {
  private static final byte[] START = FrameStreams.control(Control.START);
  private static final byte[] STOP = FrameStreams.control(Control.STOP);

  /// logrotate renames the file and then creates an empty one. It reports an error if the node has
  /// created one in between.
  private static final Duration WAIT_FOR_SUCCESSOR = Duration.ofMillis(50);

  private final Path path;
  private final long maxBytes;
  private FileChannel channel;

  /// The device and inode of the open file.
  private Object fileKey;

  /// The size that the open file has unless another program has truncated it.
  private long size;

  /// @param maxBytes of both files together
  public DnstapFile(Path path, long maxBytes) {
    this.path = path;
    this.maxBytes = maxBytes;
  }

  /// Finds out why [#open] would fail, without changing anything.
  public static Optional<String> check(Path path) {
    try {
      requireUsable(path);
      return Optional.empty();
    } catch (AccessDeniedException denied) {
      return Optional.of("this user may not read " + denied.getFile());
    } catch (IOException unusable) {
      return Optional.of(unusable.getMessage());
    }
  }

  @Override
  public void open() throws IOException {
    requireUsable(path);
    if (Files.exists(path) && Files.size(path) > START.length + STOP.length) {
      Files.move(path, previousOf(path), StandardCopyOption.REPLACE_EXISTING);
    }
    // An empty file is used as it is, because logrotate has given it the configured owner and mode.
    if (Files.exists(path) && !Files.isWritable(path)) {
      Files.delete(path);
    }
    channel =
        FileChannel.open(
            path,
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    fileKey = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    beginStream();
  }

  private static Path previousOf(Path path) {
    return Path.of(path + ".1");
  }

  private static void requireUsable(Path path) throws IOException {
    requireReplaceable(path);
    requireReplaceable(previousOf(path));
    Path directory = path.toAbsolutePath().getParent();
    if (!Files.isDirectory(directory)) {
      throw new IOException(
          "there is no directory %s; create it, or choose another path".formatted(directory));
    }
    if (!Files.isWritable(directory) || !Files.isExecutable(directory)) {
      throw new IOException(
          "this user may not create files in %s; change its owner, or choose another path"
              .formatted(directory));
    }
  }

  /// A mistake in the path must not destroy another file.
  private static void requireReplaceable(Path file) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        && !(Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
            && (Files.size(file) == 0 || beginsAsDnstap(file)))) {
      throw new IOException(
          file + " exists and is not a dnstap file; move it away, or choose another path");
    }
  }

  private static boolean beginsAsDnstap(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] first = in.readNBytes(START.length);
      return Arrays.equals(first, Arrays.copyOf(START, first.length));
    }
  }

  /// Starts a new file if the current one is full, or another program has rotated it.
  @Override
  public void write(byte[] frames) throws IOException {
    if (isRotated() || size + frames.length + STOP.length > maxBytes / 2) {
      finish();
      close();
      if (Files.notExists(path)) {
        LockSupport.parkNanos(WAIT_FOR_SUCCESSOR.toNanos());
      }
      open();
    }
    append(frames);
  }

  private boolean isRotated() throws IOException {
    try {
      BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
      return !Objects.equals(found.fileKey(), fileKey) || found.size() < size;
    } catch (NoSuchFileException _) {
      return true;
    }
  }

  private void beginStream() throws IOException {
    channel.truncate(0);
    FrameStreams.write(START, channel);
    size = START.length;
  }

  /// A truncation can come between any check and the write, so the size is checked afterwards too.
  private void append(byte[] frames) throws IOException {
    do {
      if (channel.size() < size) {
        beginStream();
      }
      FrameStreams.write(frames, channel);
      size += frames.length;
    } while (channel.size() < size);
  }

  @Override
  public void finish() throws IOException {
    append(STOP);
  }

  @Override
  public void close() throws IOException {
    if (channel != null) {
      channel.close();
    }
  }

  @Override
  public String toString() {
    return "the file " + path;
  }
}
