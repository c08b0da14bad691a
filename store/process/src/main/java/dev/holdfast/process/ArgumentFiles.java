package dev.holdfast.process;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The files with JVM options that the distribution's launcher has selected for each kind of
/// process on this machine.
public enum ArgumentFiles {
  NODE,
  AGENT,

  /// A process of `holdfast up`.
  LOCAL;

  /// The options that make `java` read the files, or nothing if the launcher has not started this
  /// JVM.
  public Optional<List<String>> options() {
    String names = System.getProperty("holdfast.%s.jvm".formatted(name().toLowerCase(Locale.ROOT)));
    return Optional.ofNullable(names)
        .map(all -> Stream.of(all.strip().split(" +")).map(ArgumentFiles::option).toList());
  }

  /// The environment variables that the launcher sets for a node, if it has started this JVM as a
  /// node or a benchmark.
  public static Map<String, String> nodeVariables() {
    String arenas = System.getProperty("holdfast.node.arenas");
    return arenas == null ? Map.of() : Map.of("MALLOC_ARENA_MAX", arenas);
  }

  private static String option(String name) {
    return "@" + Path.of(System.getProperty("holdfast.home"), "lib", "jvm", name + ".args");
  }
}
