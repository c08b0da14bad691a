package dev.holdfast.protocol;

import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Optional;

/// Finds the addresses that contents lead to, by following CNAMEs through the store as a resolver
/// would. A CNAME in a loop, or to an empty name, reaches nothing.
final class AliasResolver {

  private AliasResolver() {}

  static ReachableAddresses of(Zones zones, RecordSets contents) {
    return of(zones, zones, contents);
  }

  /// Whether `contents` lead to something in `live` that a delegation or DNAME hides in `after`.
  static boolean isHidden(Zones live, Zones after, RecordSets contents) {
    return of(live, after, contents).outside() && !of(live, contents).outside();
  }

  /// @param cut the zones whose delegations and DNAMEs count
  private static ReachableAddresses of(Zones zones, Zones cut, RecordSets contents) {
    RecordSets last = contents;
    for (int hop = 0; hop <= Aliases.LONGEST_CHAIN; hop++) {
      Optional<DomainName> target = last.aliasTarget();
      if (target.isEmpty()) {
        return ReachableAddresses.direct(last);
      }
      Optional<Zone> zone = zones.enclosing(target.get());
      if (zone.isEmpty() || leaves(cut.find(zone.get().name()).orElseThrow(), target.get())) {
        return ReachableAddresses.OUTSIDE;
      }
      last = answer(zone.get(), target.get());
    }
    return ReachableAddresses.NOTHING;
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
  private static RecordSets answer(Zone zone, DomainName name) {
    DomainName closest = name;
    while (!zone.exists(closest) && !closest.equals(zone.name())) {
      closest = closest.parent().orElseThrow();
    }
    return closest.equals(name) ? zone.contents(name) : wildcard(zone, closest);
  }

  private static RecordSets wildcard(Zone zone, DomainName closest) {
    try {
      return zone.contents(closest.wildcard());
    } catch (InvalidRecordException tooLong) {
      return RecordSets.NONE;
    }
  }
}
