package dev.holdfast.dns.view;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.zone.Zones;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The zones that exist only for the clients in some networks.
///
/// @param networks by the apex of the zone
public record PrivateZones(Map<DomainName, List<Network>> networks) {
  public static final PrivateZones NONE = new PrivateZones(Map.of());

  public PrivateZones {
    networks = Map.copyOf(networks);
  }

  public SortedSet<DomainName> apexes() {
    return new TreeSet<>(networks.keySet());
  }

  public boolean hides(DomainName apex, InetAddress client) {
    return hides(apex, Rdata.of(client.getAddress()));
  }

  public boolean hides(DomainName apex, Rdata client) {
    return networks.containsKey(apex)
        && networks.get(apex).stream().noneMatch(it -> it.holds(client));
  }

  /// One version of the zones as `client` gets it. This may read all names, so the DNS server keeps
  /// [ZoneViews] instead.
  public Zones visibleTo(Rdata client, Zones store, ParentRecords parentRecords) {
    return new ZoneView(0, () -> store, hiddenFrom(client), Optional.empty(), () -> parentRecords)
        .zones()
        .get();
  }

  Set<DomainName> hiddenFrom(Rdata client) {
    return networks.keySet().stream()
        .filter(apex -> hides(apex, client))
        .collect(Collectors.toSet());
  }
}
