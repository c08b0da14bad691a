package dev.holdfast.server;

import dev.holdfast.dns.subnet.GeoIpFile;
import dev.holdfast.replica.FailedEntry;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.server.config.MemberConfig;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.config.Reload;
import dev.holdfast.server.memory.MemoryRelease;
import dev.holdfast.server.metrics.CallMeter;
import dev.holdfast.server.metrics.Metrics;
import dev.holdfast.server.parts.Closer;
import dev.holdfast.server.parts.ClusterParts;
import dev.holdfast.server.parts.Controllers;
import dev.holdfast.server.parts.DnsParts;
import dev.holdfast.server.parts.NodeContext;
import dev.holdfast.server.parts.NodeParts;
import dev.holdfast.server.parts.StoreParts;
import dev.holdfast.server.reload.RunningConfig;
import dev.holdfast.server.service.Services;
import dev.holdfast.server.tracing.Tracing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running node.
public final class Node implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Node.class);

  /// A transfer of leadership takes one round of messages. The timeout is short, because when a
  /// whole cluster stops, no node is left to take over.
  private static final Duration LEADERSHIP_TRANSFER_TIMEOUT = Duration.ofSeconds(1);

  /// The configuration at the start. Reloadable settings must come from [#running].
  private final NodeConfig config;

  private final RunningConfig running;
  private final OwnAddresses addresses;
  private final PortShares shares;
  private final GeoIpFile places;
  private final Closer closing = new Closer();
  private final CountDownLatch closed = new CountDownLatch(1);
  private Runnable dropCaches = () -> {};
  private Runnable updateReadiness = () -> {};

  private Node(NodeConfig config, OwnAddresses addresses) {
    this.addresses = addresses;
    this.config = config;
    this.running = new RunningConfig(config);
    this.shares = PortShares.of(config);
    this.places = GeoIpFile.of(config.dns().places());
  }

  /// Opens a node's replica.
  @FunctionalInterface
  interface Replicating {

    /// @param listener receives every step that the replica applies, from the first on
    Replica open(NodeConfig config, NodeTls nodeTls, Consumer<Replica.Step> listener);
  }

  /// Checks the files that `config` names, without starting anything.
  ///
  /// @throws dev.holdfast.tls.UnusableTlsException if one cannot be used
  public static void checkFiles(NodeConfig config) {
    NodeTls.of(config).close();
  }

  /// Starts the node that `config` describes. On return it listens on all its ports; it may not
  /// have found its cluster yet.
  public static Node start(NodeConfig config) {
    NativeLibraries.prepare(config.dataDirectory());
    CarrierThreads.prepare();
    OwnAddresses addresses = OwnAddresses.of(config);
    return start(
        new Node(config, addresses),
        (_, tls, listener) ->
            Replication.open(Replication.replicaConfig(config), addresses.raft(), tls, listener));
  }

  static Node start(NodeConfig config, Replicating replication) {
    return start(new Node(config, OwnAddresses.of(config)), replication);
  }

  private static Node start(Node node, Replicating replication) {
    try {
      node.open(replication);
      return node;
    } catch (RuntimeException | Error failed) {
      node.close();
      throw failed;
    }
  }

  /// Opens the parts, builds the services on them, and then opens the ports. DNS opens first, so
  /// that it closes last.
  private void open(Replicating replication) {
    NodeTls tls = closing.add(NodeTls.of(config));
    Tracing tracing = closing.add(Tracing.of(config.tracing(), "holdfast-node", config.node()));
    NodeParts parts = openParts(tls, replication);

    // The readiness needs the services, and exists before any port takes calls.
    CompletableFuture<NodeReadiness> readinessOfServices = new CompletableFuture<>();
    Services services = Services.on(parts, () -> readinessOfServices.join().answersDns());
    NodeReadiness readiness = readiness(parts, services);
    readinessOfServices.complete(readiness);
    HealthReporter health = new HealthReporter(readiness);

    Authentication authentication = authentication(parts, tls);
    new DnsPort(parts, services, readiness).open(addresses, shares, tls, authentication);
    ApiPorts api = new ApiPorts(parts, services, tls, authentication, tracing, shares);
    api.openHttp(addresses, readiness);
    api.openGrpc(addresses, health);

    closing.add(health).begin();
    updateReadiness = health::update;
    closing.add(new LeadershipTransfer(parts.replica(), LEADERSHIP_TRANSFER_TIMEOUT));
    addresses.remember();
    logAddresses();
  }

  private NodeParts openParts(NodeTls tls, Replicating replication) {
    Metrics metrics = closing.add(new Metrics(Version.TEXT));
    running.bind(metrics.registry());
    NodeContext node =
        new NodeContext(
            config,
            running,
            Version.TEXT,
            Version.COMMIT,
            metrics,
            new CallMeter(metrics.registry()),
            closing);
    StoreParts store = StoreParts.open(node, listener -> replication.open(config, tls, listener));
    dropCaches = store.replica()::dropCaches;
    Controllers controllers = Controllers.open(node, store.replica());
    ClusterParts cluster =
        ClusterParts.open(node, store, tls.tls(), tls.toNodes(), addresses.grpcFromHere());
    DnsParts dns = DnsParts.open(node, store, cluster, places, addresses.dns());
    return new NodeParts(node, store, controllers, cluster, dns);
  }

  private NodeReadiness readiness(NodeParts parts, Services services) {
    Replica replica = parts.replica();
    return new NodeReadiness(
            replica::standing, services::upToDate, replica::durable, config, System::nanoTime)
        .withChecks(parts.dns().keys()::check)
        .withChecks(() -> replica.failedEntry().map(FailedEntry::toString).stream().toList());
  }

  private Authentication authentication(NodeParts parts, NodeTls tls) {
    Replica replica = parts.replica();
    return new Authentication(
        tls.tls(),
        config.cluster(),
        replica.members().removed(),
        () -> replica.applied().state().access(),
        replica.clock(),
        parts.cluster().expiries().callers());
  }

  private void logAddresses() {
    MemberConfig self = config.self();
    log.info(
        "Node {} of cluster {} takes calls at {}, answers DNS at {}{} and HTTP at {};"
            + " its data is in {}",
        self.id(),
        config.cluster(),
        text(self.grpc(), config.listen().grpc()),
        text(self.dns(), config.listen().dns()),
        config.dns().tls().map(address -> ", over TLS at %s,".formatted(address)).orElse(""),
        text(self.http(), config.listen().http()),
        config.dataDirectory());
  }

  private static String text(HostPort advertised, List<HostPort> listen) {
    return advertised + (listen.isEmpty() ? "" : " (listening at %s)".formatted(listen));
  }

  /// Checks the node's readiness at once, for a caller that does not want to wait for the regular
  /// check.
  void updateReadiness() {
    updateReadiness.run();
  }

  /// Applies the result of reading the configuration again, and reports it.
  public void reload(Reload reload) {
    running.apply(reload);
  }

  /// Returns memory to the operating system after each load. The node must be alone in its process.
  public void releaseMemoryAtRest() {
    MemoryRelease.start(dropCaches);
  }

  /// Waits until the node has been closed.
  public void awaitClosed() throws InterruptedException {
    closed.await();
  }

  /// Transfers the leadership, ends the watches, answers the calls under way, and closes all parts
  /// in the reverse order of their start. So DNS is answered until shortly before the replica
  /// closes.
  @Override
  public synchronized void close() {
    closing.close();
    closed.countDown();
  }

  /// Transfers the leadership before a leader stops, so that the other nodes need not wait for an
  /// election timeout. The node still accepts calls meanwhile, and forwards changes.
  private static final class LeadershipTransfer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(LeadershipTransfer.class);

    private final Replica replica;
    private final Duration timeout;

    /// @param timeout how long the transfer may take; the node stops afterwards in any case
    LeadershipTransfer(Replica replica, Duration timeout) {
      this.replica = replica;
      this.timeout = timeout;
    }

    @Override
    public void close() {
      if (replica.standing().role() != ReplicaStatus.Role.LEADER
          || replica.members().configuration().voters().size() < 2) {
        return;
      }
      try {
        String successor =
            replica
                .members()
                .transfer(Optional.empty(), timeout)
                .orTimeout(2 * timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        log.info("Transferred leadership to {} before stopping", successor);
      } catch (CompletionException kept) {
        log.info(
            "Leadership was not transferred before stopping; the others will elect a leader: {}",
            kept.getCause().getMessage());
      }
    }
  }
}
