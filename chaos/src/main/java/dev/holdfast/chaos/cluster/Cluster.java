package dev.holdfast.chaos.cluster;

import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.protocol.Restoration;
import dev.holdfast.replica.backup.BackupReader;
import dev.holdfast.replica.backup.Seed;
import dev.holdfast.server.NewMember;
import dev.holdfast.server.config.ConfigSources;
import dev.holdfast.server.config.EffectiveConfig;
import dev.holdfast.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// A running cluster in a temporary directory.
public final class Cluster implements AutoCloseable {

  /// The client that checks the nodes' state.
  public static final String OPERATOR = "operator";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

  private final ClusterOptions options;
  private final NodeHosts nodeHosts;
  private final TemporaryDirectory directory;
  private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
  private final List<NodeProcess> forgotten = new CopyOnWriteArrayList<>();
  private final List<AgentProcess> agents = new ArrayList<>();
  private final Optional<ClusterCertificates> certificates;
  private final HttpClient http;
  private final Thread atExit = new Thread(this::end, "cluster-at-exit");
  private final Map<String, NodePorts> members = new LinkedHashMap<>();
  private int restorations;
  private boolean closed;

  private Cluster(ClusterOptions options, NodeHosts nodeHosts) throws IOException {
    this.options = options;
    this.nodeHosts = nodeHosts;
    this.directory = TemporaryDirectory.create("holdfast-" + options.name() + "-");
    this.certificates =
        options.isProtected()
            ? Optional.of(
                ClusterCertificates.create(options.name(), directory.path().resolve("certs")))
            : Optional.empty();
    HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2));
    certificates.ifPresent(all -> client.sslContext(all.context(OPERATOR)));
    this.http = client.build();
    Runtime.getRuntime().addShutdownHook(atExit);
  }

  /// Starts a cluster and waits until its nodes are ready.
  ///
  /// @throws ClusterException if a node does not become ready in time
  public static Cluster start(ClusterOptions options) throws InterruptedException {
    return start(options, NodeHosts.LOOPBACK);
  }

  /// Starts a cluster whose nodes have the addresses of `nodeHosts`.
  public static Cluster start(ClusterOptions options, NodeHosts nodeHosts)
      throws InterruptedException {
    try {
      Cluster cluster = new Cluster(options, nodeHosts);
      try {
        cluster.open();
        return cluster;
      } catch (RuntimeException | InterruptedException | IOException problem) {
        cluster.close();
        throw problem;
      }
    } catch (IOException problem) {
      throw new UncheckedIOException("cannot create the cluster's directory", problem);
    }
  }

  private void open() throws IOException, InterruptedException {
    options.nodes().forEach(id -> members.put(id, NodePorts.free(nodeHosts.host(id))));
    members.forEach((id, ports) -> nodes.add(process(id, ports)));
    for (NodeProcess node : nodes) {
      node.writeConfig(members, NodeFile.Start.INITIALISE, options);
    }
    nodes.forEach(NodeProcess::start);
    awaitReady();
    for (NodeProcess node : nodes) {
      // Later an empty data directory means lost data.
      node.writeConfig(members, NodeFile.Start.AGAIN, options);
    }
  }

  private NodeProcess process(String id, NodePorts ports) {
    return new NodeProcess(
        id, directory.path().resolve(id), ports, options, nodeHosts, http, certificates);
  }

  /// Starts a node that waits to be added as a member, and adds it to [#nodes]. The other nodes'
  /// configuration does not name it.
  public NodeProcess join(String id) throws IOException {
    Map<String, NodePorts> known = new LinkedHashMap<>(members);
    known.put(id, NodePorts.free(nodeHosts.host(id)));
    NodeProcess node = process(id, known.get(id));
    node.writeConfig(known, NodeFile.Start.JOIN, options);
    nodes.add(node);
    node.start();
    return node;
  }

  /// Ends a node and removes it from [#nodes].
  public void forget(NodeProcess node) {
    node.kill();
    nodes.remove(node);
    forgotten.add(node);
  }

  /// Empties the nodes' logs, and deletes the directories of forgotten nodes.
  public void discardLogs() throws IOException {
    for (NodeProcess node : nodes) {
      // A node appends to its log, so it continues at the new end.
      Files.write(node.logFile(), new byte[0]);
    }
    forgotten.forEach(node -> new TemporaryDirectory(node.logFile().getParent()).delete());
    forgotten.clear();
  }

  public List<NodeProcess> nodes() {
    return List.copyOf(nodes);
  }

  /// gRPC addresses of all nodes, `host:port`.
  public List<String> grpcAddresses() {
    return nodes.stream().map(NodeProcess::grpcAddress).toList();
  }

  /// A new client; the caller closes it.
  public HoldfastClient client(String caller) {
    return client(caller, ClientOptions.DEFAULT);
  }

  public HoldfastClient client(String caller, ClientOptions limits) {
    return HoldfastClient.connect(grpcAddresses(), identify(caller, limits));
  }

  /// Adds the name of a client to its options, and its certificate if the cluster uses TLS.
  public ClientOptions identify(String caller, ClientOptions limits) {
    Credentials credentials =
        certificates.map(all -> Credentials.of(all.caller(caller))).orElse(Credentials.NONE);
    return limits.withCaller(caller).withCredentials(credentials);
  }

  /// Starts `holdfast` as a process of its own, which calls this cluster until the cluster is
  /// closed.
  ///
  /// @param caller its name, and that of its log
  /// @param arguments the command, without the options for its connection
  public AgentProcess startAgent(String caller, List<String> jvm, List<String> arguments) {
    List<String> all = new ArrayList<>(arguments);
    all.addAll(List.of("--caller", caller, "--server", String.join(",", grpcAddresses())));
    certificates.ifPresent(certs -> {
      TlsFiles files = certs.caller(caller);
      TlsFiles.Own own = files.own().orElseThrow();
      all.addAll(List.of("--ca", files.ca().toString()));
      all.addAll(List.of("--cert", own.certificate().toString(), "--key", own.key().toString()));
    });
    AgentProcess agent =
        AgentProcess.start(
            caller, NodeCommand.holdfast(jvm, all), directory.path().resolve(caller + ".log"));
    agents.add(agent);
    return agent;
  }

  /// A new directory that is deleted with the cluster.
  public Path createDirectory(String name) throws IOException {
    return Files.createDirectory(directory.path().resolve(name));
  }

  /// Waits until all nodes are ready.
  ///
  /// @throws ClusterException if one has ended, or is not ready in time
  public void awaitReady() throws InterruptedException {
    long deadline = System.nanoTime() + options.timeout().toNanos();
    for (NodeProcess node : nodes) {
      while (!node.isReady()) {
        boolean isAlive = node.isAlive();
        // This node may be waiting for another one that has failed.
        requireNoFailure();
        if (!isAlive) {
          throw new ClusterException("node %s is not running%n%s".formatted(node.id(), tails()));
        }
        if (System.nanoTime() > deadline) {
          throw new ClusterException(
              "node %s is not ready after %d s%n%s"
                  .formatted(node.id(), options.timeout().toSeconds(), tails()));
        }
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  /// @throws ClusterException with the node's error, if a node has ended unexpectedly
  public void requireNoFailure() {
    for (NodeProcess node : nodes) {
      Optional<String> failure = node.failure();
      if (failure.isPresent()) {
        throw new ClusterException(failure.get());
      }
    }
  }

  private String tails() {
    return String.join(System.lineSeparator(), nodes.stream().map(NodeProcess::tail).toList());
  }

  /// Stops all nodes and waits for their end. Their data stays.
  public void stopAll() {
    nodes.parallelStream().forEach(NodeProcess::stop);
  }

  public void startAll() throws InterruptedException {
    nodes.forEach(NodeProcess::start);
    awaitReady();
  }

  /// Kills all nodes, deletes their data, and starts them as a new cluster from a backup, at the
  /// same addresses.
  public void restore(Path backup) throws IOException, InterruptedException {
    nodes.parallelStream().forEach(NodeProcess::kill);
    Seed seed = Seed.of(BackupReader.read(backup), Restoration.USUAL_LEAP);
    // Each cluster gets a name of its own, so that no node takes those of another cluster for
    // peers.
    ClusterOptions restored = options.named("%s-%d".formatted(options.name(), ++restorations));
    for (NodeProcess node : nodes) {
      new TemporaryDirectory(node.dataDirectory()).delete();
      node.writeConfig(members, NodeFile.Start.AGAIN, restored);
      NewMember.plant(seed, EffectiveConfig.load(ConfigSources.of(node.configFile())).config());
    }
    startAll();
  }

  /// Ends all processes and deletes all data.
  @Override
  public void close() {
    end();
    http.close();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException _) {
      // The JVM is ending, and its shutdown hook does the same.
    }
  }

  private synchronized void end() {
    if (!closed) {
      closed = true;
      agents.parallelStream().forEach(AgentProcess::kill);
      nodes.parallelStream().forEach(NodeProcess::kill);
      directory.delete();
    }
  }
}
