package dev.holdfast.server;

import static org.awaitility.Awaitility.await;

import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.file.FileTrees;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.awaitility.core.ConditionFactory;

/// Real nodes in the test's JVM, with Raft, ports and data directories. Other modules get this
/// class from the server's test jar.
///
/// A cluster has one node. Three nodes are only for tests that stop a node or are about
/// replication, which includes the calls that a follower passes to its leader.
public final class TestCluster implements AutoCloseable {

  private static final Map<Integer, TestCluster> SHARED_BY_SIZE = new ConcurrentHashMap<>();

  /// Two elections that overlap can both fail, so each gets some time before the next begins.
  private static final Duration BETWEEN_ELECTIONS = Duration.ofSeconds(1);

  private final Path directory;
  private final Map<String, RunningNode> running = new ConcurrentSkipListMap<>();
  private List<TestNodeFile> files;
  private int elections;
  private long nextElectionNanos = System.nanoTime();

  private TestCluster(List<TestNodeFile> files) {
    try {
      this.directory = Files.createTempDirectory("holdfast-test-");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    this.files = files;
  }

  /// One node for all tests of this JVM. Each test works in zones of its own.
  public static TestCluster shared() {
    return shared(1);
  }

  /// Three nodes for all tests of this JVM. No test may stop one of them.
  public static TestCluster sharedThree() {
    return shared(3);
  }

  private static TestCluster shared(int nodes) {
    return SHARED_BY_SIZE.computeIfAbsent(
        nodes, _ -> start(TestNodeFile.cluster(nodes)).closedAtExit());
  }

  /// Starts one node with the default settings.
  public static TestCluster start() {
    return start(TestNodeFile.single());
  }

  public static TestCluster start(TestNodeFile file) {
    return start(List.of(file));
  }

  /// Starts one node that knows no later format. A restart upgrades it.
  public static TestCluster startInFormat(int format) {
    String newestFormat = "holdfast.newest-format";
    System.setProperty(newestFormat, String.valueOf(format));
    try {
      return start();
    } finally {
      System.clearProperty(newestFormat);
    }
  }

  public static TestCluster startThree() {
    return start(TestNodeFile.cluster(3));
  }

  public static TestCluster startThree(UnaryOperator<TestNodeFile> settings) {
    return start(TestNodeFile.cluster(3).stream().map(settings).toList());
  }

  /// Starts a node for each file, and returns once all are ready.
  public static TestCluster start(List<TestNodeFile> files) {
    TestCluster cluster = new TestCluster(files);
    try {
      cluster.startStopped();
      return cluster;
    } catch (RuntimeException | Error failed) {
      cluster.close();
      throw failed;
    }
  }

  /// Keeps this cluster until the JVM ends.
  public TestCluster closedAtExit() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    return this;
  }

  /// Starts every node that is not running, and returns once all are ready.
  public void startStopped() {
    atOnce(
        files.stream()
            .filter(file -> !running.containsKey(file.id()))
            .map(file -> file.load(directory))
            .toList(),
        config -> running.put(config.node(), RunningNode.start(config)));
    soon()
        .until(
            () -> findOrElectLeader().isPresent() && all().stream().allMatch(RunningNode::isReady));
  }

  /// Stops all nodes, and starts them with their data and with changed settings.
  public void restart(UnaryOperator<TestNodeFile> settings) {
    atOnce(all(), this::stop);
    files = files.stream().map(settings).toList();
    startStopped();
  }

  public void stop(RunningNode node) {
    running.remove(node.id()).close();
  }

  /// The nodes that are running.
  public List<RunningNode> all() {
    return List.copyOf(running.values());
  }

  /// The node that leads, after an election if there is none.
  public RunningNode leader() {
    return soon().until(this::findOrElectLeader, Optional::isPresent).orElseThrow();
  }

  public List<RunningNode> followers() {
    RunningNode leader = leader();
    return all().stream().filter(node -> node != leader).toList();
  }

  public RunningNode follower() {
    return followers().getFirst();
  }

  /// The gRPC addresses of all members, running or not.
  public List<String> grpcAddresses() {
    return files.getFirst().members().stream().map(it -> it.host() + ":" + it.grpc()).toList();
  }

  /// A client without TLS. The test closes it.
  public HoldfastClient client(String caller) {
    return HoldfastClient.connect(
        grpcAddresses(), new ClientOptions(caller, TestTimeouts.WAIT, TestTimeouts.ELECTION_MAX));
  }

  /// The nodes stand for election in turn, because a node that lacks log entries cannot win.
  private synchronized Optional<RunningNode> findOrElectLeader() {
    List<RunningNode> nodes = all();
    Optional<RunningNode> leader = nodes.stream().filter(RunningNode::leads).findFirst();
    if (leader.isEmpty() && System.nanoTime() - nextElectionNanos >= 0) {
      nodes.get(elections++ % nodes.size()).standForElection();
      nextElectionNanos = System.nanoTime() + BETWEEN_ELECTIONS.toNanos();
    }
    return leader;
  }

  private static ConditionFactory soon() {
    return await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20))
        .atMost(TestTimeouts.WAIT);
  }

  private static <T> void atOnce(Collection<T> items, Consumer<T> action) {
    CompletableFuture.allOf(
            items.stream()
                .map(item ->
                    CompletableFuture.runAsync(
                        () -> action.accept(item), Thread.ofPlatform()::start))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  @Override
  public void close() {
    atOnce(all(), this::stop);
    try {
      FileTrees.delete(directory);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
