package dev.holdfast.spec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Reads the files of `spec/tla` from the jar: modules, their models, and the tables of checks.
public final class Resources {

  /// The folders of `spec/tla`, in the order in which their checks are listed.
  static final List<String> SUBJECTS =
      List.of(
          "core",
          "store",
          "wanted",
          "guards",
          "planner",
          "sources",
          "variants",
          "rollout",
          "undo",
          "targets",
          "signing",
          "consensus",
          "conformance");

  private Resources() {}

  /// The text of a module, whichever subject it belongs to.
  public static Optional<String> module(String name) {
    return inAnySubject(name + ".tla");
  }

  /// The text of a configuration, whichever subject it belongs to.
  public static Optional<String> model(String name) {
    return inAnySubject("models/" + name + ".cfg");
  }

  /// @param file a path below `spec/tla`, such as `core/checks.txt`
  static String table(String file) {
    return text("tla/" + file)
        .orElseThrow(() -> new CheckException(file + " is missing from the jar."));
  }

  private static Optional<String> inAnySubject(String file) {
    return SUBJECTS.stream()
        .flatMap(subject -> text("tla/" + subject + "/" + file).stream())
        .findFirst();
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
