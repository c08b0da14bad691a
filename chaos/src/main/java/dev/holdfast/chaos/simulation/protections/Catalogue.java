package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The names of a run and the entries that they can have. There are few different entries, so that
/// names share backends and often return to an earlier entry.
final class Catalogue {

  static final DomainName SHOP = DomainName.of("shop.test.");
  static final DomainName BRAND = DomainName.of("brand.test.");
  static final List<DomainName> ZONES = List.of(SHOP, BRAND);
  static final List<RecordType> FAMILIES = List.of(RecordType.A, RecordType.AAAA);

  static final int SITES = 4;
  static final int SERVERS = 4;
  static final int RISE = 5;

  private static final double WEIGHTED = 0.3;

  /// The only name outside the store.
  static final String CDN = "cdn.invalid.";

  /// The targets of CNAME pools.
  static final List<String> HOSTS = List.of("h1.shop.test.", "h2.shop.test.", CDN);

  /// Every check of this path fails.
  static final String MISSPELT_PATH = "/helth";

  static final List<String> PATHS = List.of("/health", "/ready");

  static final DomainName WILDCARD = DomainName.of("*.w.shop.test.");

  /// The first files lack these names, so that the wildcard answers for them.
  static final List<DomainName> BELOW_WILDCARD = names(SHOP, "a.w b.w c.w d.w");

  static final List<DomainName> NEW = names(SHOP, "new");
  static final List<DomainName> SERVICES =
      join(List.of(names(SHOP, "n1 n2 n3 n4 n5 n6 n7 n8 n9 *.w"), names(BRAND, "b1 b2")));
  private static final List<DomainName> FRONTS =
      join(List.of(ZONES, names(SHOP, "front"), names(BRAND, "front")));
  private static final List<DomainName> CNAMES =
      join(List.of(names(SHOP, "www"), names(BRAND, "www")));
  private static final List<DomainName> OF_HOSTS = names(SHOP, "h1 h2");

  static final List<DomainName> FIRST = join(List.of(OF_HOSTS, SERVICES, CNAMES, FRONTS));
  static final List<DomainName> EDITABLE = join(List.of(FIRST, BELOW_WILDCARD, NEW));

  /// A CNAME and its target, to which nothing else leads. Only runs that retire names have them.
  static final List<DomainName> PAIR = names(SHOP, "blog pages");

  static final List<DomainName> ALL = join(List.of(EDITABLE, PAIR));

  private static final List<String> TARGETS =
      List.of("n1.shop.test.", "n2.shop.test.", "a.w.shop.test.", "www.shop.test.", CDN);

  private static final Map<String, Rdata> BYTES = new ConcurrentHashMap<>();

  private Catalogue() {}

  static List<DomainName> names(DomainName zone, String labels) {
    return Stream.of(labels.split(" ")).map(label -> DomainName.of(label + "." + zone)).toList();
  }

  static List<DomainName> join(List<List<DomainName>> lists) {
    return lists.stream().flatMap(List::stream).toList();
  }

  /// Checks have one of two schedules.
  static int otherRise(int rise) {
    return rise == RISE ? 2 : RISE;
  }

  static DomainName zoneOf(DomainName owner) {
    if (owner.isOuterSide()) {
      return SHOP;
    }
    for (DomainName zone : WideCatalogue.ZONES.reversed()) {
      if (owner.isWithin(zone)) {
        return zone;
      }
    }
    throw new IllegalArgumentException(owner + " is in no zone of the simulation");
  }

  /// Whether the name belongs to this zone, and not to one within it.
  static boolean isIn(DomainName owner, DomainName zone) {
    return zoneOf(owner).equals(zone);
  }

  static boolean isBelowWildcard(DomainName owner) {
    return BELOW_WILDCARD.contains(owner) || WideCatalogue.SUBTREE.contains(owner);
  }

  /// Sites and servers are counted from 1. Nothing contacts these addresses.
  static String address(RecordType family, int site, int server) {
    return family.equals(RecordType.A)
        ? "127.9." + site + "." + server
        : "fd00::" + site + ":" + server;
  }

  static Rdata bytes(String address) {
    return BYTES.computeIfAbsent(
        address, _ -> Rdata.of(InetAddress.ofLiteral(address).getAddress()));
  }

  static List<String> servers(RecordType family, int site, int count) {
    List<String> addresses = new ArrayList<>();
    for (int server = 1; server <= count; server++) {
      addresses.add(address(family, site, server));
    }
    return addresses;
  }

