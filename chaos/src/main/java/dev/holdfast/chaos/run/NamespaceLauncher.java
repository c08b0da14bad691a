package dev.holdfast.chaos.run;

import dev.holdfast.chaos.cluster.LogTail;
import dev.holdfast.chaos.net.OwnNamespaces;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Starts [RunInNamespaces] in a process with its own namespaces, and forwards its output.
final class NamespaceLauncher {

  private static final String HEAP = "-Xmx1g";

  /// The C2 compiler competes with the nodes for the CPUs, and repays that only in a long run.
  private static final String WITHOUT_C2 = "-XX:TieredStopAtLevel=1";

  private static final Duration LONG_RUN = Duration.ofHours(1);

  /// In a process namespace every run has process id 1, so two runs would use the same performance
  /// data file.
  private static final String WITHOUT_PERFORMANCE_DATA = "-XX:-UsePerfData";

  /// The clients' log begins anew at this size, so that a soak run cannot fill the disk.
  private static final long MAX_LOG_BYTES = 256 << 20;

  private NamespaceLauncher() {}

  static boolean run(RunOptions options, Consumer<String> output)
      throws IOException, InterruptedException {
    // Clients and agents log every fault; that is expected.
    Path log = Files.createTempFile("holdfast-chaos-run-", ".log");
    ChildProcess process =
        Program.of(OwnNamespaces.command(program(options))).appendErrorsTo(log).start();
    try (BufferedReader lines = process.output()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        output.accept(line);
        if (Files.size(log) > MAX_LOG_BYTES) {
          Files.write(log, new byte[0]);
        }
      }
      int exitCode = process.waitFor();
      if (exitCode != RunInNamespaces.PASSED && options.keep().isPresent()) {
        Path kept = Files.createDirectories(options.keep().get()).resolve("clients.log");
        Files.copy(log, kept, StandardCopyOption.REPLACE_EXISTING);
      }
      return RunInNamespaces.hasPassed(exitCode, () -> LogTail.withoutFrames("the run", log));
    } finally {
      process.kill();
      Files.delete(log);
    }
  }

  private static List<String> program(RunOptions options) {
    List<String> jvm =
        new ArrayList<>(
            JavaCommand.ownOptions(
                option -> !option.startsWith("-Xmx") && !option.startsWith("-javaagent")));
    jvm.addAll(List.of(HEAP, WITHOUT_PERFORMANCE_DATA));
    if (options.time().compareTo(LONG_RUN) < 0) {
      jvm.add(WITHOUT_C2);
    }
    return JavaCommand.of(jvm, RunInNamespaces.class, options.arguments());
  }
}
