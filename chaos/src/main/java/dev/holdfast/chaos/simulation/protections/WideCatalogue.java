package dev.holdfast.chaos.simulation.protections;

import static dev.holdfast.chaos.simulation.protections.Catalogue.SHOP;
import static dev.holdfast.chaos.simulation.protections.Catalogue.join;
import static dev.holdfast.chaos.simulation.protections.Catalogue.names;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The further names and entries of the runs that concentrate on resolvers: internal rules, a
/// private zone, chains of aliases, records that point to hosts, and a derived reverse zone.
///
/// A chain is `begin` (ALIAS), `start` (ALIAS), `link` (CNAME), `portal` (a pool of CNAMEs). Each
/// name may also skip the next ones, so there is no loop.
final class WideCatalogue {

  /// The zone that exists only for the office.
  static final DomainName CORP = DomainName.of("corp.shop.test.");

  /// The zone whose PTR records are derived from the addresses of the [#MACHINES].
  static final DomainName REVERSE = DomainName.of("6.9.127.in-addr.arpa.");

  static final List<DomainName> ZONES = join(List.of(Catalogue.ZONES, List.of(CORP, REVERSE)));

  /// The servers that only the office can reach.
  static final List<String> INTERNAL = List.of("10.9.3.1", "10.9.3.2");

  /// The targets of internal rules of CNAMEs, in the public and in the private zone. They always
  /// have the [#INTERNAL] addresses.
  static final List<String> INTERNAL_HOSTS = List.of("intra.shop.test.", "lb.corp.shop.test.");

  static final List<DomainName> APPS = names(SHOP, "app1 app2 app3");
  static final DomainName PORTAL = DomainName.of("portal.shop.test.");
  private static final DomainName LINK = DomainName.of("link.shop.test.");
  private static final DomainName START = DomainName.of("start.shop.test.");
  private static final DomainName BEGIN = DomainName.of("begin.shop.test.");

  /// Each has one of two addresses of its own in the reverse zone.
  static final List<DomainName> MACHINES = names(SHOP, "m1 m2 m3");

  private static final String MACHINE_NETWORK = "127.9.6.";
  private static final List<DomainName> POINTERS = names(REVERSE, "1 2 3 4 5 6");

  /// The names whose only record points to a host, with its type.
  static final SortedMap<DomainName, RecordType> REFERRERS =
      new TreeMap<>(
          Map.of(
              DomainName.of("post.shop.test."),
              RecordType.MX,
              DomainName.of("_sip._tcp.shop.test."),
              RecordType.SRV,
              DomainName.of("web.shop.test."),
              RecordType.HTTPS,
              DomainName.of("sub.shop.test."),
              RecordType.NS,
              LINK,
              RecordType.CNAME));

  /// The hosts of those records. The wildcard answers for the last two while they have no entry.
  static final List<DomainName> REFERRED = names(SHOP, "m1 b.w c.w");

  /// Each of these names hides the wildcard from the other.
  static final List<DomainName> SUBTREE = names(SHOP, "s.w www.s.w");

  /// The name that the files delete with an empty entry.
  static final DomainName OLD = DomainName.of("old.shop.test.");

  private static final DomainName DELEGATION = CORP.in(SHOP);
  private static final DomainName PRIVATE_VPN = DomainName.of("vpn.corp.shop.test.");

  /// The public records that the parent zone has at a name of the private one.
  static final DomainName PUBLIC_VPN = PRIVATE_VPN.in(SHOP);

  private static final List<DomainName> LASTING =
      join(
          List.of(
              INTERNAL_HOSTS.stream().map(DomainName::of).toList(),
              List.of(DELEGATION, PRIVATE_VPN)));

  private static final List<DomainName> CHANGING =
      join(
          List.of(
              APPS,
              MACHINES,
              List.copyOf(REFERRERS.keySet()),
              List.of(PORTAL, START, BEGIN, OLD, PUBLIC_VPN)));

  static final List<DomainName> FIRST =
      join(List.of(names(SHOP, "h1 h2 *.w"), names(Catalogue.BRAND, "b1"), LASTING, CHANGING));
  static final List<DomainName> EDITABLE = join(List.of(CHANGING, names(SHOP, "*.w b.w c.w")));
  static final List<DomainName> ALL =
      join(List.of(Catalogue.ALL, List.of(CORP, REVERSE), LASTING, CHANGING, SUBTREE, POINTERS));

