package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A command that runs beside the test until its reader leaves, such as `records watch`.
final class RunningCli implements AutoCloseable {

  private final StringWriter out = new StringWriter();
  private final CompletableFuture<Cli> result;
  private volatile boolean isReaderGone;

  RunningCli(String... arguments) {
    PrintWriter pipe =
        new PrintWriter(out) {
          @Override
          public boolean checkError() {
            return isReaderGone;
          }
        };
    result =
        CompletableFuture.supplyAsync(
            () -> Cli.run(pipe, out, arguments), Thread::startVirtualThread);
  }

  /// Waits until the command has printed `text`, and fails if the command ends by itself.
  void awaitOutput(String text) {
    await()
        .atMost(TestTimeouts.WAIT)
        .failFast(() -> assertThat(result).isNotDone())
        .untilAsserted(() -> assertThat(out.toString()).contains(text));
  }

  /// Ends the command as a closed pipe does, and fails unless it has succeeded.
  Cli stop() {
    close();
    return result.join().succeeded();
  }

  @Override
  public void close() {
    isReaderGone = true;
    result.orTimeout(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS).join();
  }
}
