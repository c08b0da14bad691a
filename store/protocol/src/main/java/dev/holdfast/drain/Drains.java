package dev.holdfast.drain;

import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/// All drains. Expired ones stay here until a later command removes them.
///
/// @param byNetwork the ids of the drains that have each network; derived from `byId`
public record Drains(TreePMap<Long, Drain> byId, TreePMap<Network, TreePSet<Long>> byNetwork) {
  public static final Drains NONE = new Drains(TreePMap.empty(), TreePMap.empty());

  public Optional<Drain> find(long id) {
    return Optional.ofNullable(byId.get(id));
  }

  /// The drains that have not expired, oldest first.
  public List<Drain> inForce(Instant now) {
    return byId.values().stream().filter(drain -> !drain.isExpired(now)).toList();
  }

  /// The drains with a network that holds `address`, expired ones included. The search goes from
  /// the narrowest such network to the widest, so its cost does not grow with the other networks.
  public List<Drain> holding(Rdata address) {
    List<Drain> found = new ArrayList<>(0);
    int bits = Byte.SIZE * address.length();
    while (bits >= 0 && !byNetwork.isEmpty()) {
      Network nearest = byNetwork.floorKey(Network.around(address, bits));
      if (nearest == null || nearest.base().length() != address.length()) {
        break;
      }
      if (nearest.holds(address)) {
        byNetwork.get(nearest).forEach(id -> found.add(byId.get(id)));
        bits = nearest.prefixBits() - 1;
      } else {
        bits = nearest.bitsSharedWith(address);
      }
    }
    return found;
  }

  public Drains with(Drain drain) {
    TreePMap<Network, TreePSet<Long>> networks = byNetwork;
    for (Network network : drain.networks()) {
      networks =
          networks.plus(network, networks.getOrDefault(network, TreePSet.empty()).plus(drain.id()));
    }
    return new Drains(byId.plus(drain.id(), drain), networks);
  }

  public Drains without(long id) {
    TreePMap<Network, TreePSet<Long>> networks = byNetwork;
    for (Network network : find(id).map(Drain::networks).orElse(List.of())) {
      TreePSet<Long> others = networks.get(network).minus(id);
      networks = others.isEmpty() ? networks.minus(network) : networks.plus(network, others);
    }
    return new Drains(byId.minus(id), networks);
  }

  /// Returns the same object if no drain has expired.
  public Drains withoutExpired(Instant now) {
    Drains left = this;
    for (Drain drain : byId.values()) {
      left = drain.isExpired(now) ? left.without(drain.id()) : left;
    }
    return left;
  }
}
