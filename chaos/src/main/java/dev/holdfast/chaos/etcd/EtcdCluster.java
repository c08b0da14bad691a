package dev.holdfast.chaos.etcd;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.TemporaryDirectory;
import dev.holdfast.lab.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// etcd servers on loopback with default settings, except for the election timeout. Their data is
/// in a temporary directory, and fsync is on.
public final class EtcdCluster implements AutoCloseable {

  private static final int MEMBERS = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final TemporaryDirectory directory;
  private final List<EtcdServer> servers = new ArrayList<>();
  private final Thread atExit = new Thread(this::end, "etcd-at-exit");

  private EtcdCluster(int size, List<String> launcher, Duration electionTimeout)
      throws IOException {
    directory = TemporaryDirectory.create("etcd-");
    Runtime.getRuntime().addShutdownHook(atExit);
    for (int index = 0; index < size; index++) {
      servers.add(
          new EtcdServer("e" + index, directory.path(), FreePorts.next(), FreePorts.next()));
    }
    String members = servers.stream().map(EtcdServer::member).collect(Collectors.joining(","));
    for (EtcdServer server : servers) {
      server.use(launcher, members, electionTimeout);
    }
  }

  /// Starts three servers and waits for their leader.
  ///
  /// @param electionTimeout the shortest time a follower waits for a silent leader; the longest is
  ///   twice that
  /// @throws ClusterException if etcd is not installed, or no leader is elected
  public static EtcdCluster start(Duration electionTimeout)
      throws IOException, InterruptedException {
    return start(MEMBERS, List.of(), electionTimeout);
  }

  /// Starts `size` servers and waits for their leader.
  ///
  /// @param launcher stands before the program on its command line, such as `taskset`
  static EtcdCluster start(int size, List<String> launcher, Duration electionTimeout)
      throws IOException, InterruptedException {
    EtcdCluster cluster = new EtcdCluster(size, launcher, electionTimeout);
    try {
      for (EtcdServer server : cluster.servers) {
        server.start();
      }
      cluster.awaitLeader();
      return cluster;
    } catch (RuntimeException | InterruptedException problem) {
      cluster.close();
      throw problem;
    }
  }

  public List<EtcdServer> servers() {
    return List.copyOf(servers);
  }

  /// Waits for a leader and returns it.
  public EtcdServer awaitLeader() throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (System.nanoTime() < deadline) {
      Optional<EtcdServer> leader = servers.stream().filter(EtcdServer::leads).findFirst();
      if (leader.isPresent()) {
        return leader.get();
      }
      Thread.sleep(POLL_INTERVAL);
    }
    throw new ClusterException(
        "no etcd server leads after %d s; their logs are in %s"
            .formatted(TIMEOUT.toSeconds(), directory.path()));
  }

  /// Waits until every server answers and one leads.
  public void awaitAll() throws InterruptedException {
    awaitLeader();
    for (EtcdServer server : servers) {
      while (!server.answers()) {
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  @Override
  public void close() {
    end();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException _) {
      // The JVM is ending, and its shutdown hook does the same.
    }
  }

  private synchronized void end() {
    servers.forEach(EtcdServer::kill);
    servers.forEach(EtcdServer::close);
    directory.delete();
  }
}
