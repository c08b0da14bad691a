package dev.holdfast.replica.storage;

import dev.holdfast.file.AtomicFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Properties;
import java.util.zip.CRC32C;

/// A small text file of a node's directory. It is only ever replaced as a whole, so a full disk or
/// a crash leaves the old content or the new. Its first line is a checksum of the rest, for a disk
/// that loses writes it has confirmed.
///
/// The checksum is a comment, so that older releases can read the file; their files, which have
/// none, are read here too.
final class SmallFile {

  private static final String CHECKSUM = "# checksum ";

  private final Path path;

  SmallFile(Path path) {
    this.path = path;
  }

  Path path() {
    return path;
  }

  boolean exists() {
    return Files.exists(path);
  }

  /// Replaces the content; when this returns the new one is on the disk under the file's name.
  void write(String text) throws IOException {
    byte[] bytes = (CHECKSUM + checksum(text) + "\n" + text).getBytes(StandardCharsets.UTF_8);
    AtomicFile.replaceOwn(path, out -> out.write(bytes));
  }

  /// The text without its checksum.
  ///
  /// @throws IOException if the file cannot be read, or its checksum is wrong
  String read() throws IOException {
    String all = Files.readString(path);
    if (!all.startsWith(CHECKSUM)) {
      return all;
    }
    int end = all.indexOf('\n') + 1;
    String text = all.substring(end);
    if (end == 0 || !all.substring(CHECKSUM.length(), end - 1).equals(checksum(text))) {
      throw new IOException("its checksum does not match its content");
    }
    return text;
  }

  /// The text as properties; fails as [#read].
  Properties properties() throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(read()));
    return properties;
  }

  private static String checksum(String text) {
    CRC32C crc = new CRC32C();
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }
}
