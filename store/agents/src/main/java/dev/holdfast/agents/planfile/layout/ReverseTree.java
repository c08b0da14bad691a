package dev.holdfast.agents.planfile.layout;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.ReverseNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the zone and the name of an address's PTR record among some reverse zones.
///
/// The innermost zone has the address. A classless zone (RFC 2317) is innermost for its block, so
/// with `0/26.2.0.192.in-addr.arpa.` the name of 192.0.2.7 is `7.0/26.2.0.192.in-addr.arpa.`.
public final class ReverseTree {

  private static final DomainName IPV4 = DomainName.of("in-addr.arpa.");
  private static final DomainName IPV6 = DomainName.of("ip6.arpa.");
  private static final int IPV4_BYTES = 4;
  private static final int IPV4_BITS = 32;

  private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final Pattern ORDINARY =
      Pattern.compile("(" + OCTET + "\\.){0,3}in-addr\\.arpa\\.|([0-9a-f]\\.){0,31}ip6\\.arpa\\.");
  private static final Pattern CLASSLESS =
      Pattern.compile(
          "(" + OCTET + ")([/-])(" + OCTET + ")\\.(" + OCTET + "\\.){3}in-addr\\.arpa\\.");

  public record Place(DomainName zone, DomainName owner) {}

  /// A classless zone, with the last octets of its first and last address.
  private record Block(DomainName zone, int first, int last) {}

  private final Set<DomainName> zones;

  /// The label counts that occur among the zones, the highest first.
  private final List<Integer> depths;

  /// The classless zones by the name of their /24, the smallest first.
  private final Map<DomainName, List<Block>> blocks = new HashMap<>();

  public ReverseTree(Set<DomainName> zones) {
    this.zones = Set.copyOf(zones);
    this.depths =
        zones.stream()
            .map(DomainName::labelCount)
            .distinct()
            .sorted(Comparator.reverseOrder())
            .toList();
    zones.stream()
        .flatMap(zone -> block(zone).stream())
        .sorted(Comparator.<Block>comparingInt(it -> it.last - it.first).thenComparing(Block::zone))
        .forEach(block ->
            blocks
                .computeIfAbsent(block.zone.parent().orElseThrow(), _ -> new ArrayList<>())
                .add(block));
  }

  /// Whether the name is within `in-addr.arpa.` or `ip6.arpa.`.
  public static boolean contains(DomainName name) {
    return name.isWithin(IPV4) || name.isWithin(IPV6);
  }

  /// Whether the name of the zone stands for a network.
  public static boolean isNetwork(DomainName zone) {
    return contains(zone)
        && (ORDINARY.matcher(zone.toString()).matches() || block(zone).isPresent());
  }

  public Set<DomainName> zones() {
    return zones;
  }

  /// The result is empty if none of the zones has the address.
  public Optional<Place> placeOf(Rdata address) {
    DomainName name = ReverseNames.of(address);
    if (address.length() == IPV4_BYTES && !blocks.isEmpty() && !zones.contains(name)) {
      int host = Byte.toUnsignedInt(address.octetAt(IPV4_BYTES - 1));
      for (Block block : blocks.getOrDefault(name.parent().orElseThrow(), List.of())) {
        if (block.first <= host && host <= block.last) {
          return Optional.of(new Place(block.zone, DomainName.of(host + "." + block.zone)));
        }
      }
    }
    for (int labels : depths) {
      if (labels <= name.labelCount() && zones.contains(name.ancestor(labels))) {
        return Optional.of(new Place(name.ancestor(labels), name));
      }
    }
    return Optional.empty();
  }

  /// RFC 2317 leaves the first label open. In use are `64/26` and `64-26` with the prefix length,
  /// and `64-127` with the last address. `0-31` could be either, and is the range, because that is
  /// a whole /27.
  private static Optional<Block> block(DomainName zone) {
    Matcher label = CLASSLESS.matcher(zone.toString());
    if (!label.matches()) {
      return Optional.empty();
    }
    int first = Integer.parseInt(label.group(1));
    int second = Integer.parseInt(label.group(3));
    boolean mayBeRange = label.group(2).equals("-") && first <= second;
    int prefixSize = second > 24 && second <= IPV4_BITS ? 1 << (IPV4_BITS - second) : 0;
    if (isSubnet(first, prefixSize) && !(mayBeRange && isSubnet(first, second - first + 1))) {
      return Optional.of(new Block(zone, first, first + prefixSize - 1));
    }
    return mayBeRange ? Optional.of(new Block(zone, first, second)) : Optional.empty();
  }

  private static boolean isSubnet(int first, int size) {
    return Integer.bitCount(size) == 1 && first % size == 0;
  }
}
