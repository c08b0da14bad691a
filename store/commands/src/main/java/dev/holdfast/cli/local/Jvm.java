package dev.holdfast.cli.local;

import dev.holdfast.cli.Main;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Starts the processes of a local cluster, with the Java and the classes of this JVM.
///
/// They ignore SIGINT and SIGHUP, which the terminal sends to all its processes, so that the
/// command that started them can stop them in order.
final class Jvm {

  private static final String IGNORE_SIGNALS = "trap '' INT HUP; exec \"$@\"";

  /// Options for processes that share one small machine.
  ///
  /// - More threads for the collector or the compiler would only take time from the other
  ///   processes.
  /// - The heap starts small, because a JVM fills its initial heap before the first collection.
  /// - The metaspace and the code cache are large enough for a start. Whenever one of them fills
  ///   up, the serial collector stops the node for a full collection.
  /// - The JVM frees unused monitors once a minute, instead of looking for them four times a
  ///   second.
  /// - All processes map the class cache at the same address, so that they share its memory. A node
  ///   that is started by itself maps it at a random address, which is harder to attack.
  private static final List<String> SMALL =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:CompileThresholdScaling=3",
          "-Xms16m",
          "-XX:MetaspaceSize=96m",
          "-XX:ReservedCodeCacheSize=128m",
          "-Xss512k",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:AsyncDeflationInterval=0",
          "-XX:ArchiveRelocationMode=0");

  private static final String NODES_CACHE = "holdfast.aot";

  /// This class cache has a third of the classes of the nodes' cache, and among them most of those
  /// that planners and enactors need.
  private static final String COMMANDS_CACHE = "commands.aot";

  private static final String CACHE = "-XX:AOTCache=";

  /// JVM options that apply to the started processes too.
  private static final List<String> INHERITED =
      List.of(
          "--enable-native-access",
          "--sun-misc-unsafe-memory-access",
          CACHE,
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
    boolean isNode = arguments.getFirst().equals("node");
    List<String> options = new ArrayList<>();
    inherited.forEach(option -> options.add(isNode ? option : withSmallCache(option)));
    options.addAll(SMALL);
    options.add("-Xmx" + heap);
    // A planner reports a file that does not fit into its heap, and keeps planning the other zones.
    if (!arguments.getFirst().equals("planner")) {
      options.add("-XX:+ExitOnOutOfMemoryError");
    }
    options.addAll(optionsOfUser());
    return startInBackground(JavaCommand.of(options, Main.class, arguments), log);
  }

  /// Starts a program that the signals of the terminal do not reach.
  static ChildProcess startInBackground(List<String> program, Path log) throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", IGNORE_SIGNALS, "holdfast"));
    command.addAll(program);
    return Program.of(command).withoutInput().logTo(log).start();
  }

  /// Replaces the nodes' cache by the smaller one if that exists. Packages contain only the nodes'
  /// cache.
  private static String withSmallCache(String option) {
    String small = option.replace(NODES_CACHE, COMMANDS_CACHE);
    boolean exists =
        option.startsWith(CACHE) && Files.exists(Path.of(small.substring(CACHE.length())));
    return exists ? small : option;
  }

  private static List<String> optionsOfUser() {
    String options = System.getenv().getOrDefault("HOLDFAST_JAVA_OPTIONS", "");
    return Stream.of(options.split(" ")).filter(option -> !option.isBlank()).toList();
  }
}
