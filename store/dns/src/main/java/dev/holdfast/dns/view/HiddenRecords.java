package dev.holdfast.dns.view;

import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.zone.Aliases;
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
/// @param apexes of the hidden zones, which need not exist
record HiddenRecords(NavigableSet<DomainName> apexes, Optional<DomainName> catalog) {
  private static final RecordType PTR = new RecordType(12);

  /// Whether a hidden apex lies on the way from `name` up to `top`.
  boolean covers(DomainName name, DomainName top) {
    for (int labels = name.labelCount(); labels >= top.labelCount(); labels--) {
      if (apexes.contains(name.ancestor(labels))) {
        return true;
      }
    }
    return false;
  }

  boolean isCatalog(DomainName apex) {
    return catalog.filter(apex::equals).isPresent();
  }

  /// The names of `zone` that may have hidden records. It reads the whole zone only if the store
  /// has ALIAS records or pools of CNAMEs.
  Stream<DomainName> candidates(Zones store, Zone zone) {
    if (isCatalog(zone.name())) {
      return zone.endpoints().keySet().stream();
    }
    Stream<DomainName> delegated =
        apexes.tailSet(zone.name()).stream()
            .takeWhile(apex -> apex.isWithin(zone.name()))
            .flatMap(apex -> Stream.concat(Stream.of(apex), zone.answeringBelow(apex)));
    return store.aliases().followers() == 0
        ? delegated
        : Stream.concat(
            delegated,
            zone.endpoints().entrySet().stream()
                .filter(it -> it.getValue().live().definition().hasTargets())
                .map(Map.Entry::getKey));
  }

  /// The records of `live` that clients may get, at `name` in the visible zone `apex`.
  RecordSets visible(Zones store, DomainName apex, DomainName name, Live live) {
    RecordSets contents = live.contents();
    if (covers(name, apex) || (isCatalog(apex) && listsHiddenZone(contents))) {
      return RecordSets.NONE;
    }
    for (Alias alias : live.definition().aliases()) {
      if (leadsToHiddenZone(store, alias)) {
        contents = contents.without(alias.type());
      }
    }
    return contents;
  }

  private boolean listsHiddenZone(RecordSets member) {
    return member
        .find(PTR)
        .filter(set -> apexes.contains(DomainName.fromWire(set.rdata().getFirst().toBytes())))
        .isPresent();
  }

  /// Follows CNAMEs, wildcards and further ALIAS records, as the store does to find the addresses.
  private boolean leadsToHiddenZone(Zones store, Alias alias) {
    Set<DomainName> targets = Set.of(alias.target());
    for (int hop = 0; hop < Aliases.MAX_CHAIN && !targets.isEmpty(); hop++) {
      Set<DomainName> further = new HashSet<>();
      for (DomainName target : targets) {
        if (covers(target, store.enclosing(target).map(Zone::name).orElse(DomainName.ROOT))) {
          return true;
        }
        AliasResolver.answering(store, target)
            .ifPresent(found -> {
              further.addAll(found.contents().aliasTargets());
              found.definition().alias(alias.type()).map(Alias::target).ifPresent(further::add);
            });
      }
      targets = further;
    }
    return false;
  }
}
