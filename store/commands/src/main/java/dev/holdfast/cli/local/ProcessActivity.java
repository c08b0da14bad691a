package dev.holdfast.cli.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/// A sample of what a process is doing.
///
/// @param work the CPU time that it has used
/// @param isRunnable whether one of its threads runs, or waits for a CPU or the disk. Only Linux
///   reports this.
record ProcessActivity(long pid, Duration work, boolean isRunnable) {

  static ProcessActivity of(ProcessHandle process) {
    return new ProcessActivity(
        process.pid(),
        process.info().totalCpuDuration().orElse(Duration.ZERO),
        hasRunnableThread(process.pid()));
  }

  private static boolean hasRunnableThread(long pid) {
    try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
      return threads.anyMatch(ProcessActivity::isRunnableThread);
    } catch (IOException | UncheckedIOException endedOrNoLinux) {
      return false;
    }
  }

  private static boolean isRunnableThread(Path thread) {
    try {
      String stat = Files.readString(thread.resolve("stat"));
      int state = stat.lastIndexOf(')') + 2;
      return stat.startsWith("R", state) || stat.startsWith("D", state);
    } catch (IOException ended) {
      return false;
    }
  }
}
