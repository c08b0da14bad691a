package dev.holdfast.dns.textfile;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reads small files: configurations, keys and secrets.
public final class TextFile {

  private static final int MAX_BYTES = 1 << 20;

  private TextFile() {}

  /// The text without its byte-order mark, and with line feeds at the ends of lines.
  ///
  /// @throws NotTextException if the file is too large or in an unknown encoding
  public static String read(Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    }
    if (bytes.length > MAX_BYTES) {
      throw new NotTextException("%s is larger than %d bytes".formatted(file, MAX_BYTES));
    }
    InputStream in = new ByteArrayInputStream(bytes);
    try (Reader text = FileEncoding.detect(in).reader(in)) {
      return text.readAllAsString().replace("\r\n", "\n").replace('\r', '\n');
    } catch (CharacterCodingException unknown) {
      throw new NotTextException("%s is not UTF-8; save it as UTF-8".formatted(file));
    }
  }

  /// The lines that are not empty, without comments and surrounding white space.
  public static List<String> lines(Path file) throws IOException {
    return withoutComments(read(file))
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /// Removes comments in BIND's syntax: from `#` or `//` to the end of the line, and from `/*` to
  /// `*/`. A comment begins only where a word could, because a secret may itself contain `//`.
  public static String withoutComments(String text) {
    StringBuilder kept = new StringBuilder(text.length());
    boolean isQuoted = false;
    boolean mayBegin = true;
    int at = 0;
    while (at < text.length()) {
      int end = mayBegin && !isQuoted ? endOfComment(text, at) : at;
      if (end > at) {
        kept.append(' ');
        at = end;
        continue;
      }
      char c = text.charAt(at++);
      isQuoted = c == '"' ? !isQuoted : isQuoted && c != '\n';
      mayBegin = Character.isWhitespace(c) || "\";{}".indexOf(c) >= 0;
      kept.append(c);
    }
    return kept.toString();
  }

  /// Where the comment that begins at `at` ends; `at` if none does.
  private static int endOfComment(String text, int at) {
    if (text.startsWith("/*", at)) {
      int end = text.indexOf("*/", at + 2);
      return end < 0 ? text.length() : end + 2;
    }
    if (text.startsWith("#", at) || text.startsWith("//", at)) {
      int end = text.indexOf('\n', at);
      return end < 0 ? text.length() : end;
    }
    return at;
  }
}
