package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The names of one team, and the edits of its files. Each name has one record.
final class Layout {
  static final DomainName SHOP = DomainName.of("shop.test.");
  static final DomainName BRAND = DomainName.of("brand.test.");
  static final List<DomainName> ZONES = List.of(SHOP, BRAND);

  /// An inner zone, whose file can come before the zone exists.
  static final DomainName LAB = DomainName.of("lab.shop.test.");

  static final DomainName IN_LAB = DomainName.of("git.lab.shop.test.");

  /// The only name that two teams can have.
  static final DomainName SHARED = DomainName.of("shared.shop.test.");

  static final Layout RED = new Layout("red", ZONES);
  static final Layout BLUE = new Layout("blue", List.of(SHOP));
  static final List<DomainName> ALL =
      Stream.of(RED.names, BLUE.names).flatMap(List::stream).distinct().toList();

  /// There are few addresses, so that files often return to an earlier state by chance.
  private static final int ADDRESSES = 4;

  static final int TTL_SECONDS = 60;

  final String team;
  final List<DomainName> zones;

  /// Every version has an address at these names.
  final List<DomainName> lasting;

  /// Every version has these names, or else the wildcard.
  final List<DomainName> belowWildcard;

  /// An MX record and a CNAME, each of which points to one of two hosts.
  final List<DomainName> pointers;

  final List<DomainName> optional;
  final List<DomainName> names;
  final DomainName wildcard;
  private final List<DomainName> hosts;

  private Layout(String team, List<DomainName> zones) {
    this.team = team;
    this.zones = zones;
    this.lasting =
        Stream.concat(
                zones.stream().map(zone -> DomainName.of("api." + team + "." + zone)),
                named("n1 n2 n3").stream())
            .toList();
    this.belowWildcard = named("a.w x.a.w b.w");
    this.wildcard = name("*.w");
    this.pointers = named("post www");
    this.hosts = named("mail1 mail2 web1 web2");
    this.optional = named("o1 o2");
    this.names =
        Stream.of(lasting, belowWildcard, pointers, hosts, optional, List.of(wildcard, SHARED))
            .flatMap(List::stream)
            .toList();
  }

  DomainName name(String label) {
    return DomainName.of(label + "." + team + "." + SHOP);
  }

  private List<DomainName> named(String labels) {
    return Stream.of(labels.split(" ")).map(this::name).toList();
  }

  static DomainName zoneOf(DomainName owner) {
    if (owner.isWithin(LAB)) {
      return LAB;
    }
    return owner.isWithin(SHOP) ? SHOP : BRAND;
  }

  static void addLabFile(SortedMap<DomainName, RecordSets> files) {
    files.put(LAB, address(2));
    files.put(IN_LAB, address(1));
  }

  /// The entry for [#LAB] in the file of the zone around it.
  static RecordSets delegation() {
    return RecordSets.of(
        RecordSet.of(RecordType.NS, TTL_SECONDS, RdataText.parse(RecordType.NS, "ns.invalid.")));
  }

  /// Nothing contacts these addresses.
  static RecordSets address(int number) {
    return RecordSets.of(
        RecordSet.of(RecordType.A, TTL_SECONDS, Rdata.of(new byte[] {127, 9, 0, (byte) number})));
  }

  static RecordSets someAddress(SeededRandom random) {
    return address(1 + random.below(ADDRESSES));
  }

  static String text(RecordSets contents) {
    return contents.asList().stream()
        .map(set -> RdataText.print(set.type(), set.rdata().getFirst()))
        .findFirst()
        .orElse("nothing");
  }

  /// The host of an MX record or a CNAME.
  static DomainName target(RecordSets pointer) {
    String value = text(pointer);
    return DomainName.of(value.substring(value.indexOf(' ') + 1));
  }

  SortedMap<DomainName, RecordSets> firstFiles() {
    SortedMap<DomainName, RecordSets> files = new TreeMap<>();
    Stream.of(lasting, belowWildcard, optional)
        .flatMap(List::stream)
        .forEach(owner -> files.put(owner, address(1)));
    renameHost(files, 0);
    renameHost(files, 1);
    return files;
  }

  /// @param mayShare whether the files may have [#SHARED]
  void edit(SortedMap<DomainName, RecordSets> files, boolean mayShare, SeededRandom random) {
    switch (random.below(8)) {
      case 0, 1 -> renameHost(files, random.below(pointers.size()));
      case 2 -> swapWildcard(files);
      case 3, 4 ->
          addOrRemove(
              files,
              mayShare && random.happens(0.7) ? SHARED : random.pick(optional),
              someAddress(random));
      default -> files.put(random.pick(lasting), someAddress(random));
    }
  }

  /// Replaces the names below the wildcard with the wildcard, or the other way round.
  void swapWildcard(SortedMap<DomainName, RecordSets> files) {
    addOrRemove(files, wildcard, address(2));
    belowWildcard.forEach(owner -> addOrRemove(files, owner, address(1)));
  }

  private static void addOrRemove(
      SortedMap<DomainName, RecordSets> files, DomainName owner, RecordSets contents) {
    if (files.remove(owner) == null) {
      files.put(owner, contents);
    }
  }

  private void renameHost(SortedMap<DomainName, RecordSets> files, int pointer) {
    List<DomainName> both = hosts.subList(2 * pointer, 2 * pointer + 2);
    DomainName host = both.get(files.containsKey(both.getFirst()) ? 1 : 0);
    both.forEach(files::remove);
    files.put(host, address(1));
    RecordType type = pointer == 0 ? RecordType.MX : RecordType.CNAME;
    files.put(
        pointers.get(pointer),
        RecordSets.of(
            RecordSet.of(
                type, TTL_SECONDS, RdataText.parse(type, (pointer == 0 ? "10 " : "") + host))));
  }
}
