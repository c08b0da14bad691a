package dev.holdfast.agents.planfile.layout;

import dev.holdfast.dns.textfile.FileEncoding;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// The file that gives plan files a number, so that they have an order without git.
public final class NumberFile {
  public static final String NAME = "holdfast.version";

  /// What [#parse] accepts, for messages.
  public static final String FORM = "a whole number from 1 to " + Long.MAX_VALUE;

  /// Why [#read] has found no number.
  public static final String INVALID =
      "it must contain only " + FORM + "; write the number of these plan files into it";

  private static final int MAX_BYTES = 1024;

  private NumberFile() {}

  public static boolean isNamedAsOne(Path file) {
    return file.endsWith(NAME);
  }

  /// Finds the file beside the path that the user has named, or else in a directory of its
  /// configuration.
  public static Optional<Path> find(PlanSource source, PlanLayout layout) {
    return Stream.concat(Stream.of(source.path()), layout.tops().stream())
        .distinct()
        .map(it -> layout.isSingle(it) ? it.resolveSibling(NAME) : it.resolve(NAME))
        .filter(it -> Files.exists(it, LinkOption.NOFOLLOW_LINKS))
        .findFirst();
  }

  public static OptionalLong parse(String text) {
    try {
      return text.matches("0*[1-9][0-9]*")
          ? OptionalLong.of(Long.parseLong(text))
          : OptionalLong.empty();
    } catch (NumberFormatException _) {
      return OptionalLong.empty();
    }
  }

  /// Returns empty if the file has anything but one number, with blanks and line ends around it.
  public static OptionalLong read(Path file) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      Charset charset = FileEncoding.detect(in).charset();
      String text = new String(in.readNBytes(MAX_BYTES), charset);
      return in.read() < 0 ? parse(text.strip()) : OptionalLong.empty();
    }
  }
}
