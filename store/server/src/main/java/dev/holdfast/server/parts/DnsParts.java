package dev.holdfast.server.parts;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.dns.dnstap.DnstapWriter;
import dev.holdfast.dns.responder.RateLimit;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.subnet.GeoIpFile;
import dev.holdfast.dns.traffic.TrafficLists;
import dev.holdfast.dns.traffic.TrafficSampler;
import dev.holdfast.dns.transfer.ExposedCopies;
import dev.holdfast.dns.transfer.SecondaryNotifier;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.metrics.DnsMeter;
import dev.holdfast.server.metrics.DnstapMeter;
import dev.holdfast.server.metrics.GeoIpMeter;
import dev.holdfast.server.metrics.Metrics;
import dev.holdfast.server.metrics.SecondaryMeter;
import dev.holdfast.server.metrics.SigningMeter;
import dev.holdfast.server.privatezone.PrivateZoneMonitor;
import dev.holdfast.server.reload.ClientViews;
import dev.holdfast.server.signing.KeyManager;
import dev.holdfast.server.signing.NodeKeys;
import dev.holdfast.server.transfer.CatalogZone;
import dev.holdfast.server.transfer.Secondaries;
import dev.holdfast.server.update.UpdateReports;
import dev.holdfast.zone.Zones;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// The data and the settings from which the node answers DNS. They open before the DNS port,
/// because the gRPC services report on them, and the port needs those services for updates.
public record DnsParts(
    ClientViews views,
    PrivateZoneMonitor privateZones,
    GeoIpFile geoIp,
    NodeKeys keys,
    SecondaryNotifier secondaries,
    ExposedCopies exposedCopies,
    UpdateReports updates,
    RateLimit rateLimit,
    DnsMeter queries,
    Optional<TrafficLists> traffic) {

  private static final Duration GEO_IP_POLL_INTERVAL = Duration.ofSeconds(2);

  /// @param addresses the node's DNS addresses
  public static DnsParts open(
      NodeContext node,
      StoreParts store,
      ClusterParts cluster,
      GeoIpFile geoIp,
      List<InetSocketAddress> addresses) {
    NodeConfig config = node.config();
    Closer closing = node.closing();
    Metrics metrics = node.metrics();
    Replica replica = store.replica();
    watchGeoIpDatabase(node, geoIp);
    RateLimit rateLimit = config.dns().limits().rateLimit();
    Optional<CatalogZone> catalog = config.dns().transfers().catalog().map(CatalogZone::new);
    Supplier<Zones> zones = Secondaries.zones(catalog, replica);
    Optional<TrafficLists> traffic =
        config.traffic().lists()
            ? Optional.of(new TrafficLists(zones, System::nanoTime))
            : Optional.empty();
    DnsMeter queries = new DnsMeter(metrics.registry(), rateLimit, samplers(node, traffic));
    ClientViews views =
        new ClientViews(
            config,
            () -> replica.durable().state(),
            zones,
            store.zoneHistory(),
            () -> catalog.ifPresent(it -> it.renew(replica.durable().state())));
    PrivateZoneMonitor privateZones =
        closing.add(
            PrivateZoneMonitor.start(
                () -> node.dnsClients().privateZones(), views, metrics.registry()));
    NodeKeys keys = new NodeKeys(config.keys(), replica);
    SigningMeter.bind(keys.signer(), replica, metrics.registry());
    SecondaryNotifier secondaries =
        closing.add(Secondaries.notifier(node.running(), addresses, replica, zones, keys::tsigKey));
    ExposedCopies exposedCopies =
        closing.add(Secondaries.exposedCopies(config, addresses, replica, zones));
    SecondaryMeter.bind(secondaries, metrics.registry());
    closing.add(
        new KeyManager(
            node.running(), replica, keys, cluster::askMembers, secondaries::secondaries));
    return new DnsParts(
        views,
        privateZones,
        geoIp,
        keys,
        secondaries,
        exposedCopies,
        new UpdateReports(replica.clock()::now),
        rateLimit,
        queries,
        traffic);
  }

  /// Applies a reloaded configuration.
  public void reconfigure(NodeConfig next, DnsServer server) {
    views.reconfigure(next, server);
    privateZones.reconfigure();
    Secondaries.reconfigure(secondaries, next);
    Secondaries.reconfigure(exposedCopies, next);
  }

  /// Starts the output of dnstap, and returns the factory of the answering threads' samplers.
  private static Supplier<TrafficSampler> samplers(NodeContext node, Optional<TrafficLists> lists) {
    NodeConfig config = node.config();
    Optional<DnstapWriter> dnstap =
        config
            .traffic()
            .dnstapOutput()
            .map(output ->
                node.closing().add(DnstapWriter.start(output, config.node(), node.software())));
    DnstapMeter.bind(dnstap, node.metrics().registry());
    Optional<TrafficSampler.Tap> tap =
        dnstap.map(writer -> new TrafficSampler.Tap(config.traffic().dnstapOneIn(), writer::offer));
    return () -> new TrafficSampler(lists.map(it -> it::add), tap);
  }

  private static void watchGeoIpDatabase(NodeContext node, GeoIpFile geoIp) {
    GeoIpMeter.bind(geoIp, node.metrics().registry());
    if (node.config().dns().places().isPresent()) {
      AtomicBoolean open = new AtomicBoolean(true);
      node.closing().add(() -> open.set(false));
      RepeatedWork.start(
          "places",
          open::get,
          () -> {
            geoIp.reload();
            Thread.sleep(GEO_IP_POLL_INTERVAL);
          });
    }
  }
}
