package dev.holdfast.server.transfer;

import dev.holdfast.dns.transfer.ExposedCopies;
import dev.holdfast.dns.transfer.SecondaryAddress;
import dev.holdfast.dns.transfer.SecondaryClient;
import dev.holdfast.dns.transfer.SecondaryNotifier;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.server.config.ForZone;
import dev.holdfast.server.config.KeyedAddress;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zones;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The secondaries in the configuration. The leader notifies them.
public final class Secondaries {

  private static final Logger log = LoggerFactory.getLogger(Secondaries.class);

  private final List<ForZone<KeyedAddress>> addresses;
  private final PrivateZones privateZones;

  private final SecondaryHosts hosts;

  private Secondaries(NodeConfig config, SecondaryHosts hosts) {
    this.hosts = hosts;
    this.addresses = config.dns().transfers().secondaries();
    this.privateZones = config.dns().clients().privateZones();
  }

  /// Creates the notifier, and starts it if secondaries are configured.
  public static SecondaryNotifier notifier(
      Supplier<NodeConfig> config,
      List<InetSocketAddress> own,
      Replica replica,
      Supplier<Zones> zones,
      TsigKeys keys) {
    SecondaryHosts hosts = new SecondaryHosts();
    SecondaryNotifier notifier =
        new SecondaryNotifier(
            zones,
            () -> leads(replica),
            zone -> new Secondaries(config.get(), hosts).of(zone),
            zone -> catalogLimit(config.get(), replica.applied().state(), zone),
            client(own, keys));
    reconfigure(notifier, config.get());
    return notifier;
  }

  /// Creates the watcher of the copies that a later configuration makes private.
  public static ExposedCopies exposedCopies(
      NodeConfig config, List<InetSocketAddress> own, Replica replica, Supplier<Zones> zones) {
    ExposedCopies copies =
        new ExposedCopies(zones, () -> leads(replica), client(own, TsigKeys.NONE));
    reconfigure(copies, config);
    return copies;
  }

  private static boolean leads(Replica replica) {
    return replica.standing().role() == ReplicaStatus.Role.LEADER;
  }

  private static SecondaryClient client(List<InetSocketAddress> own, TsigKeys keys) {
    return new SecondaryClient(own.stream().map(InetSocketAddress::getAddress).toList(), keys);
  }

  public static void reconfigure(ExposedCopies copies, NodeConfig config) {
    copies.reconfigure(
        config.dns().clients().privateZones(), new Secondaries(config, new SecondaryHosts())::of);
  }

  /// Lets `notifier` follow a changed configuration. It needs no thread until there is a secondary.
  public static void reconfigure(SecondaryNotifier notifier, NodeConfig config) {
    // Only the leader sends, so a follower would show this mistake only after a failover.
    config.dns().transfers().secondaries().stream()
        .flatMap(it -> it.value().source().stream())
        .distinct()
        .flatMap(source -> SecondaryClient.sourceProblem(source).stream())
        .forEach(problem -> log.warn("dns.notify: {}. Name an address of this node.", problem));
    notifier.reconfigure();
    if (!config.dns().transfers().secondaries().isEmpty()) {
      notifier.start();
    }
  }

  /// A zone of the store takes the place of a catalog of the same name.
  private static Optional<Serial> catalogLimit(NodeConfig config, State state, DomainName zone) {
    return config
        .dns()
        .transfers()
        .catalog()
        .filter(catalog -> catalog.equals(zone) && state.zones().find(zone).isEmpty())
        .map(_ -> CatalogZone.serialAt(state.revision()));
  }

  /// The zones that this node answers for: those of the store, and the catalog if there is one.
  public static Supplier<Zones> zones(Optional<CatalogZone> catalog, Replica replica) {
    return catalog
        .<Supplier<Zones>>map(it -> () -> it.with(replica.durable().state()))
        .orElse(() -> replica.durable().state().zones());
  }

  /// The addresses of each zone's secondaries.
  public static Function<DomainName, List<InetSocketAddress>> addresses(
      Supplier<NodeConfig> config) {
    SecondaryHosts hosts = new SecondaryHosts();
    return zone ->
        new Secondaries(config.get(), hosts)
            .of(zone).stream().map(SecondaryAddress::address).toList();
  }

  /// A secondary outside the networks of a private zone must not learn its name from a NOTIFY.
  private List<SecondaryAddress> of(DomainName zone) {
    return addresses.stream()
        .filter(it -> it.appliesTo(zone))
        .map(
            it -> new SecondaryAddress(hosts.of(it.value()), it.value().key(), it.value().source()))
        .filter(it ->
            it.address().isUnresolved() || !privateZones.hides(zone, it.address().getAddress()))
        .distinct()
        .toList();
  }
}
