package dev.holdfast.dns.subnet;

import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import java.util.List;
import java.util.Optional;

/// The networks that only their own senders may claim as a client subnet. Any sender can write any
/// subnet into a query, and would otherwise get the variants that are meant for these networks.
public final class InternalNetworks {
  public static final InternalNetworks NONE = new InternalNetworks(List.of());

  private final List<Network> networks;
  private final ClientSubnet[] packed;

  public InternalNetworks(List<Network> networks) {
    this.networks = networks.stream().sorted().distinct().toList();
    this.packed = this.networks.stream().map(ClientSubnet::of).toArray(ClientSubnet[]::new);
  }

  /// In ascending order.
  public List<Network> networks() {
    return networks;
  }

  /// Whether all addresses of `subnet` are internal. Its halves may be listed separately.
  public boolean covers(Network subnet) {
    List<Network> atStart = networks.stream().filter(it -> it.holds(subnet.base())).toList();
    if (atStart.stream().anyMatch(it -> it.prefixBits() <= subnet.prefixBits())) {
      return true;
    }
    return !atStart.isEmpty() && covers(half(subnet, 0)) && covers(half(subnet, 1));
  }

  /// A subnet by which any sender can get the private addresses of a variant, although the default
  /// rule has none.
  ///
  /// @param variant from 1
  public Optional<Network> exposing(RecordSet set, int variant) {
    return set.hasPrivateAddress() || !set.variant(variant).hasPrivateAddress()
        ? Optional.empty()
        : set.variants().get(variant - 1).clients().subnets().stream()
            .filter(subnet -> !covers(subnet))
            .findFirst();
  }

  private static Network half(Network whole, int bit) {
    byte[] base = whole.base().toBytes();
    base[whole.prefixBits() / 8] |= (byte) (bit << (7 - whole.prefixBits() % 8));
    return new Network(Rdata.of(base), whole.prefixBits() + 1);
  }

  /// Whether the first address of `subnet` is internal. That address selects the variant, so a
  /// claim of 10.0.0.0/7 must count as one of 10.0.0.0/8.
  boolean holdsStartOf(ClientSubnet subnet) {
    for (ClientSubnet network : packed) {
      if (network.isV6() == subnet.isV6() && network.bitsSharedWith(subnet) >= network.bits()) {
        return true;
      }
    }
    return false;
  }

  /// The prefix length around `subnet` within which all addresses are internal, or none is.
  int scopeBits(ClientSubnet subnet) {
    int scope = 1;
    for (ClientSubnet network : packed) {
      if (network.isV6() == subnet.isV6()) {
        scope = Math.max(scope, Math.min(network.bitsSharedWith(subnet) + 1, network.bits()));
      }
    }
    return scope;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof InternalNetworks that && networks.equals(that.networks);
  }

  @Override
  public int hashCode() {
    return networks.hashCode();
  }

  @Override
  public String toString() {
    return networks.toString();
  }
}
