package dev.holdfast.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// The version of this software, as the build has written it.
public final class Version {

  /// The number of the release, such as `0.2.0`.
  public static final String TEXT = read("version.txt");

  /// The abbreviated commit of the sources, followed by `-dirty` if files differed from that
  /// commit. It is `unknown` if the sources were not in a git repository.
  public static final String COMMIT = read("commit.txt");

  private Version() {}

  private static String read(String resource) {
    try (InputStream in = Version.class.getResourceAsStream(resource)) {
      String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return text.isBlank() ? "unknown" : text.strip();
    } catch (IOException damaged) {
      throw new UncheckedIOException("cannot read the resource " + resource, damaged);
    }
  }
}
