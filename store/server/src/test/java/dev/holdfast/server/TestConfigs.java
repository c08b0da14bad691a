package dev.holdfast.server;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.server.config.DnsLimits;
import dev.holdfast.server.config.ForZone;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.server.config.KeyConfig;
import dev.holdfast.server.config.KeyedAddress;
import dev.holdfast.server.config.LogConfig;
import dev.holdfast.server.config.MemberConfig;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.config.TracingConfig;
import dev.holdfast.server.config.TransferConfig;
import dev.holdfast.testing.FreePorts;
import dev.holdfast.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Configurations of nodes on free loopback ports.
final class TestConfigs {

  static final NodeConfig.Limits LIMITS =
      new NodeConfig.Limits(200, 50, 64 << 20, 256, 1_000, 100_000);

  static final Duration ELECTION = Duration.ofMillis(1500);

  private TestConfigs() {}

  /// Configurations of all nodes, `n1` and so on, of a new cluster.
  static List<NodeConfig> cluster(int nodes, Path folder) {
    return cluster(nodes, folder, ELECTION);
  }

  /// @param election the shortest election timeout
  static List<NodeConfig> cluster(int nodes, Path folder, Duration election) {
    List<MemberConfig> members = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      members.add(
          new MemberConfig(
              "n" + (i + 1),
              at(FreePorts.next()),
              at(FreePorts.next()),
              at(FreePorts.next()),
              at(FreePorts.next()),
              false));
    }
    return members.stream().map(member -> config(member, members, folder, election)).toList();
  }

  private static NodeConfig config(
      MemberConfig member, List<MemberConfig> members, Path folder, Duration election) {
    return new NodeConfig(
        "test",
        member.id(),
        folder.resolve(member.id()),
        true,
        false,
        members,
        new NodeConfig.Replication(
            election,
            election.multipliedBy(2),
            1_000,
            50_000,
            32L << 20,
            1L << 20,
            2L << 20,
            1L << 30),
        new NodeConfig.Dns(Optional.empty(), Duration.ofSeconds(10), 1, Optional.empty()),
        LIMITS,
        Optional.empty(),
        LogConfig.DEFAULT,
        Optional.empty(),
        Optional.empty(),
        KeyConfig.NONE,
        NodeConfig.Listen.AS_ADVERTISED);
  }

  static NodeConfig with(NodeConfig config, NodeConfig.Limits limits) {
    return new NodeConfig(
        config.cluster(),
        config.node(),
        config.dataFolder(),
        config.mayInitialise(),
        config.join(),
        config.members(),
        config.replication(),
        config.dns(),
        limits,
        config.trace(),
        config.log(),
        config.tracing(),
        config.tls(),
        KeyConfig.NONE,
        NodeConfig.Listen.AS_ADVERTISED);
  }

  static NodeConfig with(NodeConfig config, NodeConfig.Dns dns) {
    return new NodeConfig(
        config.cluster(),
        config.node(),
        config.dataFolder(),
        config.mayInitialise(),
        config.join(),
        config.members(),
        config.replication(),
        dns,
        config.limits(),
        config.trace(),
        config.log(),
        config.tracing(),
        config.tls(),
        KeyConfig.NONE,
        NodeConfig.Listen.AS_ADVERTISED);
  }

  /// Allows transfers to this machine, and notifies a secondary on it.
  static NodeConfig withSecondary(NodeConfig config, int port, Optional<DomainName> catalog) {
    return withSecondary(config, new KeyedAddress(at(port), Optional.empty()), catalog);
  }

  static NodeConfig withSecondary(
      NodeConfig config, KeyedAddress secondary, Optional<DomainName> catalog) {
    return withTransfers(
        config,
        config.dns().limits(),
        List.of(new ForZone<>(Optional.empty(), secondary)),
        catalog);
  }

  /// Allows transfers to this machine.
  static NodeConfig withTransfers(
      NodeConfig config,
      DnsLimits limits,
      List<ForZone<KeyedAddress>> secondaries,
      Optional<DomainName> catalog) {
    return withDns(
        config,
        limits,
        new TransferConfig(
            List.of(new ForZone<>(Optional.empty(), Network.of("127.0.0.0/8"))),
            secondaries,
            catalog),
        false);
  }

  static NodeConfig withDns(
      NodeConfig config, DnsLimits limits, TransferConfig transfers, boolean localUpdates) {
    NodeConfig.Dns dns = config.dns();
    return with(
        config,
        new NodeConfig.Dns(
            dns.maxAge(),
            dns.startWait(),
            dns.threads(),
            dns.tls(),
            limits,
            transfers,
            localUpdates,
            dns.places()));
  }

  static NodeConfig with(NodeConfig config, TracingConfig tracing) {
    return new NodeConfig(
        config.cluster(),
        config.node(),
        config.dataFolder(),
        config.mayInitialise(),
        config.join(),
        config.members(),
        config.replication(),
        config.dns(),
        config.limits(),
        config.trace(),
        config.log(),
        Optional.of(tracing),
        config.tls(),
        KeyConfig.NONE,
        NodeConfig.Listen.AS_ADVERTISED);
  }

  static NodeConfig with(NodeConfig config, Optional<TlsFiles> tls) {
    return new NodeConfig(
        config.cluster(),
        config.node(),
        config.dataFolder(),
        config.mayInitialise(),
        config.join(),
        config.members(),
        config.replication(),
        config.dns(),
        config.limits(),
        config.trace(),
        config.log(),
        config.tracing(),
        tls,
        KeyConfig.NONE,
        NodeConfig.Listen.AS_ADVERTISED);
  }

  static HostPort at(int port) {
    return new HostPort("127.0.0.1", port);
  }
}
