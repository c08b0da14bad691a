package dev.holdfast.cli.local;

import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.cli.running.ProcessIdentity;
import dev.holdfast.cli.running.RunningCluster;
import dev.holdfast.cli.running.RunningProcess;
import dev.holdfast.process.ChildProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// Runs `holdfast warm-up` at low priority beside a cluster that has started without an AOT cache.
///
/// The launcher asks each `up` for this until the cache exists, so a warm-up that was stopped or
/// has failed is repeated.
record BackgroundWarmUp(DataDirectory directory) {

  private static final String NAME = "warm-up";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);

  /// A failure is only reported, because the cluster works without the cache.
  void startIfWanted(PrintWriter err) {
    try {
      if (Boolean.getBoolean("holdfast.cache.wanted") && running().isEmpty()) {
        start();
        err.println(
            "Making the AOT cache in the background; commands start faster when it is done.");
      }
    } catch (IOException failed) {
      err.printf("The AOT cache is not made: %s. Run 'holdfast warm-up' to make it.%n", failed);
    }
    err.flush();
  }

  private void start() throws IOException {
    Files.createDirectories(directory.warmUpFile().file().getParent());
    Path launcher = Path.of(System.getProperty("holdfast.home"), "bin", "holdfast");
    ChildProcess process =
        Jvm.startInBackground(List.of("nice", launcher.toString(), NAME), directory.log(NAME));
    List<RunningProcess> started =
        ProcessIdentity.of(process.handle()).stream()
            .map(identity -> new RunningProcess(NAME, identity))
            .toList();
    directory.warmUpFile().write(new RunningCluster(started, List.of(), false));
  }

  /// Returns when the warm-up has ended and has deleted its unfinished files.
  ///
  /// The launcher is a shell, which acts on a signal only when its current JVM has ended. That JVM
  /// is killed, because on SIGTERM it would spend seconds on writing what it has recorded.
  void stop() throws IOException {
    running().ifPresent(ProcessHandle::destroy);
    long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
    while (running().isPresent() && deadline - System.nanoTime() > 0) {
      running().stream()
          .flatMap(ProcessHandle::children)
          .filter(child -> child.info().command().orElse("").endsWith("/java"))
          .forEach(BackgroundWarmUp::killWithDescendants);
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    running().ifPresent(BackgroundWarmUp::killWithDescendants);
    directory.warmUpFile().delete();
  }

  private static void killWithDescendants(ProcessHandle process) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  private Optional<ProcessHandle> running() throws IOException {
    return directory.warmUpFile().read().stream()
        .flatMap(listed -> listed.processes().stream())
        .flatMap(process -> process.identity().process().stream())
        .findFirst();
  }
}
