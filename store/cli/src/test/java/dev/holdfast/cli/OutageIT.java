package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Commands while nodes are down: which still work, and how the others fail.
@Tag("thorough")
class OutageIT {

  @Test
  void reportsTheAddressOfAnUnreachableServer() {
    Cli run = Cli.run("zone", "list", "--server", "127.0.0.1:1", "--timeout", "1s");
    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.err()).contains("127.0.0.1:1", "--server").doesNotContain("Exception", "\tat ");
    assertThat(run.out()).isEmpty();
  }

  @Test
  void statusFailsIfNoNodeAnswers() {
    Cli run = Cli.run("status", "--server", "127.0.0.1:1", "--timeout", "1s");
    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.err()).contains("No node answers", "127.0.0.1:1");
  }

  @Test
  void refusesAnInvalidServerAddress() {
    Cli run = Cli.run("zone", "list", "--server", "nowhere");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("nowhere");
  }

  @Test
  void statusShowsEveryNode() {
    Cli run = LiveNodes.done("status", "--hash", "--check");
    assertThat(run.out()).contains("leader", "follower", "state hash");
    assertThat(LiveNodes.done("status", "--output", "json").lines()).hasSize(3);
  }

  @Test
  void commandsSucceedWithOneNodeKilled() throws InterruptedException {
    NodeProcess node = LiveNodes.cluster().nodes().getFirst();
    LiveNodes.done("zone", "create", "killed.test.", "--name-server", "ns1.test.");
    node.kill();
    try {
      LiveNodes.done("records", "put", "www.killed.test.", "60", "A", "192.0.2.1");
      Cli status = LiveNodes.done("status");
      assertThat(status.out()).contains("silent");
      assertThat(status.err()).contains(node.grpcAddress(), "does not answer");
    } finally {
      node.start();
      LiveNodes.cluster().awaitReady();
    }
  }

  @Test
  @Tag("thorough")
  void commandsReportALostQuorumAndSuggestLocalReads(@TempDir Path folder) throws Exception {
    List<NodeProcess> lost = LiveNodes.cluster().nodes().subList(0, 2);
    String left = LiveNodes.cluster().nodes().getLast().grpcAddress();
    lost.forEach(NodeProcess::kill);
    try {
      Awaitility.await()
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(() ->
              assertThat(LiveNodes.done("status").out())
                  .startsWith("NO LEADER: 1 voter of 3 answers, and 2 have to agree on a leader."));
      assertThat(LiveNodes.run("status", "--check").exitCode()).isEqualTo(3);

      Cli put = LiveNodes.run("zone", "delete", "lost.test.", "--timeout", "5s");
      assertThat(put.exitCode()).isEqualTo(3);
      assertThat(put.err())
          .contains("At %s: ".formatted(left), "knows no leader", "Connection refused")
          .contains("Changes and linearizable reads wait", "'holdfast status'")
          .doesNotContain("This command works");

      String backup = folder.resolve("lost.backup").toString();
      assertThat(LiveNodes.run("backup", "save", backup, "--timeout", "5s").err())
          .contains("This command works without a leader if you add --local.");
      LiveNodes.done("backup", "save", backup, "--local");
    } finally {
      lost.forEach(NodeProcess::start);
      LiveNodes.cluster().awaitReady();
    }
  }

  @Test
  void statusOmitsAnUnreachableAddressOfNoMember() {
    String servers = LiveNodes.cluster().grpcAddresses().getFirst() + ",127.0.0.1:1";
    Cli status = Cli.run("status", "--server", servers);
    assertThat(status.out()).contains("leader").doesNotContain("silent", "127.0.0.1:1 ");
    assertThat(status.err())
        .contains("127.0.0.1:1 does not answer, and no member has that address");
  }

  @Test
  void anUnconfirmedChangeCanBeRepeatedByRequestId() throws Exception {
    LiveNodes.done("zone", "create", "unknown.test.", "--name-server", "ns1.test.");
    List<NodeProcess> followers = new ArrayList<>(LiveNodes.cluster().nodes());
    NodeProcess leader = leader();
    followers.remove(leader);
    String[] put = {"records", "put", "www.unknown.test.", "60", "A", "192.0.2.1"};
    followers.forEach(NodeProcess::hold);
    Cli unknown;
    try {
      unknown =
          Cli.run(
              LiveNodes.with(
                  put, "--server", leader.grpcAddress(), "--timeout", "1500ms", "--caller", "ada"));
    } finally {
      followers.forEach(NodeProcess::release);
    }
    assertThat(unknown.exitCode()).isEqualTo(3);
    assertThat(unknown.err()).contains("outcome is unknown", "--request-id");
    String id = unknown.err().replaceAll("(?s).*--request-id (\\S+) .*", "$1");
    LiveNodes.cluster().awaitReady();
    LiveNodes.done(LiveNodes.with(put, "--request-id", id));
    assertThat(LiveNodes.done("records", "get", "www.unknown.test.").out()).contains("192.0.2.1");
  }

  private static NodeProcess leader() {
    return LiveNodes.cluster().nodes().stream()
        .filter(node ->
            Cli.run("status", "--server", node.grpcAddress(), "--output", "json").lines().stream()
                .anyMatch(line ->
                    line.contains("\"nodeId\":\"%s\"".formatted(node.id()))
                        && line.contains("\"role\":\"ROLE_LEADER\"")))
        .findFirst()
        .orElseThrow();
  }
}
