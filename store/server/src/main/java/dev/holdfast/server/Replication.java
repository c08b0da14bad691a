package dev.holdfast.server;

import dev.holdfast.dns.memory.Heap;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.consistency.MemoryUse;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.replica.trace.TraceOptions;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.parts.CurrentMembers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Opens the node's replica.
final class Replication {

  private Replication() {}

  static RatisReplica open(
      ReplicaConfig config,
      List<InetSocketAddress> addresses,
      NodeTls tls,
      Consumer<Replica.Step> listener) {
    addresses.forEach(Replication::checkFree);
    ReplicaConfig replica = config.listeningAt(addresses);
    return RatisReplica.start(
        tls.betweenNodes().map(replica::with).orElse(replica), Replication::memory, listener);
  }

  private static MemoryUse memory() {
    Heap heap = Heap.now();
    return new MemoryUse(heap.usedMebibytes() << 20, heap.maxMebibytes() << 20);
  }

  /// Checks that the Raft port is free. Ratis would report a port in use with fifty lines of log,
  /// and only after it has touched the data directory.
  private static void checkFree(InetSocketAddress raft) {
    try (ServerSocket probe = new ServerSocket()) {
      probe.setReuseAddress(true);
      probe.bind(raft);
    } catch (IOException unavailable) {
      throw new UncheckedIOException(
          "cannot listen for the other nodes at %s: %s"
              .formatted(HostPort.of(raft), unavailable.getMessage()),
          unavailable);
    }
  }

  static ReplicaConfig replicaConfig(NodeConfig config) {
    NodeConfig.Replication chosen = config.replication();
    ReplicaConfig.Retention standard = ReplicaConfig.Retention.DEFAULT;
    ReplicaConfig replica =
        ReplicaConfig.of(
                config.cluster(),
                config.node(),
                Map.of(config.node(), CurrentMembers.member(config.self()).raftAddress()),
                config.dataDirectory())
            .with(config.members().stream().map(CurrentMembers::member).toList())
            .joining(config.join())
            .mayInitialise(config.mayInitialise())
            .beyondLoopback(config.self().allowNonLoopback() || config.tls().isPresent())
            .with(
                new ReplicaConfig.Timing(
                    chosen.electionTimeoutMin(),
                    chosen.electionTimeoutMax(),
                    ReplicaConfig.Timing.DEFAULT.submit()))
            .with(
                new ReplicaConfig.Retention(
                    chosen.snapshotChanges(),
                    standard.snapshotBytes(),
                    standard.snapshots(),
                    chosen.logKept(),
                    chosen.logSegment(),
                    chosen.freeSpaceMin()))
            .with(
                new ReplicaConfig.Safeguards(
                    ReplicaConfig.Safeguards.DEFAULT.compareEvery(),
                    ReplicaConfig.Safeguards.DEFAULT.recountEvery(),
                    chosen.freeSpaceAlarm(),
                    chosen.stateQuota()));
    return config
        .trace()
        .map(trace -> replica.with(new TraceOptions(trace.file(), trace.maxOctets())))
        .orElse(replica);
  }
}
