package dev.holdfast.agents.git;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.Consumer;

/// Computes the id that git gives to the contents of a file.
public final class BlobId {
  private static final int BUFFER_BYTES = 64 << 10;

  private BlobId() {}

  public static String of(Path file, long size) throws IOException {
    MessageDigest digest = begin(size);
    byte[] buffer = new byte[Math.clamp(size, 1, BUFFER_BYTES)];
    try (InputStream in = Files.newInputStream(file)) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        digest.update(buffer, 0, count);
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /// Git stores the target of a symbolic link as its contents.
  public static String ofLink(String target) {
    byte[] bytes = target.getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(begin(bytes.length).digest(bytes));
  }

  /// The id after each CRLF has become LF, as `core.autocrlf` and the attribute `eol` store a file.
  public static String withUnixLines(Path file) throws IOException {
    MessageDigest digest = begin(copyWithUnixLines(file, _ -> {}));
    copyWithUnixLines(file, digest::update);
    return HexFormat.of().formatHex(digest.digest());
  }

  private static long copyWithUnixLines(Path file, Consumer<byte[]> target) throws IOException {
    long size = 0;
    try (InputStream in = Files.newInputStream(file)) {
      String carried = "";
      byte[] read;
      do {
        read = in.readNBytes(BUFFER_BYTES);
        String text =
            (carried + new String(read, StandardCharsets.ISO_8859_1)).replace("\r\n", "\n");
        carried = read.length > 0 && text.endsWith("\r") ? "\r" : "";
        byte[] part =
            text.substring(0, text.length() - carried.length())
                .getBytes(StandardCharsets.ISO_8859_1);
        target.accept(part);
        size += part.length;
      } while (read.length > 0);
    }
    return size;
  }

  private static MessageDigest begin(long size) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-1");
      digest.update(("blob " + size + "\0").getBytes(StandardCharsets.US_ASCII));
      return digest;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-1", e);
    }
  }
}
