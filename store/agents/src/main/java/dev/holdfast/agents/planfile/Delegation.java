package dev.holdfast.agents.planfile;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Recognizes delegations and their glue in plan files. These records belong to the outer zone, and
/// the inner zone may have records of its own at the same names.
public final class Delegation {

  /// The last result of [#zones]. A planner needs it after each change, nearly always for the same
  /// list, which may be long: a split zone can have one file for each name.
  private static volatile ZonesOfFiles lastZones = new ZonesOfFiles(List.of(), Set.of());

  private record ZonesOfFiles(List<String> files, Set<DomainName> zones) {}

  private Delegation() {}

  /// Whether `contents` have only the types of a delegation and its glue.
  static boolean hasOnlyDelegationTypes(RecordSets contents) {
    return !contents.isEmpty()
        && contents.asList().stream()
            .allMatch(set ->
                set.type().equals(RecordType.NS)
                    || set.type().equals(RecordType.DS)
                    || set.type().isAddress());
  }

  /// Whether the files also contain `owner` as the outer side of a zone cut.
  static boolean isAtCut(PlannedContents files, DomainName owner) {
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
    return !owner.isOuterSide() && contents.has(RecordType.NS) && hasOnlyDelegationTypes(contents);
  }

  /// Adapts `files` to a store that has a zone at each of `apexes`. The delegations and the glue
  /// that the files have at or below those names move to the side of the outer zone.
  public static PlannedContents besideZones(PlannedContents files, Set<DomainName> apexes) {
    if (apexes.isEmpty()) {
      return files;
    }
    Set<DomainName> zones = zones(files);
    SortedTable<DomainName, RecordSets> separated = files.endpoints();
    for (DomainName apex : apexes) {
      Optional<DomainName> outer = apex.parent();
      while (outer.isPresent() && !zones.contains(outer.get())) {
        outer = outer.get().parent();
      }
      for (Map.Entry<DomainName, RecordSets> one :
          files.endpoints().tailMap(apex, true).entrySet()) {
        DomainName owner = one.getKey();
        if (!owner.isWithin(apex)) {
          break;
        }
        if (outer.isPresent()
            && !owner.isOuterSide()
            && hasOnlyDelegationTypes(one.getValue())
            && !files.pools().containsKey(owner)) {
          separated = separated.minus(owner).plus(owner.in(outer.get()), one.getValue());
        }
      }
    }
    return new PlannedContents(
        separated,
        files.kept(),
        files.pools(),
        files.files(),
        files.included(),
        files.ignored(),
        files.remarks());
  }

  /// The zones of the files.
  static Set<DomainName> zones(PlannedContents files) {
    ZonesOfFiles last = lastZones;
    if (last.files() != files.files()) {
      last = new ZonesOfFiles(files.files(), zones(files.files()));
      lastZones = last;
    }
    return last.zones();
  }

  private static Set<DomainName> zones(List<String> files) {
    return files.stream()
        .map(file -> Path.of(file).toAbsolutePath())
        .map(file -> SplitZone.isNamedAsOne(file.getParent()) ? file.getParent() : file)
        .distinct()
        .flatMap(place -> PlanFolder.zoneOf(place).stream())
        .collect(Collectors.toUnmodifiableSet());
  }
}
