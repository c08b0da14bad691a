package dev.holdfast.dns.view;

import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decides which records of the visible zones would reveal a hidden one: its delegation with DS
/// records and glue, its entry in the catalog, and the addresses that an ALIAS has copied from it.
///
/// Without the delegation, the parent zone answers for the names at and below the hidden apex.
/// [ParentRecords] decides whether its other records at those names are hidden too.
///
/// @param apexes of the hidden zones, which need not exist
record HiddenRecords(
    NavigableSet<DomainName> apexes, Optional<DomainName> catalog, ParentRecords parentRecords) {
  private static final RecordType PTR = new RecordType(12);

  /// What clients get of one name.
  ///
  /// @param dependencies the other names that decide which addresses of its ALIAS are hidden
  /// @param lacksDefaultAddress whether the default rule of its ALIAS has hidden addresses
  record Visible(RecordSets records, Set<DomainName> dependencies, boolean lacksDefaultAddress) {
    static final Visible NOTHING = new Visible(RecordSets.NONE, Set.of(), false);
  }

  /// Whether a hidden apex lies on the way from `name` up to `top`.
  boolean covers(DomainName name, DomainName top) {
    for (int labels = name.labelCount(); labels >= top.labelCount(); labels--) {
      if (apexes.contains(name.ancestor(labels))) {
        return true;
      }
    }
    return false;
  }

  /// Whether all records are hidden that the visible zone `apex` has at `name`.
  boolean hidesAll(DomainName name, DomainName apex) {
    return parentRecords == ParentRecords.HIDE && covers(name, apex);
  }

  boolean isCatalog(DomainName apex) {
    return catalog.filter(apex::equals).isPresent();
  }

  private Stream<DomainName> apexesWithin(Zone zone) {
    return apexes.tailSet(zone.name()).stream().takeWhile(apex -> apex.isWithin(zone.name()));
  }

  /// The names whose addresses are glue of the records of `zone` at `name`, if that is a hidden
  /// delegation. A name server outside the hidden zones is a public host.
  Stream<DomainName> glueOf(Zone zone, DomainName name) {
    return apexes.contains(name)
        ? zone.contents(name).find(RecordType.NS).stream()
            .flatMap(set -> set.rdata().stream())
            .map(server -> DomainName.fromWire(server.toBytes()))
            .filter(server -> server.isWithin(zone.name()) && covers(server, zone.name()))
        : Stream.empty();
  }

  private boolean isGlue(Zone zone, DomainName name) {
    return covers(name, zone.name())
        && apexesWithin(zone).flatMap(apex -> glueOf(zone, apex)).anyMatch(name::equals);
  }

  /// The names of `zone` that may have hidden records. It reads the whole zone only if the store
  /// has ALIAS records or pools of CNAMEs.
  Stream<DomainName> candidates(Zones store, Zone zone) {
    if (isCatalog(zone.name())) {
      return zone.endpoints().keySet().stream();
    }
    Stream<DomainName> delegated =
        apexesWithin(zone)
            .flatMap(apex -> Stream.concat(Stream.of(apex), zone.answeringBelow(apex)));
    return store.aliases().followers() == 0
        ? delegated
        : Stream.concat(
            delegated,
            zone.endpoints().entrySet().stream()
                .filter(it -> it.getValue().live().definition().hasTargets())
                .map(Map.Entry::getKey));
  }

  /// The records of `live` that clients may get, at `name` in the visible `zone`.
  Visible visible(Zones store, Zone zone, DomainName name, Live live) {
    RecordSets contents = live.contents();
    if (hidesAll(name, zone.name()) || (isCatalog(zone.name()) && listsHiddenZone(contents))) {
      return Visible.NOTHING;
    }
    if (apexes.contains(name)) {
      contents = contents.without(RecordType.NS).without(RecordType.DS);
    }
    if (isGlue(zone, name)) {
      contents = contents.without(RecordType.A).without(RecordType.AAAA);
    }
    Set<DomainName> dependencies = new HashSet<>();
    boolean lacksDefaultAddress = false;
    for (Alias alias : live.definition().aliases()) {
      Optional<RecordSet> copy = contents.find(alias.type());
      if (copy.isPresent()) {
        AliasOrigins origins = new AliasOrigins(store, alias, it -> isInHiddenZone(store, it));
        Optional<RecordSet> part = origins.visiblePart(copy.get());
        dependencies.addAll(origins.dependencies());
        lacksDefaultAddress |= part.filter(it -> it.rdata().equals(copy.get().rdata())).isEmpty();
        if (!part.equals(copy)) {
          contents = part.isPresent() ? contents.with(part.get()) : contents.without(alias.type());
        }
      }
    }
    return new Visible(contents, dependencies, lacksDefaultAddress);
  }

  private boolean isInHiddenZone(Zones store, DomainName name) {
    return covers(name, store.enclosing(name).map(Zone::name).orElse(DomainName.ROOT));
  }

  private boolean listsHiddenZone(RecordSets member) {
    return member
        .find(PTR)
        .filter(set -> apexes.contains(DomainName.fromWire(set.rdata().getFirst().toBytes())))
        .isPresent();
  }
}
