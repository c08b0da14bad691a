package dev.holdfast.server;

import dev.holdfast.dns.responder.ResponseOptions;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.server.DnsServerTls;
import dev.holdfast.dns.transfer.TransferResponder;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.metrics.UpdateMeter;
import dev.holdfast.server.parts.DnsParts;
import dev.holdfast.server.parts.NodeParts;
import dev.holdfast.server.service.Services;
import dev.holdfast.server.transfer.CatchUp;
import dev.holdfast.server.transfer.TransferRules;
import dev.holdfast.server.update.DnsUpdates;
import dev.holdfast.server.update.LeaderCalls;
import dev.holdfast.server.update.UpdateQueue;
import dev.holdfast.server.update.UpdateReports;
import dev.holdfast.server.update.UpdateTransaction;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Executors;

/// Connects the DNS server to the node: queries to the zones, transfers to their history, and
/// dynamic updates to the leader.
final class DnsPort {

  private final NodeParts node;
  private final Services services;
  private final NodeReadiness readiness;
  private final TsigKeys tsigKeys;

  DnsPort(NodeParts node, Services services, NodeReadiness readiness) {
    this.node = node;
    this.services = services;
    this.readiness = readiness;
    this.tsigKeys = node.dns().keys()::tsigKey;
  }

  /// Starts to answer, and lets the server follow reloads of the configuration.
  void open(
      OwnAddresses addresses, PortShares shares, NodeTls nodeTls, Authentication authentication) {
    NodeConfig config = node.config();
    DnsParts dns = node.dns();
    Optional<DnsServerTls> tls =
        config
            .dns()
            .tls()
            .map(address ->
                new DnsServerTls(
                    addresses.resolved(address),
                    nodeTls.openToAll().orElseThrow(),
                    authentication::caller));
    DnsServerOptions options =
        DnsServerOptions.builder(addresses.dns().toArray(InetSocketAddress[]::new))
            .addressesMayComeLater(!config.listen().dns().isEmpty())
            .threads(config.dns().threads())
            .connections(shares.dns())
            .responses(
                new ResponseOptions(
                    Optional.of(config.node()),
                    config.dns().limits().cookies(),
                    dns.geoIp(),
                    () -> node.context().dnsClients().internalNetworks()))
            .rateLimit(dns.rateLimit())
            .updates(updates())
            .transfers(transfers())
            .proxies(config.dns().clients().proxies())
            .identity(config.dns().identity().resolved(config.node(), node.context().software()))
            .tls(tls)
            .build();
    DnsServer server =
        node.context()
            .closing()
            .add(
                DnsServer.start(
                    options,
                    dns.views().get(),
                    readiness::answersDns,
                    tsigKeys,
                    dns.keys().signer(),
                    dns.queries()));
    node.context().running().onChange(next -> dns.reconfigure(next, server));
  }

  private TransferResponder transfers() {
    Replica replica = node.replica();
    return new TransferResponder(
        new TsigVerifier(tsigKeys),
        readiness::answersDns,
        new TransferRules(
            () -> node.context().running().get().dns().transfers().to(),
            () -> replica.applied().state(),
            new CatchUp(services::upToDate, replica::durable)),
        node.store().zoneHistory(),
        node.dns().keys().signer());
  }

  private DnsUpdates updates() {
    Replica replica = node.replica();
    UpdateReports reports = node.dns().updates();
    UpdateQueue queue = new UpdateQueue(Executors.newVirtualThreadPerTaskExecutor());
    UpdateMeter.bind(queue, reports.refusals(), node.context().metrics());
    return new DnsUpdates(
        new TsigVerifier(tsigKeys),
        client ->
            node.config().dns().localUpdates()
                && client.address().isLoopbackAddress()
                && !replica.applied().state().access().enabled(),
        () -> node.context().dnsClients().privateZones(),
        new UpdateTransaction(
            services::upToDate,
            replica::durable,
            new LeaderCalls(replica::standing, node.cluster().peers()),
            reports.lostAddresses(),
            System::nanoTime),
        queue,
        reports.refusals());
  }
}
