package dev.holdfast.spec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Reads resources of the jar: TLA+ modules, models, and the tables of checks.
final class Resources {

  private Resources() {}

  static Optional<String> module(String name) {
    return text("tla/" + name + ".tla");
  }

  static Optional<String> model(String name) {
    return text("models/" + name + ".cfg");
  }

  /// @param file `checks.txt` or `default.txt`
  static String table(String file) {
    return text("models/" + file)
        .orElseThrow(() -> new CheckException("models/" + file + " is missing from the jar."));
  }

  private static Optional<String> text(String path) {
    try (InputStream in = Resources.class.getResourceAsStream(path)) {
      return in == null
          ? Optional.empty()
          : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new CheckException("Cannot read " + path + " from the jar.", e);
    }
  }
}
