package dev.holdfast.replica.heap;

import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Bounds the answers that health, drains and lookups can give names, from what is wanted alone. So
/// no failover changes a bound. For one thread.
final class LargestAnswers {

  /// The most that a record set can hold.
  ///
  /// @param parts the default rule and the variants
  /// @param width the values in one part
  /// @param values the different values that may occur in any part
  record Bound(int parts, int width, int values, boolean isWeighted) {
    static final Bound NOTHING = new Bound(0, 0, 0, false);
    static final Bound OUTSIDE =
        new Bound(1, Limits.ADDRESSES_OF_OUTSIDE_TARGET, Limits.ADDRESSES_OF_OUTSIDE_TARGET, false);

    /// No endpoint may be large enough for more values.
    private static final int MAX_VALUES = 100_000;

    static Bound of(RecordSet set) {
      return set.split().stream()
          .map(it ->
              new Bound(
                  1 + set.variants().size(), it.rdata().size(), it.rdata().size(), it.isWeighted()))
          .reduce(NOTHING, Bound::beside);
    }

    /// A part has the values of one pool, and a guard may keep those of another beside them.
    static Bound of(PooledSet set) {
      Bound all = of(set.lastResort());
      for (Pool pool : set.allPools()) {
        List<Pool.Member> members = pool.members();
        boolean isWeighted =
            !set.type().isAddress()
                || set.check().capacity().isPresent()
                || members.stream().anyMatch(it -> it.weight() != members.getFirst().weight());
        all = all.beside(new Bound(1, members.size(), members.size(), isWeighted));
      }
      return new Bound(
          1 + set.rules().size(), Math.min(2 * all.width, all.values), all.values, all.isWeighted);
    }

    /// The bound of an answer that is either of the two.
    Bound or(Bound other) {
      return new Bound(
          Math.max(parts, other.parts),
          Math.max(width, other.width),
          Math.max(values, other.values),
          isWeighted || other.isWeighted);
    }

    /// The bound of an answer that has the two in different parts.
    private Bound beside(Bound other) {
      return or(other).or(new Bound(0, 0, Math.min(values + other.values, MAX_VALUES), false));
    }

    /// The bound of an answer that has the two in the same part.
    private Bound joined(Bound other) {
      return beside(other).or(new Bound(0, Math.min(width + other.width, MAX_VALUES), 0, false));
    }
  }

  private record Visit(DomainName name, RecordType type, int hop) {}

  private static final int MAX_REMEMBERED = 10_000;

  private final Zones zones;
  private final Edits edits;
  private final Map<Visit, Bound> visited = new HashMap<>();

  /// The bounds hold whether or not each of `edits` is carried out.
  LargestAnswers(Zones zones, Edits edits) {
    this.zones = zones;
    this.edits = edits;
  }

  /// The bound of an ALIAS of `target`.
  Bound behind(DomainName target, RecordType type) {
    if (visited.size() >= MAX_REMEMBERED) {
      visited.clear();
    }
    return once(new Visit(target, type, 1));
  }

  private Bound once(Visit visit) {
    if (visit.hop() > Aliases.MAX_CHAIN) {
      return Bound.NOTHING;
    }
    Bound bound = visited.get(visit);
    if (bound == null) {
      bound = zones.enclosing(visit.name()).map(zone -> inZone(zone, visit)).orElse(Bound.OUTSIDE);
      visited.put(visit, bound);
    }
    return bound;
  }

  /// The wildcards above a name count even while the name exists, because deleting it needs no
  /// room.
  private Bound inZone(Zone zone, Visit visit) {
    Bound bound = Bound.NOTHING;
    for (int labels = zone.name().labelCount(); labels <= visit.name().labelCount(); labels++) {
      DomainName above = visit.name().ancestor(labels);
      for (Wanted wanted : wantedAt(zone, above)) {
        if (wanted.has(RecordType.DNAME)
            || (wanted.has(RecordType.NS) && !above.equals(zone.name()))) {
          bound = bound.or(Bound.OUTSIDE);
        }
      }
      for (Wanted wanted : wantedAt(zone, above.equals(visit.name()) ? above : above.wildcard())) {
        bound = bound.or(of(wanted, visit.type(), visit.hop()));
      }
    }
    return bound;
  }

  private List<Wanted> wantedAt(Zone zone, DomainName owner) {
    List<Wanted> all = new ArrayList<>(edits.at(owner));
    all.add(zone.at(owner).wanted());
    return all;
  }

  private Bound of(Wanted wanted, RecordType type, int hop) {
    Definition definition = wanted.definition();
    if (wanted.has(RecordType.CNAME)) {
      List<DomainName> targets =
          definition.hasTargets() ? definition.targets() : wanted.contents().aliasTargets();
      Bound parts = new Bound(own(wanted, RecordType.CNAME).parts(), 0, 0, false);
      return targets.stream()
          .map(it -> once(new Visit(it, type, hop + 1)))
          .reduce(parts, Bound::joined);
    }
    return definition
        .alias(type)
        .map(it -> once(new Visit(it.target(), type, hop + 1)))
        .orElseGet(() -> own(wanted, type));
  }

  private static Bound own(Wanted wanted, RecordType type) {
    return wanted
        .definition()
        .pooled(type)
        .map(Bound::of)
        .or(() -> wanted.contents().find(type).map(Bound::of))
        .orElse(Bound.NOTHING);
  }

  /// The names whose bounds may depend on one of `edited`, directly or through other names.
  ///
  /// @param matters whether to go on from a target to the names that lead to it
  static Set<DomainName> followers(
      Zones zones, Collection<DomainName> edited, Predicate<DomainName> matters) {
    Set<DomainName> found = new HashSet<>();
    Set<DomainName> targets = new HashSet<>();
    Deque<DomainName> open =
        new ArrayDeque<>(zones.aliases().followers() == 0 ? List.of() : edited);
    while (!open.isEmpty()) {
      DomainName name = open.remove().plain();
      for (DomainName target :
          zones.aliases().targetsWithin(name.isWildcard() ? name.parent().orElseThrow() : name)) {
        if (targets.add(target) && matters.test(target)) {
          zones.aliases().leadingTo(target).stream().filter(found::add).forEach(open::add);
        }
      }
    }
    return found;
  }
}
