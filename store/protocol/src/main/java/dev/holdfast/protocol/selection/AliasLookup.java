package dev.holdfast.protocol.selection;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Finds the addresses that an ALIAS follows: in the store, with the variants and weights that they
/// have there, or in the reports of planners if the target leads out of the store.
final class AliasLookup {
  /// @param set empty if the target has no address of this family
  /// @param down the addresses that the target's own checks have found down
  record Found(Where where, Optional<RecordSet> set, Set<Rdata> down) {
    static Found nothing(Where where) {
      return new Found(where, Optional.empty(), Set.of());
    }
  }

  enum Where {
    STORE,
    REPORTS,
    /// The target is outside the store, and no planner has its addresses.
    OUTSIDE,
    LOOP
  }

  private record Visit(DomainName name, RecordType type, int hop) {}

  private final Zones zones;
  private final Facts facts;
  private final int mostFromOutside;
  private final boolean keepsPrivate;
  private final Map<Visit, Found> visited = new HashMap<>();

  AliasLookup(State state, Facts facts) {
    this.zones = state.zones();
    this.mostFromOutside =
        state.has(Feature.FAIL_OVER_ROOM)
            ? Limits.ADDRESSES_OF_OUTSIDE_TARGET
            : Limits.FOUND_ADDRESSES;
    this.keepsPrivate = state.has(Feature.PRIVATE_ADDRESSES);
    this.facts = facts;
  }

  Found of(DomainName owner, Alias alias) {
    Found found = once(alias.target(), alias.type(), 1);
    return found.where() == Where.OUTSIDE
        ? facts
            .agreed(owner, alias.lookup())
            .found()
            .map(addresses ->
                new Found(
                    Where.REPORTS, setOf(alias.type(), addresses).map(this::limited), Set.of()))
            .orElse(found)
        : found;
  }

  private RecordSet limited(RecordSet found) {
    return new RecordSet(found.type(), 0, found.rdata().stream().limit(mostFromOutside).toList());
  }

  private static Optional<RecordSet> setOf(RecordType type, List<Rdata> addresses) {
    List<Rdata> ofFamily =
        addresses.stream()
            .filter(it -> (it.length() == Integer.BYTES) == type.equals(RecordType.A))
            .distinct()
            .toList();
    return ofFamily.isEmpty() ? Optional.empty() : Optional.of(new RecordSet(type, 0, ofFamily));
  }

  private Found once(DomainName name, RecordType type, int hop) {
    if (hop > Aliases.MAX_CHAIN) {
      return Found.nothing(Where.LOOP);
    }
    Visit visit = new Visit(name, type, hop);
    Found found = visited.get(visit);
    if (found == null) {
      found =
          AliasResolver.answering(zones, name)
              .map(it -> at(it, type, hop))
              .orElse(Found.nothing(Where.OUTSIDE));
      visited.put(visit, found);
    }
    return found;
  }

  private Found at(NameState name, RecordType type, int hop) {
    Optional<RecordSet> cname = name.contents().find(RecordType.CNAME);
    if (cname.isPresent()) {
      return behind(cname.get(), downAt(name, RecordType.CNAME), type, hop);
    }
    Optional<Found> further =
        name.definition().alias(type).map(it -> once(it.target(), type, hop + 1));
    // Names in a loop would copy each other's addresses without end.
    return further
        .filter(it -> it.where() == Where.LOOP)
        .orElseGet(() ->
            new Found(
                Where.STORE,
                name.contents().find(type),
                further.map(Found::down).orElseGet(() -> downAt(name, type))));
  }

  private Set<Rdata> downAt(NameState name, RecordType type) {
    return name.definition().pooled(type).stream()
        .flatMap(set -> facts.of(name.owner(), set).entrySet().stream())
        .filter(it -> it.getValue().isDown())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /// Behind a CNAME with several targets, each variant gets the addresses of all its targets.
  private Found behind(RecordSet cname, Set<Rdata> deadTargets, RecordType type, int hop) {
    Map<Rdata, RecordSet> ends = new TreeMap<>();
    Set<Rdata> down = new HashSet<>();
    for (Rdata target : cname.answered()) {
      Found found = once(DomainName.fromWire(target.toBytes()), type, hop + 1);
      if (found.where() != Where.STORE) {
        return found;
      }
      found
          .set()
          .ifPresent(set -> {
            ends.put(target, set);
            down.addAll(deadTargets.contains(target) ? set.answered() : found.down());
          });
    }
    if (keepsPrivate && lendsPrivateAddress(cname, ends)) {
      return Found.nothing(Where.STORE);
    }
    if (ends.size() <= 1) {
      return new Found(Where.STORE, ends.values().stream().findFirst(), down);
    }
    Function<List<Rdata>, Optional<RecordSet>> union =
        targets ->
            setOf(
                type,
                targets.stream()
                    .filter(ends::containsKey)
                    .flatMap(it -> ends.get(it).flattened().rdata().stream())
                    .toList());
    RecordSet all = union.apply(cname.answered()).orElseThrow();
    List<RecordSet> parts =
        cname.split().stream().map(part -> union.apply(part.answered()).orElse(all)).toList();
    return new Found(Where.STORE, Optional.of(RecordSet.joined(parts, cname.conditions())), down);
  }

  /// No variant can be empty, so one whose targets lack this family gets the addresses of the
  /// others. If only an internal target has an AAAA record, all clients would get that record.
  private static boolean lendsPrivateAddress(RecordSet cname, Map<Rdata, RecordSet> ends) {
    return cname.split().stream()
            .anyMatch(it -> it.answered().stream().noneMatch(ends::containsKey))
        && ends.values().stream().anyMatch(RecordSet::hasPrivateAddress);
  }
}
