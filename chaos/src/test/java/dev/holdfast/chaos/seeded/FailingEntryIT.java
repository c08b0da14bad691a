package dev.holdfast.chaos.seeded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.cli.Main;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.replica.FatalErrorHandler;
import dev.holdfast.testing.mutation.ChangedClasses;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Goal: a log entry that fails at every node never leaves a DNS query unanswered, and both repairs
/// of the runbook work. The nodes run with a bug that the requests of one caller trigger.
@Tag("long")
@Timeout(600)
class FailingEntryIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String CALLER = "unlucky";
  private static final String OLD_NAME = "www.failing.example.";
  private static final String NEW_NAME = "new.failing.example.";
  private static final String APPLY = "Step step = Protocol.apply(state, request, entry.stamp());";

  @TempDir Path directory;
  private Path bug;

  @Test
  void anExceptionLeavesDnsRunningUntilACorrectedReleaseAppliesTheEntry() throws Exception {
    try (Cluster cluster = start("throw new IllegalStateException(\"seeded\");");
        Repeated _ = queries(cluster)) {
      sendFailingRequest(cluster);
      List<NodeProcess> stopped = awaitTwoStopped(cluster);
      NodeProcess last = remaining(cluster, stopped);

      NodeProcess first = stopped.getFirst();
      long index = status(first).orElseThrow().getFailedEntry().getIndex();
      String report = "the log entry at index %d (PutRecordSets by %s)".formatted(index, CALLER);
      assertThat(holdfast(first, "status")).contains("STOPPED: " + first.id(), report, "seeded");
      assertThat(first.logFile()).content().contains(report + " cannot be applied");
      assertThat(first.meter("holdfast_failed_entry_index")).isEqualTo(index);
      assertThat(first.isReady()).isFalse();
      assertThat(holdfast(first, "records", "get", OLD_NAME, "--local")).contains("192.0.2.1");

      removeBug();
      for (NodeProcess node : stopped) {
        node.stop();
        node.start();
        awaitAnswer(node, NEW_NAME);
      }
      // The last node still runs the bug, and the entry now fails only there.
      assertThat(last.awaitExit(TIMEOUT)).isEqualTo(FatalErrorHandler.EXIT_CODE);
      assertThat(last.logFile()).content().contains("a majority of the members has applied");
      last.start();
      awaitAnswer(last, NEW_NAME);
    }
  }

  @Test
  @Tag("full-only")
  void anExhaustedHeapLeavesDnsRunningUntilABackupIsRestored() throws Exception {
    // The pause outlasts an election timeout, as the collections of a large heap do.
    String exhaustion =
        """
        java.util.concurrent.locks.LockSupport.parkNanos(3_000_000_000L);
        List<long[]> kept = new ArrayList<>();
        while (kept.add(new long[1 << 17])) {}
        """;
    Map<String, Integer> restarts = new ConcurrentHashMap<>();
    try (Cluster cluster = start(exhaustion);
        Repeated _ = queries(cluster);
        Repeated _ = new Repeated(() -> supervise(cluster, restarts))) {
      sendFailingRequest(cluster);
      List<NodeProcess> stopped = awaitTwoStopped(cluster);

      assertThat(restarts).isEqualTo(Map.of(stopped.get(0).id(), 2, stopped.get(1).id(), 2));
      for (NodeProcess node : stopped) {
        assertThat(holdfast(node, "status"))
            .contains("(PutRecordSets by %s): the process ended twice".formatted(CALLER));
        awaitAnswer(node, OLD_NAME);
      }

      NodeProcess furthest =
          cluster.nodes().stream()
              .max(Comparator.comparingLong(it -> status(it).orElseThrow().getAppliedIndex()))
              .orElseThrow();
      Path backup = directory.resolve("before-entry.backup");
      holdfast(furthest, "backup", "save", "--local", backup.toString());
      try (Cluster next = Cluster.start(ClusterOptions.small("restored").withNodes("a"));
          HoldfastClient client = next.client(Cluster.OPERATOR)) {
        next.restore(backup);
        new Caller(client).put("later.failing.example.", "192.0.2.3");
        awaitAnswer(next.nodes().getFirst(), "later.failing.example.");
        awaitAnswer(next.nodes().getFirst(), OLD_NAME);
      }
    }
  }

  /// Starts nodes that run `failure` for each request of [#CALLER], and that answer for one name.
  private Cluster start(String failure) throws Exception {
    bug =
        ChangedClasses.of(
            List.of(
                SeededBug.edit(
                    "replica/src/main/java/dev/holdfast/replica/apply/Applier.java",
                    APPLY,
                    "if (request.caller().equals(\"%s\")) { %s } %s"
                        .formatted(CALLER, failure, APPLY))),
            Files.createDirectory(directory.resolve("bug")),
            System.getProperty("java.class.path"));
    ClusterOptions options = ClusterOptions.small("failing");
    options =
        options.withJvm(
            Stream.concat(options.jvm().stream(), Stream.of("-XX:+ExitOnOutOfMemoryError"))
                .toList());
    for (String node : options.nodes()) {
      options = options.withClasses(node, bug);
    }
    Cluster cluster = Cluster.start(options);
    try (HoldfastClient client = cluster.client(Cluster.OPERATOR)) {
      await()
          .atMost(TIMEOUT)
          .until(() -> {
            new Caller(client).createZone("failing.example.");
            new Caller(client).put(OLD_NAME, "192.0.2.1");
            return answers(cluster.nodes(), OLD_NAME, Duration.ofSeconds(1));
          });
      cluster.nodes().forEach(node -> awaitAnswer(node, OLD_NAME));
      return cluster;
    } catch (RuntimeException failed) {
      cluster.close();
      throw failed;
    }
  }

  /// Nodes that start afterwards run the product's classes.
  private void removeBug() throws IOException {
    Files.move(bug, directory.resolve("removed"));
  }

  /// Returns when some node has stopped at the request or has ended.
  private static void sendFailingRequest(Cluster cluster) {
    ClientOptions options =
        ClientOptions.DEFAULT.withCaller(CALLER).withDeadline(Duration.ofSeconds(2));
    try (HoldfastClient client = HoldfastClient.connect(cluster.grpcAddresses(), options)) {
      await()
          .atMost(TIMEOUT)
          .until(() -> {
            new Caller(client).putAs("the-failing-request", NEW_NAME, "192.0.2.2");
            return !stopped(cluster).isEmpty();
          });
    }
  }

  private static void supervise(Cluster cluster, Map<String, Integer> restarts) {
    for (NodeProcess node : cluster.nodes()) {
      if (!node.isAlive()) {
        restarts.merge(node.id(), 1, Integer::sum);
        node.start();
      }
    }
  }

  private static List<NodeProcess> awaitTwoStopped(Cluster cluster) {
    return await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> stopped(cluster), nodes -> nodes.size() == 2);
  }

  private static List<NodeProcess> stopped(Cluster cluster) {
    return cluster.nodes().stream()
        .filter(node ->
            status(node, Duration.ofSeconds(2)).filter(StatusResponse::hasFailedEntry).isPresent())
        .toList();
  }

  private static NodeProcess remaining(Cluster cluster, List<NodeProcess> stopped) {
    return cluster.nodes().stream().filter(it -> !stopped.contains(it)).findFirst().orElseThrow();
  }

  private static Optional<StatusResponse> status(NodeProcess node) {
    return status(node, TIMEOUT);
  }

  private static Optional<StatusResponse> status(NodeProcess node, Duration deadline) {
    try (HoldfastClient client =
        HoldfastClient.connect(
            List.of(node.grpcAddress()), ClientOptions.DEFAULT.withDeadline(deadline))) {
      return Optional.of(client.cluster().status(StatusRequest.getDefaultInstance()));
    } catch (HoldfastException silent) {
      return Optional.empty();
    }
  }

  /// Runs a command against `node`, and returns its output.
  private static String holdfast(NodeProcess node, String... arguments) throws Exception {
    List<String> all =
        Stream.concat(
                Stream.of(arguments), Stream.of("--server", node.grpcAddress(), "--timeout", "60s"))
            .toList();
    return Program.of(
            JavaCommand.of(
                List.of("-XX:TieredStopAtLevel=1"),
                System.getProperty("java.class.path"),
                Main.class,
                all))
        .output();
  }

  private static void awaitAnswer(NodeProcess node, String name) {
    await().atMost(TIMEOUT).until(() -> answers(List.of(node), name, Duration.ofMillis(500)));
  }

  /// A query is never repeated, so the long wait cannot hide a moment in which no node answers.
  private static Repeated queries(Cluster cluster) {
    return new Repeated(() ->
        assertThat(answers(cluster.nodes(), OLD_NAME, Duration.ofSeconds(60)))
            .as("some node answers the query")
            .isTrue());
  }

  /// Sends one query to each of `nodes`, and returns whether any of them answers with a record.
  private static boolean answers(List<NodeProcess> nodes, String name, Duration wait)
      throws IOException {
    byte[] query =
        Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN)).toWire();
    try (DatagramSocket socket =
        new DatagramSocket(0, nodes.getFirst().dnsAddress().getAddress())) {
      socket.setSoTimeout(Math.toIntExact(wait.toMillis()));
      for (NodeProcess node : nodes) {
        socket.send(new DatagramPacket(query, query.length, node.dnsAddress()));
      }
      // A late response to an earlier query may arrive at the same port.
      while (true) {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        socket.receive(packet);
        Message response = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
        if (response.getHeader().getID() == new Message(query).getHeader().getID()
            && !response.getSection(Section.ANSWER).isEmpty()) {
          return true;
        }
      }
    } catch (SocketTimeoutException _) {
      return false;
    }
  }

  /// Runs a step in the background until it is closed. Closing throws the step's first failure.
  private static final class Repeated implements AutoCloseable {

    private interface Step {
      void run() throws IOException;
    }

    private final FutureTask<Void> task;
    private volatile boolean closed;

    Repeated(Step step) {
      task =
          new FutureTask<>(() -> {
            while (!closed) {
              step.run();
              Thread.sleep(20);
            }
            return null;
          });
      Thread.ofPlatform().daemon().start(task);
    }

    @Override
    public void close() {
      closed = true;
      assertThat(task).succeedsWithin(TIMEOUT);
    }
  }
}
