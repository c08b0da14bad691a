package dev.holdfast.spec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Reads the files of `spec/tla`: modules, their models, and the tables of checks. They come from
/// the jar, unless the variable `HOLDFAST_SPEC` names such a directory. `./holdfast` sets it, so
/// that an edited file is checked without a build.
public final class Resources {

  /// The directory with the models of what only earlier releases need.
  static final String LEGACY = "legacy";

  /// The directories of `spec/tla`, in the order in which their checks are listed.
  private static final List<String> SUBJECTS =
      List.of(
          "core",
          "wanted",
          "sources",
          "undo",
          "guards",
          "store",
          "planner",
          "targets",
          "signing",
          "consensus",
          "conformance",
          LEGACY);

  private static final Optional<Path> DIRECTORY =
      Optional.ofNullable(System.getenv("HOLDFAST_SPEC")).filter(it -> !it.isEmpty()).map(Path::of);

  private static final String ORIGIN =
      DIRECTORY.map(it -> it + " (HOLDFAST_SPEC)").orElse("the jar");

  private static Optional<CheckList> checks = Optional.empty();

  /// The texts by file name. Each subject that lacks a file costs a search of the whole class path.
  private static final Map<String, Optional<String>> FOUND = new ConcurrentHashMap<>();

  private Resources() {}

  /// Whether this existing file is in the directory from which the specification is read.
  public static boolean contains(Path file) throws IOException {
    return DIRECTORY.isPresent() && file.toRealPath().startsWith(DIRECTORY.get().toRealPath());
  }

  /// The text of a module, whichever subject it belongs to.
  public static Optional<String> module(String name) {
    return inAnySubject(name + ".tla");
  }

  /// The text of a configuration, whether a file has it or a table of checks derives it.
  public static Optional<String> model(String name) {
    return checks().configuration(name, file -> inAnySubject("models/" + file + ".cfg"));
  }

  /// The tables of all subjects, which are read once.
  static synchronized CheckList checks() {
    if (checks.isEmpty()) {
      List<String> files = SUBJECTS.stream().map(Resources::checksFile).toList();
      checks = Optional.of(new CheckList(files, Resources::table));
    }
    return checks.get();
  }

  static String checksFile(String subject) {
    return subject + "/checks.txt";
  }

  /// @param file a path below `spec/tla`, such as `core/checks.txt`
  static String table(String file) {
    return text(file)
        .orElseThrow(() -> new CheckException(file + " is missing from " + ORIGIN + "."));
  }

  private static Optional<String> inAnySubject(String file) {
    return FOUND.computeIfAbsent(
        file,
        _ -> SUBJECTS.stream().flatMap(subject -> text(subject + "/" + file).stream()).findFirst());
  }

  private static Optional<String> text(String path) {
    try {
      return DIRECTORY.isPresent() ? fromFile(DIRECTORY.get().resolve(path)) : fromJar(path);
    } catch (IOException e) {
      throw new CheckException("Cannot read %s from %s: %s".formatted(path, ORIGIN, e), e);
    }
  }

  private static Optional<String> fromFile(Path file) throws IOException {
    return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
  }

  private static Optional<String> fromJar(String path) throws IOException {
    try (InputStream in = Resources.class.getResourceAsStream("tla/" + path)) {
      return in == null
          ? Optional.empty()
          : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
