package dev.holdfast.server.planner;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.delta.ZoneChange.FloorsChanged;
import dev.holdfast.protocol.delta.ZoneChange.GuardsChanged;
import dev.holdfast.protocol.delta.ZoneChange.NamesWritten;
import dev.holdfast.protocol.delta.ZoneChange.OptionsChanged;
import dev.holdfast.protocol.delta.ZoneChange.RollOutChanged;
import dev.holdfast.protocol.delta.ZoneChange.SigningChanged;
import dev.holdfast.protocol.delta.ZoneChange.SoaChanged;
import dev.holdfast.protocol.delta.ZoneChange.UsageCounted;
import dev.holdfast.protocol.delta.ZoneChange.ZoneCreated;
import dev.holdfast.protocol.delta.ZoneChange.ZoneDeleted;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Remembers which targets of ALIAS records lead out of the store. After a write, it resolves only
/// the targets whose path the write may have changed.
final class ExternalAliasTargets {

  /// @param path the target, and the names to which its CNAMEs lead
  /// @param owners the names that have had an ALIAS of the target
  private record Target(boolean isOutside, List<DomainName> path, Set<DomainName> owners) {}

  /// All that the resolution of a target reads at one name.
  private record Routing(
      boolean isEmpty, Optional<RecordSet> cname, boolean hasNs, boolean hasDname) {

    static Routing of(Optional<Endpoint> endpoint) {
      RecordSets contents = endpoint.map(it -> it.live().contents()).orElse(RecordSets.NONE);
      return new Routing(
          contents.isEmpty(),
          contents.find(RecordType.CNAME),
          contents.has(RecordType.NS),
          contents.has(RecordType.DNAME));
    }
  }

  private final Map<DomainName, Target> targets = new HashMap<>();

  /// For each name, the targets that have it in their path.
  private final NavigableMap<DomainName, Set<DomainName>> byPath = new TreeMap<>();

  private Zones zones = Zones.NONE;

  /// Whether `target` leads out of the store. When that changes, [#moveTo] returns `owner`.
  boolean isOutside(DomainName target, DomainName owner) {
    Target known = targets.computeIfAbsent(target, _ -> resolve(target, HashSet.newHashSet(1)));
    known.owners().add(owner);
    return known.isOutside();
  }

  /// Returns the owners of the targets that have left or entered the store.
  List<DomainName> moveTo(ZonesDelta delta) {
    Set<DomainName> suspects = new HashSet<>();
    if (!targets.isEmpty()) {
      for (DomainName top : changedSubtrees(delta)) {
        for (var entry = byPath.ceilingEntry(top);
            entry != null && entry.getKey().isWithin(top);
            entry = byPath.higherEntry(entry.getKey())) {
          suspects.addAll(entry.getValue());
        }
      }
    }
    zones = delta.after();
    List<DomainName> owners = new ArrayList<>();
    for (DomainName target : suspects) {
      Target was = forget(target);
      Target is = resolve(target, was.owners());
      targets.put(target, is);
      if (was.isOutside() != is.isOutside()) {
        owners.addAll(forget(target).owners());
      }
    }
    return owners;
  }

  private Target resolve(DomainName target, Set<DomainName> owners) {
    Set<DomainName> path = new HashSet<>(Set.of(target));
    List<DomainName> last = List.of(target);
    for (int hop = 1; hop < Aliases.MAX_CHAIN && !last.isEmpty(); hop++) {
      last =
          last.stream()
              .flatMap(name -> AliasResolver.answering(zones, name).stream())
              .flatMap(name -> name.contents().aliasTargets().stream())
              .filter(path::add)
              .toList();
    }
    path.forEach(name -> byPath.computeIfAbsent(name, _ -> HashSet.newHashSet(1)).add(target));
    RecordSets cname = RecordSets.of(RecordSet.of(RecordType.CNAME, 0, Rdata.of(target.toWire())));
    return new Target(AliasResolver.of(zones, cname).outside(), List.copyOf(path), owners);
  }

  private Target forget(DomainName target) {
    Target known = targets.remove(target);
    for (DomainName name : known.path()) {
      byPath.get(name).remove(target);
      byPath.remove(name, Set.of());
    }
    return known;
  }

  /// The names at and below which a resolution may take another path.
  private static Set<DomainName> changedSubtrees(ZonesDelta delta) {
    Set<DomainName> tops = new HashSet<>();
    for (ZoneChange change : delta.changes()) {
      switch (change) {
        case ZoneCreated _, ZoneDeleted _ -> tops.add(change.apex());
        case NamesWritten it ->
            it.forEach((owner, was, is) -> {
              if (!Routing.of(was).equals(Routing.of(is))) {
                tops.add(top(owner, it.before(), it.after()));
              }
            });
        case SoaChanged _,
            FloorsChanged _,
            GuardsChanged _,
            SigningChanged _,
            RollOutChanged _,
            OptionsChanged _,
            UsageCounted _ -> {
          // A resolution reads only records.
        }
      }
    }
    return tops;
  }

  /// Parents can appear and disappear with a name, which changes the names that a wildcard answers
  /// for (RFC 4592, section 3.3.1).
  private static DomainName top(DomainName owner, Zone before, Zone after) {
    DomainName top = owner;
    while (top.isBelow(before.name())) {
      DomainName parent = top.parent().orElseThrow();
      if (!top.isWildcard() && before.exists(parent) == after.exists(parent)) {
        break;
      }
      top = parent;
    }
    return top;
  }
}