  private WideCatalogue() {}

  /// Whether only the office may get this value of a pool.
  static boolean isInternal(String value) {
    return INTERNAL.contains(value) || INTERNAL_HOSTS.contains(value);
  }

  /// The name of the PTR record of an address, if it is in the reverse zone.
  static Optional<DomainName> pointerOf(String address) {
    return Optional.of(address)
        .filter(it -> it.startsWith(MACHINE_NETWORK))
        .map(it -> DomainName.of(it.substring(MACHINE_NETWORK.length()) + "." + REVERSE));
  }

  /// A new entry for a name that is not in the [Catalogue].
  static SortedMap<RecordType, Stated> entry(DomainName owner, SeededRandom random) {
    if (owner.equals(START) || owner.equals(BEGIN)) {
      DomainName target =
          random.pick(
              owner.equals(BEGIN)
                  ? List.of(START, PORTAL)
                  : List.of(PORTAL, PORTAL, LINK, APPS.getFirst()));
      Stated alias = new Stated.Alias(target.toString());
      return new TreeMap<>(Map.of(RecordType.A, alias, RecordType.AAAA, alias));
    }
    if (REFERRERS.containsKey(owner)) {
      return reference(
          owner, owner.equals(LINK) && random.happens(0.6) ? PORTAL : random.pick(REFERRED));
    }
    if (owner.equals(PORTAL)) {
      List<String> office = random.happens(0.8) ? List.of(random.pick(INTERNAL_HOSTS)) : List.of();
      List<List<String>> chain =
          Catalogue.HOSTS.stream().limit(1 + random.below(2)).map(List::of).toList();
      return new TreeMap<>(Map.of(RecordType.CNAME, pooled(chain, office, random)));
    }
    SortedMap<RecordType, Stated> entry =
        new TreeMap<>(Map.of(RecordType.A, addresses(owner, random)));
    if (owner.equals(DELEGATION)) {
      entry.put(RecordType.NS, Stated.Fixed.of(60, List.of("ns.invalid.")));
    }
    return entry;
  }

  private static Stated addresses(DomainName owner, SeededRandom random) {
    if (APPS.contains(owner)) {
      // The two kinds of rules differ only in whether their addresses are private.
      List<String> office =
          random.happens(0.5) ? INTERNAL : Catalogue.servers(RecordType.A, 3, INTERNAL.size());
      return pooled(
          List.of(Catalogue.servers(RecordType.A, random.pick(List.of(1, 1, 2)), 2)),
          office,
          random);
    }
    if (MACHINES.contains(owner)) {
      return machine(owner, random.happens(0.5));
    }
    return isInternal(owner.toString()) || owner.equals(PRIVATE_VPN)
        ? Stated.Fixed.of(60, INTERNAL)
        : Catalogue.fixed(random);
  }

  static Stated.Fixed machine(DomainName owner, boolean isMoved) {
    return Stated.Fixed.of(
        60, List.of(MACHINE_NETWORK + (2 * MACHINES.indexOf(owner) + (isMoved ? 2 : 1))));
  }

  private static Stated pooled(List<List<String>> chain, List<String> office, SeededRandom random) {
    Stated.Policy policy =
        random.happens(0.6)
            ? Stated.Policy.FAIL_OPEN
            : random.pick(List.of(Stated.Policy.values()));
    return Catalogue.record(chain, office, chain.getFirst().getFirst(), policy, false);
  }

  /// The entry of one of the [#REFERRERS] that points to `host`.
  static SortedMap<RecordType, Stated> reference(DomainName owner, DomainName host) {
    RecordType type = REFERRERS.get(owner);
    String numbers =
        type.equals(RecordType.SRV)
            ? "1 1 5060 "
            : type.equals(RecordType.MX) || type.equals(RecordType.HTTPS) ? "1 " : "";
    return new TreeMap<>(Map.of(type, Stated.Fixed.of(60, List.of(numbers + host))));
  }
}
