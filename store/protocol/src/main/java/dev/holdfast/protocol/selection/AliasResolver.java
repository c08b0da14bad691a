package dev.holdfast.protocol.selection;

import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Finds the addresses that contents lead to, by following CNAMEs through the store as a resolver
/// would. A CNAME in a loop, or to an empty name, reaches nothing. Every target of a CNAME with
/// variants or weights is followed.
public final class AliasResolver {

  private record Visit(Rdata target, int hop) {}

  private final Zones zones;

  /// The zones whose delegations and DNAMEs count.
  private final Zones cut;

  /// CNAMEs with several targets can lead to one name on very many paths. It is resolved only once
  /// for each length of the path.
  private final Map<Visit, ReachableAddresses> visited = new HashMap<>();

  private AliasResolver(Zones zones, Zones cut) {
    this.zones = zones;
    this.cut = cut;
  }

  public static ReachableAddresses of(Zones zones, RecordSets contents) {
    return new AliasResolver(zones, zones).from(contents, 0);
  }

  /// The name itself, or the wildcard that answers for it; empty if the store does not answer for
  /// it.
  public static Optional<NameState> answering(Zones zones, DomainName name) {
    return zones
        .enclosing(name)
        .filter(zone -> !leaves(zone, name))
        .map(zone -> answer(zone, name));
  }

  /// The name itself, or the wildcard that answers for it until it gets its first records.
  public static NameState answeringUntilEdit(Zones zones, NameState name) {
    return name.wanted().isEmpty() ? answering(zones, name.owner()).orElse(name) : name;
  }

  /// Whether `contents` lead to something in `live` that a delegation or DNAME hides in `after`.
  public static boolean isHidden(Zones live, Zones after, RecordSets contents) {
    return new AliasResolver(live, after).from(contents, 0).outside()
        && !of(live, contents).outside();
  }

  /// @param hop how many CNAMEs have led to `contents`
  private ReachableAddresses from(RecordSets contents, int hop) {
    if (hop > Aliases.MAX_CHAIN) {
      return ReachableAddresses.NOTHING;
    }
    Optional<RecordSet> alias = contents.find(RecordType.CNAME);
    if (alias.isEmpty()) {
      return ReachableAddresses.direct(contents);
    }
    return alias.get().hasVariants() || alias.get().isWeighted()
        ? ReachableAddresses.through(alias.get(), target -> once(new Visit(target, hop + 1)))
        : at(alias.get().rdata().getFirst(), hop + 1);
  }

  private ReachableAddresses once(Visit visit) {
    ReachableAddresses reach = visited.get(visit);
    if (reach == null) {
      reach = at(visit.target(), visit.hop());
      visited.put(visit, reach);
    }
    return reach;
  }

  private ReachableAddresses at(Rdata value, int hop) {
    DomainName target = DomainName.fromWire(value.toBytes());
    Optional<Zone> zone = zones.enclosing(target);
    if (zone.isEmpty() || leaves(cut.find(zone.get().name()).orElseThrow(), target)) {
      return ReachableAddresses.OUTSIDE;
    }
    return from(answer(zone.get(), target).contents(), hop);
  }

  /// Whether a delegation or a DNAME at or above `name` sends resolvers elsewhere.
  private static boolean leaves(Zone zone, DomainName name) {
    for (int labels = name.labelCount(); labels > zone.name().labelCount(); labels--) {
      DomainName above = name.ancestor(labels);
      RecordSets contents = zone.contents(above);
      boolean renames = contents.has(RecordType.DNAME) && !above.equals(name);
      if (contents.has(RecordType.NS) || renames) {
        return true;
      }
    }
    return zone.contents(zone.name()).has(RecordType.DNAME) && !name.equals(zone.name());
  }

  /// What `zone` answers for `name`, from a wildcard where the name itself is unknown.
  private static NameState answer(Zone zone, DomainName name) {
    DomainName closest = name;
    while (!zone.exists(closest) && !closest.equals(zone.name())) {
      closest = closest.parent().orElseThrow();
    }
    return closest.equals(name) ? zone.at(name) : zone.at(closest.wildcard());
  }
}
