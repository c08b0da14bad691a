package dev.holdfast.chaos.cluster;

import dev.holdfast.cli.Main;
import dev.holdfast.process.JavaCommand;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The command line that starts `holdfast`: this JVM's `java`, options and class path.
final class NodeCommand {

  private static final String CLASS_CACHE = "-XX:AOTCache=";

  /// Options of this JVM that the nodes need too.
  private static final List<String> INHERITED =
      List.of(
          "--enable-native-access",
          "--sun-misc-unsafe-memory-access",
          CLASS_CACHE,
          "-XX:+UseCompactObjectHeaders",
          "-XX:+PerfDisableSharedMem",
          "-XX:+UseTransparentHugePages",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          "-Xlog:aot",
          "-Xlog:cds",
          "-Dholdfast.",
          "-ea");

  private NodeCommand() {}

  /// @param classes directories that come before this JVM's class path
  static List<String> of(Path config, List<Path> classes, List<String> jvm) {
    return holdfast(classes, jvm, List.of("node", "--config", config.toString()));
  }

  /// The command line of `holdfast` with these arguments.
  static List<String> holdfast(List<String> jvm, List<String> arguments) {
    return holdfast(List.of(), jvm, arguments);
  }

  private static List<String> holdfast(
      List<Path> classes, List<String> jvm, List<String> arguments) {
    // With an AOT cache, the JVM ignores classes in directories.
    Stream<String> inherited =
        JavaCommand.ownOptions(option -> INHERITED.stream().anyMatch(option::startsWith)).stream()
            .filter(option -> classes.isEmpty() || !option.startsWith(CLASS_CACHE));
    String classPath =
        Stream.concat(classes.stream(), classPath())
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    return JavaCommand.of(
        Stream.concat(inherited, jvm.stream()).toList(), classPath, Main.class, arguments);
  }

  /// This JVM's class path with the jars first, because the JVM uses an AOT cache only if the path
  /// begins with the jars that the cache was made from.
  private static Stream<Path> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .sorted(Comparator.comparing(Files::isDirectory));
  }
}
