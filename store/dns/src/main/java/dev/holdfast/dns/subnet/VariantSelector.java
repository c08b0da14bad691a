package dev.holdfast.dns.subnet;

import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSet;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The conditions of one record set, packed for a quick search. A client gets the first variant
/// that has its subnet, or else the first that has its location, or else the default rule.
public final class VariantSelector {
  /// An entry of [#v4] or [#v6] has the two halves of the address, the prefix length and the
  /// variant. An entry of [#locations] has the code, its mask and the variant.
  private static final int SUBNET_WORDS = 4;

  private static final int LOCATION_WORDS = 3;

  /// The heap for this object and the headers of its arrays.
  private static final int OVERHEAD_BYTES = 80;

  /// Networks whose addresses show nothing about a client's location.
  private static final List<ClientSubnet> UNROUTABLE =
      Stream.of(
              "10.0.0.0/8",
              "100.64.0.0/10",
              "127.0.0.0/8",
              "169.254.0.0/16",
              "172.16.0.0/12",
              "192.168.0.0/16",
              "fc00::/7",
              "fe80::/10")
          .map(text -> ClientSubnet.of(Network.of(text)))
          .toList();

  private final RecordSet set;
  private final long[] v4;
  private final long[] v6;
  private final long[] locations;

  /// The finest kind of location that a variant names. Coarser kinds give shorter scopes.
  private final GeoIpTable.Detail detail;

  /// @param variant its number; 0 for the default rule
  /// @param scopeBits the prefix length of the network around the client in which all addresses get
  ///   this variant. It may be longer than the client's own prefix
  public record Choice(int variant, int scopeBits) {}

  public VariantSelector(RecordSet set) {
    this.set = set;
    List<long[]> four = new ArrayList<>();
    List<long[]> six = new ArrayList<>();
    List<long[]> named = new ArrayList<>();
    GeoIpTable.Detail finest = GeoIpTable.Detail.CONTINENT;
    for (int i = 0; i < set.variants().size(); i++) {
      for (Network network : set.variants().get(i).clients().subnets()) {
        ClientSubnet subnet = ClientSubnet.of(network);
        (subnet.isV6() ? six : four)
            .add(new long[] {subnet.high(), subnet.low(), subnet.bits(), i + 1});
      }
      for (GeoLocation location : set.variants().get(i).clients().places()) {
        GeoIpTable.Detail own = GeoIpTable.Detail.of(location);
        finest = own.compareTo(finest) > 0 ? own : finest;
        named.add(new long[] {GeoIpTable.code(location), own.compared(), i + 1});
      }
    }
    this.v4 = packed(four, SUBNET_WORDS);
    this.v6 = packed(six, SUBNET_WORDS);
    this.locations = packed(named, LOCATION_WORDS);
    this.detail = finest;
  }

  private static long[] packed(List<long[]> entries, int words) {
    long[] all = new long[entries.size() * words];
    for (int i = 0; i < entries.size(); i++) {
      System.arraycopy(entries.get(i), 0, all, i * words, words);
    }
    return all;
  }

  public RecordSet set() {
    return set;
  }

  /// How many bytes of heap this takes beside the record set.
  public int heapBytes() {
    return OVERHEAD_BYTES + Long.BYTES * (v4.length + v6.length + locations.length);
  }

  /// The scope excludes each subnet that is passed over: it reaches to the first bit in which the
  /// client differs from that subnet. It is at least 1, because resolvers may use an answer with
  /// scope 0 for the other address family too.
  ///
  /// @param resolver the sender of the query, in 4 or 16 octets
  public Choice choose(ClientSubnet client, byte[] resolver, GeoIpTable table) {
    long[] subnets = client.isV6() ? v6 : v4;
    int scope = 1;
    for (int at = 0; at < subnets.length; at += SUBNET_WORDS) {
      int common = Long.numberOfLeadingZeros(client.high() ^ subnets[at]);
      if (common == Long.SIZE) {
        common += Long.numberOfLeadingZeros(client.low() ^ subnets[at + 1]);
      }
      int bits = (int) subnets[at + 2];
      if (common >= bits) {
        return new Choice((int) subnets[at + 3], Math.max(scope, bits));
      }
      scope = Math.max(scope, common + 1);
    }
    if (locations.length == 0) {
      return new Choice(0, scope);
    }
    GeoIpTable.Found found = table.find(client, detail);
    scope = Math.max(scope, found.scopeBits());
    return found.code() == 0 && table.builtAt().isPresent()
        ? withoutLocation(client, resolver, table, scope)
        : new Choice(variantAt(found.code()), scope);
  }

  /// The choice for the client subnet of a query. An outside sender that claims an internal subnet
  /// gets the variant of its own address.
  ///
  /// @param sender in 4 or 16 octets
  public Choice choose(
      ClientSubnet claimed, byte[] sender, InternalNetworks internal, GeoIpTable table) {
    if (internal.networks().isEmpty() || internal.holdsStartOf(ClientSubnet.ofSender(sender))) {
      return choose(claimed, sender, table);
    }
    int scope = internal.scopeBits(claimed);
    if (internal.holdsStartOf(claimed)) {
      return new Choice(choose(ClientSubnet.ofSender(sender), sender, table).variant(), scope);
    }
    Choice believed = choose(claimed, sender, table);
    return new Choice(believed.variant(), Math.max(scope, believed.scopeBits()));
  }

  /// The choice for a client that asks without a resolver.
  public Choice choose(Network client, GeoIpTable table) {
    return choose(ClientSubnet.of(client), client.base().toBytes(), table);
  }

  /// An unroutable client has the location of its resolver (RFC 7871, section 11.3). Any other
  /// client gets the default rule, with a scope that excludes the unroutable networks.
  private Choice withoutLocation(
      ClientSubnet client, byte[] resolver, GeoIpTable table, int leastScope) {
    int scope = leastScope;
    for (ClientSubnet network : UNROUTABLE) {
      if (network.isV6() == client.isV6()) {
        int common = network.bitsSharedWith(client);
        if (common >= network.bits()) {
          long location = table.find(ClientSubnet.ofSender(resolver), detail).code();
          return new Choice(variantAt(location), Math.max(scope, network.bits()));
        }
        scope = Math.max(scope, common + 1);
      }
    }
    return new Choice(0, scope);
  }

  private int variantAt(long code) {
    for (int at = 0; at < locations.length; at += LOCATION_WORDS) {
      if (((code ^ locations[at]) & locations[at + 1]) == 0) {
        return (int) locations[at + 2];
      }
    }
    return 0;
  }

  /// The subnet or location by which `client` gets the variant of `choice`; empty for the default
  /// rule.
  public String matched(Choice choice, Network client, GeoIpTable table) {
    if (choice.variant() == 0) {
      return "";
    }
    var clients = set.variants().get(choice.variant() - 1).clients();
    for (Network subnet : clients.subnets()) {
      if (subnet.holds(client.base())) {
        return subnet.toString();
      }
    }
    long code = table.find(ClientSubnet.of(client), detail).code();
    return clients.places().stream()
        .filter(it -> ((code ^ GeoIpTable.code(it)) & GeoIpTable.Detail.of(it).compared()) == 0)
        .findFirst()
        .orElseThrow()
        .code();
  }
}
