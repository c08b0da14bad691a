package dev.holdfast.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node that cannot start ends a chaos run at once, with a report that has the node's error.
@Tag("thorough")
class FailedNodeIT {

  /// Far longer than a test may take, so a run that goes on to its end fails the test.
  private static final Duration TIME = Duration.ofHours(1);

  @TempDir private Path directory;

  @Test
  void aNodeThatCannotStartAfterAFaultIsAFinding() throws Exception {
    String output =
        failingRun(
            "no_such_key",
            line -> {
              if (line.matches(".* 1 kill-node: [abc]")) {
                String node = line.substring(line.length() - 1);
                Path survivor = Path.of(lastArgument(awaitNode()));
                spoil(survivor.getParent().resolveSibling(node).resolve("node.yaml"));
              }
            });

    assertThat(output).doesNotContain("all faults have ended", "did not close");
    assertThat(directory.resolve("run.json")).content().contains("\"name\":\"kill-node\"");
    assertThat(directory.resolve("kept/history.jsonl")).isNotEmptyFile();
    assertThat(directory.resolve("kept/a/log")).isNotEmptyFile();
  }

  @Test
  void aNodeThatEndsDuringItsFirstStartIsAFinding() throws Exception {
    CompletableFuture<Boolean> killed =
        CompletableFuture.supplyAsync(() -> awaitNode().destroyForcibly());

    failingRun("ended by itself with exit code 137", _ -> {});

    assertThat(killed.join()).isTrue();
  }

  /// Returns the output of a run that must fail with `error`.
  private String failingRun(String error, Consumer<String> onLine) throws Exception {
    RunOptions options =
        new RunOptions(
            1,
            TIME,
            List.of("kill-node"),
            directory.resolve("run.html"),
            false,
            false,
            false,
            Optional.of(directory.resolve("kept")));
    StringBuffer output = new StringBuffer();

    boolean passed = ChaosRun.run(options, onLine.andThen(line -> output.append(line + "\n")));

    System.out.println(output);
    assertThat(passed).isFalse();
    assertThat(output).contains("FAIL running nodes", error);
    assertThat(options.report()).content().contains(error);
    assertThat(directory.resolve("run.json")).content().contains("\"passed\":false", error);
    return output.toString();
  }

  private static void spoil(Path config) {
    try {
      Files.writeString(config, "\nno_such_key: 1\n", StandardOpenOption.APPEND);
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  /// Waits for the process of a node that this test's run has started.
  private static ProcessHandle awaitNode() {
    return await()
        .atMost(Duration.ofMinutes(2))
        .until(
            () ->
                ProcessHandle.current()
                    .descendants()
                    .filter(process ->
                        lastArgument(process).matches(".*/holdfast-chaos-[^/]*/[abc]/node.yaml"))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  /// [ProcessHandle#info] has no arguments for a command line as long as that of a node.
  private static String lastArgument(ProcessHandle process) {
    try {
      String line = Files.readString(Path.of("/proc/%d/cmdline".formatted(process.pid())));
      return List.of(line.split("\0")).getLast();
    } catch (IOException ended) {
      return "";
    }
  }
}
