package dev.holdfast.dns.view;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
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

  private boolean hides(DomainName apex, Rdata client) {
    return networks.containsKey(apex)
        && networks.get(apex).stream().noneMatch(it -> it.holds(client));
  }

  Set<DomainName> hiddenFrom(Rdata client) {
    return networks.keySet().stream()
        .filter(apex -> hides(apex, client))
        .collect(Collectors.toSet());
  }
}
