package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The main use of the distribution, from a terminal.
@Tag("thorough")
class UpAndDownEndToEnd {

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
  void aClusterStartsSurvivesALostNodeAndStops() throws Exception {
    terminal.done("up", "--detach", "--base-port", Integer.toString(terminal.basePort()));
    assertThat(terminal.done("status").out()).contains("node-1", "node-2", "node-3", "leader");
    terminal.everyNodeAnswers(
        "api.eu.example.", "192.0.2.10", "192.0.2.11", "192.0.2.12", "192.0.2.13");
    plaintextCallsFailWithAClearError();

    Files.writeString(
        terminal.data().resolve("plans/eu.example.yaml"),
        "api: {type: A, ttl: 60, values: [203.0.113.1, 203.0.113.2]}\n");
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(
            () -> terminal.everyNodeAnswers("api.eu.example.", "203.0.113.1", "203.0.113.2"));

    Path zone = directory.resolve("us.example.zone");
    Files.writeString(
        zone,
        """
        $ORIGIN us.example.
        $TTL 60
        @ IN SOA ns1 hostmaster 1 60 60 60 60
        @ IN NS ns1
        ns1 IN A 192.0.2.1
        api IN A 192.0.2.2
        """);
    terminal.done("zone", "import", zone.toString());
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> terminal.everyNodeAnswers("api.us.example.", "192.0.2.2"));

    ProcessHandle killed = terminal.process("node-2");
    killed.destroyForcibly();
    killed.onExit().join();
    terminal.answers(1, "api.eu.example.", "203.0.113.1", "203.0.113.2");
    terminal.answers(3, "api.eu.example.", "203.0.113.1", "203.0.113.2");
    terminal.done("records", "put", "new.eu.example.", "60", "A", "192.0.2.3", "--timeout", "2m");
    // A follower applies a change some moments after the leader.
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> terminal.answers(1, "new.eu.example.", "192.0.2.3"));
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> terminal.answers(3, "new.eu.example.", "192.0.2.3"));

    assertThat(terminal.done("up").out())
        .contains("these have ended: node-2.", "All processes are running");
    terminal.answers(2, "new.eu.example.", "192.0.2.3");
    aRunningClusterIsShownAndNotChanged();
    oneFailingAgentLeavesTheOthersRunning();

    killed = terminal.process("node-2");
    killed.destroyForcibly();
    killed.onExit().join();
    Script.Run down = terminal.done("down");
    assertThat(down.out())
        .contains("node-2 (process %d) had already ended".formatted(killed.pid()));
    terminal.nothingRuns();
    assertThat(terminal.done("down").out()).contains("No cluster");
  }

  private void aRunningClusterIsShownAndNotChanged() throws Exception {
    assertThat(terminal.done("up", "--detach").out())
        .contains("is already running", "4 of its 4", "127.0.0.1:" + (terminal.basePort() + 13));
    for (String command :
        List.of("up", "up --detach --fresh", "up --detach --trace", "up --detach --insecure")) {
      Script.Run again = terminal.holdfast(command.split(" "));
      assertThat(again.exitCode()).as(command).isEqualTo(1);
      assertThat(again.err()).contains("is already running", "holdfast down");
    }
  }

  private void oneFailingAgentLeavesTheOthersRunning() throws Exception {
    ProcessHandle agents = terminal.process("agents");
    agents.destroyForcibly();
    agents.onExit().join();
    Files.delete(terminal.data().resolve("certs/enactor-2.key"));
    Files.writeString(
        terminal.data().resolve("plans/eu.example.yaml"),
        "api: {type: A, ttl: 60, values: [203.0.113.1, 203.0.113.3]}\n");

    assertThat(terminal.done("up").out()).contains("these have ended: agents.");
    await()
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(() -> {
          terminal.everyNodeAnswers("api.eu.example.", "203.0.113.1", "203.0.113.3");
          assertThat(terminal.done("up", "--detach").out()).contains("enactor-2 has failed");
        });
    Path logs = terminal.data().resolve("logs");
    assertThat(logs.resolve("enactor-2.log")).content().contains("enactor-2.key");
    assertThat(logs.resolve("planner.log"))
        .content()
        .contains("is sealed")
        .doesNotContain("enactor-2.key");
  }

  private void plaintextCallsFailWithAClearError() throws Exception {
    String server = "127.0.0.1:" + (terminal.basePort() + 1);
    List<String> elsewhere = List.of("--data", "elsewhere", "--server", server, "--timeout", "2s");
    for (List<String> command :
        List.of(List.of("status"), List.of("records", "delete", "api.eu.example.", "A"))) {
      Script.Run run =
          terminal.holdfast(
              Stream.concat(command.stream(), elsewhere.stream()).toArray(String[]::new));
      assertThat(run.exitCode()).as(run.err()).isEqualTo(3);
      assertThat(run.err()).contains("accept only TLS", "--ca", "HOLDFAST_CA_FILE");
    }
  }

  @Test
  void reportsAPortInUseBeforeCreatingData() throws Exception {
    try (ServerSocket used = new ServerSocket()) {
      used.bind(new InetSocketAddress("127.0.0.1", terminal.basePort() + 2));
      Script.Run run =
          terminal.holdfast("up", "--detach", "--base-port", Integer.toString(terminal.basePort()));
      assertThat(run.exitCode()).isEqualTo(1);
      assertThat(run.err())
          .contains(Integer.toString(terminal.basePort() + 2), "node-2", "--base-port");
      assertThat(terminal.data().resolve("node-1")).doesNotExist();
    }
  }

  @Test
  void downReportsAMissingDataDirectory() throws Exception {
    Script.Run run = terminal.holdfast("down");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("no data directory", "--data");
  }
}
