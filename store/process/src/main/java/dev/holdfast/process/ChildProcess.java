package dev.holdfast.process;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// A process that a [Program] has started. Closing it stops the process. A process that is never
/// closed keeps running after this JVM has ended.
///
/// Signals go to this process only, and not to the processes that it has started in turn.
public final class ChildProcess implements AutoCloseable {

  /// How long [#close] waits before it kills the process.
  private static final Duration GRACE = Duration.ofSeconds(10);

  /// A killed process lasts this long only if it is stuck in the kernel, such as on a dead disk.
  private static final Duration KILL_TIMEOUT = Duration.ofMinutes(2);

  private final Process process;
  private final Optional<Path> log;

  ChildProcess(Process process, Optional<Path> log) {
    this.process = process;
    this.log = log;
  }

  public long pid() {
    return process.pid();
  }

  /// Gives access to the start time, the CPU time and the descendants of the process.
  public ProcessHandle handle() {
    return process.toHandle();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /// The standard input of the process, in UTF-8. Every call returns the same writer.
  public BufferedWriter input() {
    return process.outputWriter(StandardCharsets.UTF_8);
  }

  /// The output of the process, read as UTF-8. Every call returns the same reader. It is empty if
  /// the output goes to a file, and is closed when the process is stopped or killed.
  public BufferedReader output() {
    return process.inputReader(StandardCharsets.UTF_8);
  }

  BufferedReader errors() {
    return process.errorReader(StandardCharsets.UTF_8);
  }

  /// The contents of the file that was given to [Program#logTo].
  public String printed() throws IOException {
    Path file =
        log.orElseThrow(
            () -> new IllegalStateException("process %d has no log file".formatted(pid())));
    // Files.readString would fail if the process is in the middle of writing a character.
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  /// Waits until the process has ended, and returns its exit code.
  public int waitFor() throws InterruptedException {
    return process.waitFor();
  }

  /// Waits until the process has ended or the time is over, and returns whether it has ended.
  public boolean endsWithin(Duration timeout) throws InterruptedException {
    return process.waitFor(timeout);
  }

  /// @throws IllegalThreadStateException if the process is still running
  public int exitCode() {
    return process.exitValue();
  }

  /// Suspends the process with SIGSTOP. Its sockets stay open, but it answers nothing.
  public void pause() throws IOException, InterruptedException {
    signal("STOP");
  }

  /// Lets a suspended process continue.
  public void resume() throws IOException, InterruptedException {
    signal("CONT");
  }

  /// Sends a signal, unless the process has ended. Java itself can send only SIGTERM and SIGKILL,
  /// so this runs the shell's `kill`.
  ///
  /// @param name without the prefix `SIG`, such as `INT`
  public void signal(String name) throws IOException, InterruptedException {
    if (isAlive()) {
      Program.Result result =
          Program.of("sh", "-c", "kill -s $0 $1", name, Long.toString(pid())).run();
      if (result.exitCode() != 0 && handle().isAlive()) {
        throw new IOException(
            "cannot send SIG%s to process %d: %s".formatted(name, pid(), result.output()));
      }
    }
  }

  /// Sends SIGTERM and waits for the end of the process. Kills the process if it is still running
  /// after `grace`, or as soon as this thread is interrupted.
  ///
  /// @return false if the process had to be killed
  public boolean stop(Duration grace) {
    process.destroy();
    try {
      process.waitFor(grace);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    if (!isAlive()) {
      return true;
    }
    kill();
    return false;
  }

  /// Sends SIGKILL and waits for the end of the process. An interrupt does not shorten the wait,
  /// because callers go on to reuse the ports or to delete the files of the process.
  public void kill() {
    process.destroyForcibly();
    long deadline = System.nanoTime() + KILL_TIMEOUT.toNanos();
    boolean interrupted = false;
    while (isAlive() && deadline - System.nanoTime() > 0) {
      try {
        process.waitFor(Duration.ofNanos(deadline - System.nanoTime()));
      } catch (InterruptedException _) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (isAlive()) {
      throw new IllegalStateException(
          "process %d is still running %d s after SIGKILL"
              .formatted(pid(), KILL_TIMEOUT.toSeconds()));
    }
  }

  @Override
  public void close() {
    stop(GRACE);
  }
}
