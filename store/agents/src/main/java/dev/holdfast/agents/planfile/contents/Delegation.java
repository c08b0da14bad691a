package dev.holdfast.agents.planfile.contents;

import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The names that the file of one zone has within another zone. They belong to the outer zone,
/// whatever their records are, and never replace the records that the inner zone has at the same
/// names. Unless the inner zone is private, only a delegation and its glue are of use.
public final class Delegation {

  private Delegation() {}

  /// Whether the files also contain `owner` as the outer side of a zone cut.
  public static boolean isAtCut(PlannedContents files, DomainName owner) {
    return files.endpoints().tailMap(owner, true).keySet().stream()
        .limit(2)
        .anyMatch(other -> other.isOuterSide() && other.plain().equals(owner));
  }

  /// The delegations to zones that have no file here. The store may have these zones.
  public static Set<DomainName> toOtherZones(PlannedContents files) {
    return new Delegations().toOtherZones(files);
  }

  /// Whether the files have a delegation at `owner`, unless a zone begins there.
  static boolean isAt(DomainName owner, RecordSets contents) {
    return !owner.isOuterSide() && contents.has(RecordType.NS);
  }

  /// Adapts `files` to a store that has a zone at each of `apexes`. The names that the file of an
  /// outer zone has at or below those names move to the side of that outer zone.
  public static PlannedContents besideZones(PlannedContents files, Set<DomainName> apexes) {
    var endpoints = files.endpoints();
    var kept = files.kept();
    var pools = files.pools();
    List<PlanProblem> remarks = new ArrayList<>(files.remarks());
    for (DomainName apex : apexes) {
      Optional<DomainName> outer = zoneOf(apex, files).filter(apex::isBelow);
      if (outer.isEmpty()) {
        continue;
      }
      for (DomainName owner : files.endpoints().tailMap(apex, true).keySet()) {
        if (!owner.isWithin(apex)) {
          break;
        }
        if (owner.isOuterSide()
            || !endpoints.containsKey(owner)
            || !zoneOf(owner, files).equals(outer)) {
          continue;
        }
        DomainName side = owner.in(outer.get());
        endpoints = endpoints.minus(owner);
        pools = pools.minus(owner);
        Optional<RecordSets> sets = outerSide(owner, files);
        if (sets.isPresent()) {
          endpoints = endpoints.plus(side, sets.get());
        }
        if (kept.containsKey(owner)) {
          kept = kept.minus(owner).plus(side, kept.get(owner));
        }
        remarks(owner, outer.get(), files)
            .forEach(reason ->
                remarks.add(new PlanProblem("the files of zone " + outer.get(), 0, "", reason)));
      }
    }
    return endpoints == files.endpoints()
        ? files
        : files
            .withTables(endpoints, kept, pools)
            .withNotes(files.included(), files.ignored(), remarks);
  }

  /// The innermost zone of the files that contains `name`.
  public static Optional<DomainName> zoneOf(DomainName name, PlannedContents files) {
    for (int labels = name.labelCount(); labels >= 0; labels--) {
      if (files.zones().contains(name.ancestor(labels))) {
        return Optional.of(name.ancestor(labels));
      }
    }
    return Optional.empty();
  }

  /// The record sets that the outer side of a cut gets from the entry that `files` have at `owner`.
  public static Optional<RecordSets> outerSide(DomainName owner, PlannedContents files) {
    RecordSets sets = files.endpoints().get(owner);
    if (files.pools().getOrDefault(owner, List.of()).stream().noneMatch(DynamicRecord::isAlias)) {
      return Optional.of(sets);
    }
    // The outer side has no pools, so nothing would replace the stand-in of the ALIAS.
    return Optional.of(sets.without(DynamicRecord.ALIAS)).filter(rest -> !rest.isEmpty());
  }

  /// The remarks on an entry of `zone` that lies within another zone.
  public static List<String> remarks(DomainName owner, DomainName zone, PlannedContents files) {
    List<String> remarks = new ArrayList<>(0);
    if (!files.pools().getOrDefault(owner, List.of()).stream().allMatch(DynamicRecord::isAlias)) {
      remarks.add(
          "%s is glue of a delegation or lies within another zone, so its backends are not checked and its first pool is published"
              .formatted(owner));
    }
    List<String> hidden =
        files.endpoints().get(owner).asList().stream()
            .map(RecordSet::type)
            .filter(type -> !type.equals(RecordType.NS) && !type.equals(RecordType.DS))
            .filter(type -> !type.isAddress() || !isNameServer(owner, zone, files))
            .map(type -> type.equals(DynamicRecord.ALIAS) ? "ALIAS" : TypeText.print(type))
            .toList();
    if (!hidden.isEmpty()) {
      remarks.add(
          "another zone answers for %s, so its records of type %s in zone %s are never answered, except to the clients from which that zone is hidden as a private one; otherwise move them to the file of the other zone"
              .formatted(owner, String.join(" and ", hidden), zone));
    }
    return remarks;
  }

  /// Whether a delegation at or above `owner` has that name as one of its servers.
  private static boolean isNameServer(DomainName owner, DomainName zone, PlannedContents files) {
    return IntStream.rangeClosed(zone.labelCount() + 1, owner.labelCount())
        .mapToObj(labels -> files.endpoints().getOrDefault(owner.ancestor(labels), RecordSets.NONE))
        .flatMap(sets -> sets.find(RecordType.NS).stream())
        .flatMap(set -> set.rdata().stream())
        .anyMatch(server -> DomainName.fromWire(server.toBytes()).equals(owner));
  }
}
