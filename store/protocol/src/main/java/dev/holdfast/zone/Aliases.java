package dev.holdfast.zone;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/// An index from names to the endpoints whose CNAME or ALIAS leads there, so that guards can check
/// those endpoints when the name changes.
///
/// @param byTarget target of the CNAME -> owner names; no empty sets
/// @param followers how many of the owners have their targets from a definition
public record Aliases(TreePMap<DomainName, TreePSet<DomainName>> byTarget, int followers) {

  /// How many CNAMEs are followed one after the other.
  public static final int MAX_CHAIN = 8;

  public static final Aliases NONE = new Aliases(TreePMap.empty(), 0);

  /// The endpoints that lead to `target` and through no other.
  public Collection<DomainName> leadingTo(DomainName target) {
    TreePSet<DomainName> owners = byTarget.get(target);
    return owners == null ? List.of() : owners;
  }

  /// The names at or below `top` that endpoints lead to, in canonical order. What lies elsewhere is
  /// not looked at.
  public List<DomainName> targetsWithin(DomainName top) {
    return lazyTargetsWithin(top).toList();
  }

  /// As [#targetsWithin], for a caller that may stop early.
  public Stream<DomainName> lazyTargetsWithin(DomainName top) {
    return Stream.iterate(
        byTarget.ceilingKey(top), it -> it != null && it.isWithin(top), byTarget::higherKey);
  }

  /// The targets for which a wildcard may answer: itself, and the missing names beside and below
  /// it.
  public Stream<DomainName> answeredBy(DomainName wildcard, Zones zones) {
    return answeredBy(wildcard, target -> zones.contents(target).isEmpty(), () -> true);
  }

  /// @param goesOn is asked before each target that is examined, and ends the search if false
  public Stream<DomainName> answeredBy(
      DomainName wildcard, Predicate<DomainName> isMissing, BooleanSupplier goesOn) {
    return lazyTargetsWithin(wildcard.parent().orElseThrow())
        .takeWhile(_ -> goesOn.getAsBoolean())
        .filter(target -> target.equals(wildcard) || isMissing.test(target));
  }

  /// Whether some endpoint leads to a name below `top`.
  public boolean leadBelow(DomainName top) {
    DomainName first = byTarget.higherKey(top);
    return first != null && first.isWithin(top);
  }

  /// Whether some endpoint leads to a name at or below `top`.
  public boolean leadInto(DomainName top) {
    DomainName first = byTarget.ceilingKey(top);
    return first != null && first.isWithin(top);
  }

  /// These aliases after the contents of `owner` went from `before` to `after`.
  Aliases moved(DomainName owner, Optional<Endpoint> before, Optional<Endpoint> after) {
    if (follows(before) + follows(after) == 2
        && before.get().live().definition() == after.get().live().definition()) {
      return this;
    }
    List<DomainName> from = before.isPresent() ? before.get().live().targets() : List.of();
    List<DomainName> to = after.isPresent() ? after.get().live().targets() : List.of();
    int more = follows(after) - follows(before);
    if (from.equals(to) && more == 0) {
      return this;
    }
    Aliases moved = new Aliases(byTarget, followers + more);
    for (DomainName target : from) {
      moved = moved.without(target, owner);
    }
    for (DomainName target : to) {
      moved = moved.with(target, owner);
    }
    return moved;
  }

  private static int follows(Optional<Endpoint> endpoint) {
    return endpoint.isPresent() && endpoint.get().live().definition().hasTargets() ? 1 : 0;
  }

  private Aliases with(DomainName target, DomainName owner) {
    TreePSet<DomainName> owners = byTarget.getOrDefault(target, TreePSet.empty());
    return new Aliases(byTarget.plus(target, owners.plus(owner)), followers);
  }

  private Aliases without(DomainName target, DomainName owner) {
    TreePSet<DomainName> left = byTarget.getOrDefault(target, TreePSet.empty()).minus(owner);
    return new Aliases(
        left.isEmpty() ? byTarget.minus(target) : byTarget.plus(target, left), followers);
  }

  /// These aliases and those of `zone` at and below `top`.
  Aliases withAll(Zone zone, DomainName top, Zones zones) {
    return adding(contents(zone, top, zones));
  }

  /// These aliases less those of `zone` at and below `top`.
  Aliases withoutAll(Zone zone, DomainName top, Zones zones) {
    return removing(contents(zone, top, zones));
  }

  /// These aliases and those that `zone` has at and below `top`, on the parent's side.
  Aliases withParentSide(Zone zone, DomainName top, Zones zones) {
    return adding(parentSide(zone, top, zones));
  }

  /// These aliases less those that `zone` has at and below `top`, on the parent's side.
  Aliases withoutParentSide(Zone zone, DomainName top, Zones zones) {
    return removing(parentSide(zone, top, zones));
  }

  private Aliases adding(List<Map.Entry<DomainName, Endpoint>> names) {
    Aliases all = this;
    for (Map.Entry<DomainName, Endpoint> entry : names) {
      all = all.moved(entry.getKey(), Optional.empty(), Optional.of(entry.getValue()));
    }
    return all;
  }

  private Aliases removing(List<Map.Entry<DomainName, Endpoint>> names) {
    Aliases left = this;
    for (Map.Entry<DomainName, Endpoint> entry : names) {
      left = left.moved(entry.getKey(), Optional.of(entry.getValue()), Optional.empty());
    }
    return left;
  }

  private static List<Map.Entry<DomainName, Endpoint>> parentSide(
      Zone zone, DomainName top, Zones zones) {
    return withTargets(zone, top)
        .map(entry -> Map.entry(zones.nameIn(zone.name(), entry.getKey()), entry.getValue()))
        .filter(entry -> entry.getKey().isOuterSide())
        .toList();
  }

  /// What holds an alias, but for names that a zone within this one answers for.
  private static List<Map.Entry<DomainName, Endpoint>> contents(
      Zone zone, DomainName top, Zones zones) {
    return withTargets(zone, top)
        .filter(entry -> zones.enclosing(entry.getKey()).orElseThrow().name().equals(zone.name()))
        .toList();
  }

  private static Stream<Map.Entry<DomainName, Endpoint>> withTargets(Zone zone, DomainName top) {
    return zone.endpoints().tailMap(top, true).entrySet().stream()
        .takeWhile(entry -> entry.getKey().isWithin(top))
        .filter(entry -> !entry.getValue().live().targets().isEmpty());
  }
}
