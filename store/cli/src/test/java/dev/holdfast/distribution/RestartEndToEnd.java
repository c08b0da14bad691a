package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.file.FileTrees;
import dev.holdfast.spec.trace.ChangedTrace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `up` in a directory that holds the data of an earlier `up`.
@Tag("full-only")
class RestartEndToEnd {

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
  void dataSurvivesARestartAndIsGoneAfterAFreshStart() throws Exception {
    terminal.done(
        "up", "--detach", "--trace", "--base-port", Integer.toString(terminal.basePort()));
    terminal.done("records", "put", "kept.eu.example.", "60", "A", "192.0.2.3");
    // The example's plan has a pool, and the check follows such an enactment only as recorded.
    Path plan =
        Files.writeString(
            directory.resolve("eu.example.yaml"), "plain: {type: A, value: 192.0.2.4}\n");
    terminal.done("plan", "submit", plan.toString(), "--enact");
    terminal.done("down");
    theSpecificationExplainsTheRecordedTraces();
    somebodyDeletesTheLogs();
    terminal.done("up", "--detach");
    assertDataIsKeptAt(1, 2, 3);
    terminal.done("down");

    theOthersStartWithoutANodeThatLostItsData();
    terminal.done("up", "--detach", "--fresh");
    assertThat(terminal.holdfast("records", "get", "kept.eu.example.").exitCode()).isEqualTo(1);
    terminal.everyNodeAnswers(
        "api.eu.example.", "192.0.2.10", "192.0.2.11", "192.0.2.12", "192.0.2.13");
  }

  private void assertDataIsKeptAt(int... nodes) throws Exception {
    for (int node : nodes) {
      terminal.answers(node, "kept.eu.example.", "192.0.2.3");
      terminal.answers(
          node, "api.eu.example.", "192.0.2.10", "192.0.2.11", "192.0.2.12", "192.0.2.13");
    }
    assertThat(terminal.done("zone", "list").out().lines()).hasSize(2);
  }

  private void somebodyDeletesTheLogs() throws IOException {
    Path logs = terminal.data().resolve("logs");
    assertThat(logs).isDirectory();
    FileTrees.delete(logs);
  }

  private void theOthersStartWithoutANodeThatLostItsData() throws Exception {
    Path node = terminal.data().resolve("node-3");
    Files.move(node.resolve("data"), node.resolve("lost"));

    assertThat(terminal.done("up", "--detach").out())
        .contains("node-3 did not start; the others run without it")
        .contains("holds no data of node 'node-3'");
    assertDataIsKeptAt(1, 2);
    terminal.done("down");
  }

  /// The trace of node-2 passes the check, and a changed trace of node-1 fails it.
  private void theSpecificationExplainsTheRecordedTraces() throws Exception {
    Script.Run explained = terminal.done("check", "--trace-file", trace("node-2").toString());
    assertThat(explained.out())
        .contains("OpenPlan", "StageRecordSets", "SealPlan", "EnactPlan", "ImportZone")
        .containsPattern("The specification explains (all|.*of which none changes an answer)");
    ChangedTrace changed =
        ChangedTrace.of(trace("node-1"), directory.resolve("changed.jsonl"), 20_251_019);
    Script.Run run = terminal.holdfast("check", "--trace-file", changed.file().toString());
    assertThat(run.exitCode()).as("%s: %s", changed, run).isEqualTo(1);
    assertThat(run.out()).contains("Nothing explains", "(line %d)".formatted(changed.line()));
  }

  private Path trace(String node) {
    return terminal.data().resolve(node).resolve("trace.jsonl");
  }
}
