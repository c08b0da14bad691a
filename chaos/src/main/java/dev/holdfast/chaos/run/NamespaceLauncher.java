package dev.holdfast.chaos.run;

import dev.holdfast.chaos.net.OwnNamespaces;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Runs the rest in a process with its own namespaces, and forwards its output.
final class NamespaceLauncher {

  private static final String HEAP = "-Xmx1g";

  /// The second compiler would compete with the nodes for the processors.
  private static final String COMPILER = "-XX:TieredStopAtLevel=1";

  /// In a process namespace every run has process id 1, so two runs would use the same performance
  /// data file.
  private static final String WITHOUT_PERFORMANCE_DATA = "-XX:-UsePerfData";

  private static final int TAIL_LINES = 12;

  private NamespaceLauncher() {}

  static boolean run(RunOptions options, Consumer<String> output)
      throws IOException, InterruptedException {
    // Clients and agents log every fault; that is expected.
    Path log = Files.createTempFile("holdfast-chaos-run-", ".log");
    Process process =
        new ProcessBuilder(OwnNamespaces.command(program(options)))
            .redirectError(log.toFile())
            .start();
    try (BufferedReader lines = process.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        output.accept(line);
      }
      boolean passed = RunInNamespaces.hasPassed(process.waitFor(), () -> tail(log));
      if (!passed && options.keep().isPresent()) {
        Path kept = options.keep().get().resolve("clients.log");
        Files.copy(log, kept, StandardCopyOption.REPLACE_EXISTING);
      }
      return passed;
    } finally {
      process.destroyForcibly();
      Files.delete(log);
    }
  }

  private static List<String> program(RunOptions options) {
    List<String> program = new ArrayList<>();
    program.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> !option.startsWith("-Xmx") && !option.startsWith("-javaagent"))
        .forEach(program::add);
    program.addAll(
        List.of(
            HEAP,
            COMPILER,
            WITHOUT_PERFORMANCE_DATA,
            "-cp",
            System.getProperty("java.class.path"),
            RunInNamespaces.class.getName()));
    program.addAll(options.arguments());
    return program;
  }

  private static String tail(Path log) {
    try {
      List<String> lines = Files.readAllLines(log);
      return String.join(
          System.lineSeparator(),
          lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
    } catch (IOException problem) {
      return problem.toString();
    }
  }
}