  /// A new entry for this name.
  static SortedMap<RecordType, Stated> entry(DomainName owner, SeededRandom random) {
    if (!ALL.contains(owner)) {
      return WideCatalogue.entry(owner, random);
    }
    SortedMap<RecordType, Stated> entry = new TreeMap<>();
    if (owner.equals(PAIR.getFirst())) {
      entry.put(RecordType.CNAME, Stated.Fixed.of(60, List.of(PAIR.getLast().toString())));
      return entry;
    }
    if (CNAMES.contains(owner)) {
      entry.put(RecordType.CNAME, cname(random));
      return entry;
    }
    if (OF_HOSTS.contains(owner)) {
      entry.put(
          RecordType.A,
          Stated.Fixed.of(
              60, servers(RecordType.A, 1 + OF_HOSTS.indexOf(owner), 2 + random.below(2))));
    } else if (FRONTS.contains(owner) && random.happens(0.7)) {
      Stated alias = new Stated.Alias(random.pick(TARGETS));
      FAMILIES.forEach(family -> entry.put(family, alias));
    } else if (random.happens(0.15)) {
      entry.put(RecordType.A, fixed(random));
    } else {
      int shape = random.below(8);
      Stated.Policy policy = policy(random);
      boolean isWeighted = random.happens(WEIGHTED);
      for (RecordType family : FAMILIES.subList(0, random.happens(0.25) ? 2 : 1)) {
        entry.put(family, pooled(family, shape, policy, isWeighted));
      }
    }
    if (ZONES.contains(owner)) {
      entry.put(RecordType.NS, new Stated.Kept());
    }
    if (random.happens(0.3)) {
      entry.put(RecordType.TXT, random.happens(0.5) ? new Stated.Kept() : text(random));
    }
    return entry;
  }

  static Stated.Fixed fixed(SeededRandom random) {
    return Stated.Fixed.of(60, servers(RecordType.A, 1, 2 + random.below(3)));
  }

  static Stated.Fixed text(SeededRandom random) {
    return Stated.Fixed.of(60, List.of("\"v" + random.below(2) + "\""));
  }

  private static Stated.Policy policy(SeededRandom random) {
    return random.happens(0.3)
        ? Stated.Policy.FAIL_OPEN
        : random.pick(List.of(Stated.Policy.values()));
  }

  /// Most shapes begin at the first site, so that the guards on removals allow most edits. The
  /// server beyond the last site is in no pool, and never fails.
  private static Stated pooled(
      RecordType family, int shape, Stated.Policy policy, boolean isWeighted) {
    List<List<String>> chain =
        switch (shape) {
          case 0 -> List.of(servers(family, 1, 4));
          case 1 -> List.of(servers(family, 1, 4), servers(family, 2, 2));
          case 2, 3 -> List.of(servers(family, 1, 2), servers(family, shape, 2));
          case 4 -> List.of(servers(family, 1, 1), servers(family, 2, 1), servers(family, 4, 2));
          case 5 -> List.of(servers(family, 4, 3), servers(family, 1, 2));
          case 6 -> List.of(servers(family, 1, 2));
          default -> List.of(servers(family, 1, 3), servers(family, 2, 3));
        };
    List<String> office = shape >= 6 ? servers(family, 3, 2) : List.of();
    String own = shape % 2 == 0 ? chain.getFirst().getFirst() : address(family, SITES + 1, 1);
    return record(chain, office, own, policy, isWeighted);
  }

  /// With weights, the members of each pool have 1, 2, 3 and so on.
  static Stated record(
      List<List<String>> chain,
      List<String> office,
      String own,
      Stated.Policy policy,
      boolean isWeighted) {
    Stated.Pooled record =
        new Stated.Pooled(30, chain, office, own, policy, PATHS.getFirst(), RISE, new TreeMap<>());
    if (isWeighted) {
      for (List<String> pool : record.pools()) {
        pool.stream()
            .skip(1)
            .forEach(value -> record.weights().put(value, 1 + pool.indexOf(value)));
      }
    }
    return record;
  }

  private static Stated cname(SeededRandom random) {
    return random.happens(0.3)
        ? Stated.Fixed.of(60, List.of(TARGETS.get(random.below(2))))
        : cnamePool(random.below(3), policy(random), random.happens(WEIGHTED));
  }

  private static Stated cnamePool(int shape, Stated.Policy policy, boolean isWeighted) {
    List<List<String>> chain =
        switch (shape) {
          case 0 -> List.of(HOSTS.subList(0, 1), HOSTS.subList(1, 2));
          case 1 -> List.of(HOSTS.subList(0, 2), HOSTS.subList(2, 3));
          default -> List.of(HOSTS.subList(2, 3), HOSTS.subList(0, 1));
        };
    return record(chain, List.of(), chain.getFirst().getFirst(), policy, isWeighted);
  }
}
