package dev.holdfast.dns.view;

import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zones;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// The views of all clients. Clients from which the same zones are hidden share one view.
public final class ZoneViews {
  private final Supplier<Zones> store;
  private final List<ZoneView> all;
  private final AddressRanges<ZoneView> byClient;

  /// @param store returns the current zones; must be quick and must not block
  /// @param catalog the zone of `store` that lists the others
  /// @param parentRecords must be as quick as `store`, and at least as current
  public ZoneViews(
      Supplier<Zones> store,
      PrivateZones privateZones,
      Optional<DomainName> catalog,
      Supplier<ParentRecords> parentRecords) {
    this.store = store;
    Map<Set<DomainName>, ZoneView> views = new LinkedHashMap<>();
    Function<Set<DomainName>, ZoneView> create =
        hidden -> new ZoneView(views.size(), store, hidden, catalog, parentRecords);
    views.computeIfAbsent(privateZones.networks().keySet(), create);
    byClient =
        new AddressRanges<>(
            privateZones.networks().values().stream().flatMap(List::stream).toList(),
            client -> views.computeIfAbsent(privateZones.hiddenFrom(client), create));
    all = List.copyOf(views.values());
  }

  /// One view with all zones, for a server without private ones.
  public static ZoneViews single(Supplier<Zones> store) {
    return new ZoneViews(store, PrivateZones.NONE, Optional.empty(), () -> ParentRecords.PUBLISH);
  }

  /// The current zones, including all private ones.
  public Zones store() {
    return store.get();
  }

  /// The source of [#store], for an owner that outlives these views and must not keep them in
  /// memory.
  public Supplier<Zones> storeSource() {
    return store;
  }

  /// The views in the order of their numbers. The first has only the public zones.
  public List<ZoneView> all() {
    return all;
  }

  /// @param client the source address in 4 or 16 octets, never the subnet that a query states
  public ZoneView of(byte[] client) {
    return byClient.at(client);
  }

  public ZoneView of(InetAddress client) {
    return all.size() == 1 ? all.getFirst() : of(client.getAddress());
  }
}
