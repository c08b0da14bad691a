package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeHosts;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.testing.TestTimeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Commands while nodes are down: which still work, and how the others fail.
///
/// The tests that kill nodes come last, so that no node has to start again.
@Tag("thorough")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OutageIT {

  private static final String CLOSED = "127.0.0.1:" + FreePorts.next();

  @AutoClose private static Cluster cluster;

  @BeforeAll
  static void startNodesWithIpv4AndIpv6() throws InterruptedException {
    cluster = Cluster.start(ClusterOptions.small("outage"), NodeHosts.BOTH_LOOPBACKS);
  }

  private static Cli run(String... arguments) {
    return Cli.at(cluster.grpcAddresses(), arguments);
  }

  private static Cli done(String... arguments) {
    return run(arguments).succeeded();
  }

  @Test
  void reportsTheAddressOfAnUnreachableServer() {
    Cli run = Cli.run("zone", "list", "--server", CLOSED, "--timeout", "1s");
    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.err()).contains(CLOSED, "--server").doesNotContain("Exception", "\tat ");
    assertThat(run.out()).isEmpty();
  }

  @Test
  void statusFailsIfNoNodeAnswers() {
    Cli run = Cli.run("status", "--server", CLOSED, "--timeout", "1s");
    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.err()).contains("No node answers", CLOSED);
  }

  @Test
  void refusesAnInvalidServerAddress() {
    Cli run = Cli.run("zone", "list", "--server", "nowhere");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("nowhere");
  }

  @Test
  void statusShowsEveryNode() {
    Cli run = done("status", "--hash", "--check");
    assertThat(run.out()).contains("leader", "follower", "state hash");
    assertThat(done("status", "--output", "json").lines()).hasSize(3);
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void commandsSucceedWithOneNodeKilled() {
    NodeProcess node = cluster.nodes().getFirst();
    done("zone", "create", "killed.test.", "--name-server", "ns1.test.");
    node.kill();
    done("records", "put", "www.killed.test.", "60", "A", "192.0.2.1");
    Cli status = done("status");
    assertThat(status.out()).contains("silent");
    assertThat(status.err()).contains(node.grpcAddress(), "does not answer");
  }

  @Test
  @Order(Order.DEFAULT + 2)
  void commandsReportALostQuorumAndSuggestLocalReads(@TempDir Path directory) {
    List<NodeProcess> lost = cluster.nodes().subList(0, 2);
    String left = cluster.nodes().getLast().grpcAddress();
    lost.forEach(NodeProcess::kill);
    Awaitility.await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(() ->
            assertThat(done("status").out())
                .startsWith("NO LEADER: 1 voter of 3 answers, and 2 have to agree on a leader."));
    assertThat(run("status", "--check").exitCode()).isEqualTo(3);

    Cli put =
        Cli.timedOut(
            () -> run("zone", "delete", "lost.test.", "--timeout", "5s"),
            "has no leader",
            "There is no leader");
    assertThat(put.err())
        .contains("At %s: ".formatted(left), "has no leader", "Connection refused")
        .contains("Changes and linearizable reads wait", "'holdfast status'")
        .doesNotContain("This command works");

    String backup = directory.resolve("lost.backup").toString();
    Cli save =
        Cli.timedOut(() -> run("backup", "save", backup, "--timeout", "5s"), "There is no leader");
    assertThat(save.err()).contains("This command works without a leader if you add --local.");
    assertThat(done("backup", "save", backup, "--local").err()).contains("its report failed");
  }

  @Test
  void statusOmitsAnUnreachableAddressOfNoMember() {
    String servers = cluster.grpcAddresses().getFirst() + "," + CLOSED;
    Cli status = Cli.run("status", "--server", servers);
    assertThat(status.out()).contains("leader").doesNotContain("silent", CLOSED + " ");
    assertThat(status.err()).contains(CLOSED + " does not answer, and no member has that address");
  }

  @Test
  void anUnconfirmedChangeCanBeRepeatedByRequestId() throws Exception {
    done("zone", "create", "unknown.test.", "--name-server", "ns1.test.");
    String[] put = {"records", "put", "www.unknown.test.", "60", "A", "192.0.2.1"};

    Cli unknown = Cli.timedOut(() -> withoutFollowers(put), "outcome is unknown");

    assertThat(unknown.err()).contains("outcome is unknown", "--request-id");
    String id = unknown.err().replaceAll("(?s).*--request-id (\\S+) .*", "$1");
    cluster.awaitReady();
    done(Cli.with(put, "--request-id", id));
    assertThat(done("records", "get", "www.unknown.test.").out()).contains("192.0.2.1");
  }

  /// Sends a command to the leader while its followers are paused.
  private static Cli withoutFollowers(String... command) {
    NodeProcess leader =
        Awaitility.await()
            .atMost(TestTimeouts.WAIT)
            .until(OutageIT::leader, Optional::isPresent)
            .orElseThrow();
    List<NodeProcess> followers = new ArrayList<>(cluster.nodes());
    followers.remove(leader);
    followers.forEach(NodeProcess::hold);
    try {
      return Cli.at(List.of(leader.grpcAddress()), Cli.with(command, "--timeout", "1500ms"));
    } finally {
      followers.forEach(NodeProcess::release);
    }
  }

  private static Optional<NodeProcess> leader() {
    return cluster.nodes().stream()
        .filter(node ->
            Cli.run("status", "--server", node.grpcAddress(), "--output", "json").lines().stream()
                .anyMatch(line ->
                    line.contains("\"nodeId\":\"%s\"".formatted(node.id()))
                        && line.contains("\"role\":\"ROLE_LEADER\"")))
        .findFirst();
  }
}
