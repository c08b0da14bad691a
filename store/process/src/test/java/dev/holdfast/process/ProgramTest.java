package dev.holdfast.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Real processes get the streams, the environment and the signals that the caller asks for.
class ProgramTest {

  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String IGNORES_SIGTERM = "trap '' TERM; echo ready; exec sleep 600";

  @TempDir Path directory;

  private static Program shell(String script) {
    return Program.of("sh", "-c", script);
  }

  @Test
  void returnsOutputAndErrorsTogetherAndGivesAnEmptyInput() throws Exception {
    assertThat(shell("cat; echo out; echo error >&2; exit 3").run())
        .isEqualTo(new Program.Result(3, "out\nerror\n", ""));
  }

  @Test
  void separatesMoreErrorsThanAPipeHolds() throws Exception {
    Program.Result result = shell("seq 100000 >&2; echo out").runWithSeparateErrors();

    assertThat(result.output()).isEqualTo("out\n");
    assertThat(result.errors()).hasLineCount(100_000);
  }

  @Test
  void reportsTheCommandAndOutputOfAProgramThatHadToSucceed() {
    assertThatIOException()
        .isThrownBy(() -> shell("echo broken; exit 4").output())
        .withMessage("'sh -c echo broken; exit 4' failed with exit code 4: broken\n");
  }

  @Test
  void setsTheDirectoryAndTheEnvironment() throws Exception {
    Files.writeString(directory.resolve("file"), "here ");

    String output =
        shell("cat file; echo $KEPT ${REMOVED-unset}")
            .in(directory)
            .withVariables(Map.of("KEPT", "kept", "REMOVED", "set"))
            .withoutVariables("REMOVED"::equals)
            .output();

    assertThat(output).isEqualTo("here kept unset\n");
  }

  @Test
  void aLogKeepsTheLinesOfEarlierStarts() throws Exception {
    Path log = directory.resolve("log");
    shell("echo first").logTo(log).run();

    try (ChildProcess second = shell("cat; echo second >&2").withoutInput().logTo(log).start()) {
      assertThat(second.endsWithin(LONG)).isTrue();
      assertThat(second.printed()).isEqualTo("first\nsecond\n");
    }
  }

  @Test
  void stopsAProcessWithSigterm() throws IOException {
    ChildProcess process = Program.of("sleep", "600").start();

    assertThat(process.stop(LONG)).isTrue();
    assertThat(process.exitCode()).isEqualTo(128 + 15);
  }

  @Test
  void killsAProcessThatIgnoresSigterm() throws IOException {
    ChildProcess process = shell(IGNORES_SIGTERM).start();
    assertThat(process.output().readLine()).isEqualTo("ready");

    assertThat(process.stop(Duration.ofMillis(50))).isFalse();
    assertThat(process.exitCode()).isEqualTo(128 + 9);
  }

  @Test
  void anInterruptedThreadLeavesNoProcessBehindAndStaysInterrupted() throws IOException {
    ChildProcess process = shell(IGNORES_SIGTERM).start();
    assertThat(process.output().readLine()).isEqualTo("ready");

    Thread.currentThread().interrupt();
    process.close();
    boolean alive = process.isAlive();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(alive).isFalse();
  }

  @Test
  void pausesAndResumesAProcess() throws Exception {
    try (ChildProcess process = Program.of("sleep", "600").start()) {
      process.pause();
      await().atMost(LONG).until(() -> isPaused(process));

      process.resume();
      await().atMost(LONG).until(() -> !isPaused(process));
    }
  }

  private static boolean isPaused(ChildProcess process) throws Exception {
    return Program.of("ps", "-o", "state=", "-p", Long.toString(process.pid()))
        .run()
        .output()
        .strip()
        .startsWith("T");
  }

  @Test
  void reportsASignalThatCannotBeSent() throws IOException {
    try (ChildProcess process = Program.of("sleep", "600").start()) {
      assertThatIOException()
          .isThrownBy(() -> process.signal("NONE"))
          .withMessageStartingWith("cannot send SIGNONE to process " + process.pid());
    }
  }
}
