package dev.holdfast.cli.local;

import dev.holdfast.cli.Main;
import dev.holdfast.process.ArgumentFiles;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Starts the processes of a local cluster, with the Java and the classes of this JVM.
///
/// The terminal sends SIGINT and SIGHUP to all its processes. Neither ends them, so that the
/// command that started them can stop them in order.
final class Jvm {

  private static final String IGNORE_SIGNALS = "trap '' INT HUP; exec \"$@\"";

  /// By default, glibc keeps up to eight heaps for each CPU, and each has unused memory.
  private static final Map<String, String> ONE_ARENA = Map.of("MALLOC_ARENA_MAX", "1");

  /// JVM options that apply to the started processes too.
  private static final List<String> INHERITED =
      List.of(
          "--enable-native-access",
          "--sun-misc-unsafe-memory-access",
          "-XX:+UseCompactObjectHeaders",
          "-XX:+PerfDisableSharedMem",
          "-Xlog:aot",
          "-Xlog:cds",
          "-Dstdout.encoding",
          "-Dstderr.encoding",
          "-Dholdfast.");

  private final List<String> inherited =
      JavaCommand.ownOptions(option -> INHERITED.stream().anyMatch(option::startsWith));

  /// Starts `holdfast` with these arguments.
  ///
  /// @param heap the maximum size of its heap, such as `256m`
  /// @param log the file to which its output is appended
  ChildProcess start(String heap, Path log, List<String> arguments) throws IOException {
    List<String> options = new ArrayList<>(inherited);
    ArgumentFiles.LOCAL.options().ifPresent(options::addAll);
    Optional.ofNullable(System.getProperty("holdfast.local.cache"))
        .ifPresent(cache -> options.add("-XX:AOTCache=" + cache));
    options.add("-Xmx" + heap);
    // A planner reports a file that does not fit into its heap, and keeps planning the other zones.
    if (arguments.getFirst().equals("node")) {
      options.add("-XX:+ExitOnOutOfMemoryError");
    }
    options.addAll(words(System.getenv().getOrDefault("HOLDFAST_JAVA_OPTIONS", "")));
    return startInBackground(JavaCommand.of(options, Main.class, arguments), log);
  }

  /// Starts a program that the signals of the terminal do not reach.
  static ChildProcess startInBackground(List<String> program, Path log) throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", IGNORE_SIGNALS, "holdfast"));
    command.addAll(program);
    return Program.of(command).withVariables(ONE_ARENA).withoutInput().logTo(log).start();
  }

  private static List<String> words(String options) {
    return Stream.of(options.split("\\s+")).filter(option -> !option.isBlank()).toList();
  }
}
