package dev.holdfast.cli.local;

import dev.holdfast.cli.running.DataDirectory;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs agents as threads of one JVM. Each has its own log file, and is started again when it
/// fails.
final class AgentThreads {

  static final Duration RESTART_DELAY = Duration.ofSeconds(10);

  private static final Logger log = LoggerFactory.getLogger(AgentThreads.class);

  /// The log file of an agent's thread, and of all threads that it starts.
  private static final InheritableThreadLocal<OutputStream> LOG_FILE =
      new InheritableThreadLocal<>();

  private final DataDirectory directory;
  private final AgentStatus status;
  private final Duration restartDelay;

  AgentThreads(DataDirectory directory, Duration restartDelay) {
    this.directory = directory;
    this.status = new AgentStatus(directory);
    this.restartDelay = restartDelay;
  }

  /// A stream that writes to the log file of the calling thread's agent.
  ///
  /// @param common receives the output of threads that belong to no agent
  static PrintStream logsByThread(OutputStream common) {
    OutputStream routed =
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            OutputStream own = LOG_FILE.get();
            (own == null ? common : own).write(bytes, offset, length);
          }
        };
    return new PrintStream(routed, true, StandardCharsets.UTF_8);
  }

  /// @param agent returns an exit code, and is run until that is 0
  Thread start(String name, IntSupplier agent) throws IOException {
    // Unlike a channel, this stream is not closed when the thread is interrupted.
    OutputStream file = new FileOutputStream(directory.log(name).toFile(), true);
    status.markRunning(name);
    return Thread.ofPlatform()
        .name(name)
        .start(() -> {
          LOG_FILE.set(file);
          try {
            while (fails(name, agent)) {
              awaitRestart(name);
            }
          } catch (InterruptedException _) {
            // The process is ending.
          }
        });
  }

  private static boolean fails(String name, IntSupplier agent) {
    try {
      return agent.getAsInt() != 0;
    } catch (RuntimeException | Error failed) {
      log.error("{} has ended with an error.", name, failed);
      return true;
    }
  }

  private void awaitRestart(String name) throws InterruptedException {
    log.error("{} has failed, and is started again in {} s.", name, restartDelay.toSeconds());
    try {
      status.markFailed(name);
      Thread.sleep(restartDelay);
      status.markRunning(name);
    } catch (IOException unwritable) {
      log.warn("The failure cannot be recorded for 'holdfast up'.", unwritable);
      Thread.sleep(restartDelay);
    }
  }
}
