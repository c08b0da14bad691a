package dev.holdfast.dns.dnstap;

import dev.holdfast.dns.dnstap.FrameStreams.Control;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Set;

/// A file and its predecessor, whose name ends with `.1`. Readers accept only one stream in a file,
/// so each new stream starts a new file.
public final class DnstapFile implements DnstapOutput {
  private static final byte[] START = FrameStreams.control(Control.START);
  private static final byte[] STOP = FrameStreams.control(Control.STOP);

  private final Path path;
  private final Path previous;
  private final long maxBytes;
  private FileChannel channel;

  /// @param maxBytes of both files together
  public DnstapFile(Path path, long maxBytes) {
    this.path = path;
    this.previous = Path.of(path + ".1");
    this.maxBytes = maxBytes;
  }

  @Override
  public void open() throws IOException {
    requireReplaceable(path);
    requireReplaceable(previous);
    if (Files.exists(path) && Files.size(path) > START.length + STOP.length) {
      Files.move(path, previous, StandardCopyOption.REPLACE_EXISTING);
    }
    Files.deleteIfExists(path);
    channel =
        FileChannel.open(
            path,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    FrameStreams.write(START, channel);
  }

  /// A mistake in the path must not destroy another file.
  private static void requireReplaceable(Path file) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        && !(Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && beginsAsDnstap(file))) {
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

  /// Starts a new file if the current one is full, or has been moved away.
  @Override
  public void write(byte[] frames) throws IOException {
    if (channel.position() + frames.length + STOP.length > maxBytes / 2 || Files.notExists(path)) {
      finish();
      close();
      open();
    }
    FrameStreams.write(frames, channel);
  }

  @Override
  public void finish() throws IOException {
    FrameStreams.write(STOP, channel);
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
