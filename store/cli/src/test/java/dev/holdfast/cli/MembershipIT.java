package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.file.FileTrees;
import dev.holdfast.testing.TestSize;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Processes are restarted, lost and replaced by the commands an operator would give, while a
/// client writes and none of its calls fails.
///
/// The small size restarts only the leader, and its callers pause between their writes.
@Tag("long")
class MembershipIT {

  private static final String ZONE = "members.test.";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void noCallFailsWhileNodesAreRestartedAndReplaced() throws Exception {
    try (Cluster cluster = Cluster.start(ClusterOptions.small("members"))) {
      run(cluster, "zone", "create", ZONE, "--name-server", "ns1.example.");
      try (Load load = new Load(cluster)) {
        for (NodeProcess node : TestSize.choose(List.of(leader(cluster)), cluster.nodes())) {
          load.awaitMore();
          node.stop();
          load.awaitMore();
          node.start();
          cluster.awaitReady();
        }
        assertThat(load.failures).as("of a rolling restart").isEmpty();
        assertThat(logs(cluster)).contains("Transferred leadership to");

        NodeProcess lost = cluster.nodes().getLast();
        lost.kill();
        FileTrees.delete(lost.dataDirectory());
        assertRefusesToStart(lost);
        replace(cluster, lost);
        load.awaitMore();
        transferLeadership(cluster);
        load.awaitMore();
        assertThat(load.failures).isEmpty();
      }
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(run(cluster, "status", "--hash").out()).contains("All states are equal."));
    }
  }

  private static NodeProcess leader(Cluster cluster) {
    try (HoldfastClient client = cluster.client("operator")) {
      String id = client.membership().members().getLeaderId();
      return cluster.nodes().stream()
          .filter(node -> node.id().equals(id))
          .findFirst()
          .orElseThrow();
    }
  }

  private static String logs(Cluster cluster) throws IOException {
    StringBuilder logs = new StringBuilder();
    for (NodeProcess node : cluster.nodes()) {
      logs.append(Files.readString(node.logFile()));
    }
    return logs.toString();
  }

  private static void assertRefusesToStart(NodeProcess lost) throws IOException {
    lost.start();
    Awaitility.await().atMost(TIMEOUT).until(() -> !lost.isAlive());
    assertThat(Files.readString(lost.logFile()))
        .contains("holds no data of node 'c', and it may not be initialised");
  }

  private static void replace(Cluster cluster, NodeProcess lost) throws Exception {
    NodeProcess next = cluster.join("d");
    Awaitility.await()
        .atMost(TIMEOUT)
        .until(() -> Files.readString(next.logFile()).contains("takes calls at"));
    try (HoldfastClient client = cluster.client("operator")) {
      Awaitility.await("the leader counts c as lost")
          .atMost(TIMEOUT)
          .until(
              () -> client.membership().members().getMembers(2),
              c -> c.hasUnheardFor() || c.getHeardAgo().getSeconds() >= 2);
    }
    Cli itself = Cli.run("cluster", "replace", "d", "--config", next.configFile().toString());
    assertThat(itself.exitCode()).isEqualTo(2);
    assertThat(itself.err()).contains("d cannot replace itself");

    Cli replaced =
        run(cluster, "cluster", "replace", "c", "--config", next.configFile().toString());
    assertThat(replaced.err()).containsSubsequence("Removing c.", "Making d a voter.");
    assertThat(replaced.out())
        .contains("d has replaced c.")
        .contains("3 voters: a majority is 2, so 1 may fail. Removed permanently: c.");
    assertThat(
            run(cluster, "cluster", "replace", "c", "--config", next.configFile().toString()).out())
        .as("the same command again")
        .contains("d has replaced c.");

    Cli again =
        refused(
            cluster,
            "cluster",
            "add",
            lost.id(),
            "--raft",
            "127.0.0.1:1",
            "--grpc",
            "127.0.0.1:2",
            "--dns",
            "127.0.0.1:3",
            "--http",
            "127.0.0.1:4");
    assertThat(again.err()).contains("c was a member and was removed; ids cannot be reused");
    cluster.forget(lost);
    cluster.awaitReady();
  }

  private static void transferLeadership(Cluster cluster) {
    String members = run(cluster, "cluster", "status").out();
    String follower =
        Stream.of("a", "b", "d")
            .filter(id ->
                members
                    .lines()
                    .noneMatch(line -> line.startsWith(id + " ") && line.contains("leads")))
            .findFirst()
            .orElseThrow();

    assertThat(run(cluster, "cluster", "transfer", follower).out()).contains(follower + " leads.");
    assertThat(refused(cluster, "cluster", "transfer", "c").err()).contains("c is no member");
    assertThat(refused(cluster, "cluster", "promote", "x").err()).contains("x is no member");
    assertThat(refused(cluster, "cluster", "remove", "b", "--if-configuration", "1").err())
        .contains("this was meant for configuration 1");
  }

  private static Cli run(Cluster cluster, String... arguments) {
    Cli run = ask(cluster, arguments);
    assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run).isZero();
    return run;
  }

  private static Cli refused(Cluster cluster, String... arguments) {
    Cli run = ask(cluster, arguments);
    assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run).isEqualTo(1);
    return run;
  }

  private static Cli ask(Cluster cluster, String... arguments) {
    String servers = String.join(",", cluster.grpcAddresses());
    return Cli.run(Cli.with(arguments, "--server", servers, "--timeout", "60s"));
  }

  /// Several callers, each of which sends one write after the other through the client.
  private static final class Load implements AutoCloseable {

    private static final int CALLERS = TestSize.choose(2, 4);
    private static final Duration PAUSE = TestSize.choose(Duration.ofMillis(250), Duration.ZERO);

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger done = new AtomicInteger();
    private final HoldfastClient client;
    private final List<Thread> callers;
    private volatile boolean ending;

    Load(Cluster cluster) {
      client = cluster.client("load");
      callers =
          IntStream.range(0, CALLERS)
              .mapToObj(caller -> Thread.startVirtualThread(() -> run(caller)))
              .toList();
    }

    private void run(int caller) {
      for (int i = 0; !ending; i++) {
        try {
          client
              .recordSets()
              .put(
                  PutRecordSetsRequest.newBuilder()
                      .addRecordSets(
                          RecordSet.newBuilder()
                              .setName("api-%d.%s".formatted(caller, ZONE))
                              .setType("A")
                              .setTtlSeconds(60)
                              .addValues("192.0.2." + (1 + i % 200)))
                      .build());
          done.incrementAndGet();
          LockSupport.parkNanos(PAUSE.toNanos());
        } catch (RuntimeException failure) {
          failures.add(failure);
        }
      }
    }

    /// Returns after five more successful writes per caller, on average.
    void awaitMore() {
      int before = done.get();
      Awaitility.await()
          .atMost(TIMEOUT)
          .until(() -> done.get() >= before + 5 * CALLERS || !failures.isEmpty());
    }

    @Override
    public void close() {
      ending = true;
      try {
        for (Thread caller : callers) {
          caller.join();
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      client.close();
    }
  }
}
