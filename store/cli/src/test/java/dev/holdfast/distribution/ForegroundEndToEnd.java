package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster that belongs to the terminal it was started from.
@Tag("thorough")
class ForegroundEndToEnd {

  @TempDir Path directory;

  private Terminal terminal;

  @BeforeEach
  void openTerminal() {
    terminal = new Terminal(directory);
  }

  @AfterEach
  void nothingIsLeftRunning() throws Exception {
    terminal.end();
  }

  @Test
  void reportsADeadNodeAndStopsAllOnCtrlC() throws Exception {
    Path printed = directory.resolve("printed");
    // A build in the background ignores SIGINT, and its children inherit that.
    ChildProcess up =
        Program.of(
                "env",
                "--default-signal=INT",
                terminal.launcher().toString(),
                "up",
                "--base-port",
                Integer.toString(terminal.basePort()))
            .in(directory)
            .logTo(printed)
            .start();
    try {
      awaitPrinted(printed, "Holdfast is up");
      terminal.process("node-3").destroyForcibly();
      awaitPrinted(printed, "node-3 (process");
      up.signal("INT");
      assertThat(up.endsWithin(Duration.ofSeconds(60))).isTrue();
      assertThat(up.exitCode()).isEqualTo(130);
      assertThat(Files.readString(printed)).contains("node-3.log", "The cluster has stopped");
      terminal.nothingRuns();
    } finally {
      up.kill();
    }
  }

  private static void awaitPrinted(Path file, String text) {
    await()
        .atMost(Duration.ofSeconds(120))
        .until(() -> Files.exists(file) && Files.readString(file).contains(text));
  }
}
