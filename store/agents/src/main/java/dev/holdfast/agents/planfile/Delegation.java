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

/// What a zone has at and below a cut: the delegation and its glue. A zone within it may have the
/// same names.
public final class Delegation {

  /// The last result of [#zones]. A planner asks again after each change, and nearly always has the
  /// same list, which can have a file for each name.
  private static volatile ZonesOfFiles lastZones = new ZonesOfFiles(List.of(), Set.of());

  private record ZonesOfFiles(List<String> files, Set<DomainName> zones) {}

  private Delegation() {}

  /// Whether these can be a zone's contents at or below a cut.
  static boolean isOne(RecordSets contents) {
    return !contents.isEmpty()
        && contents.asList().stream()
            .allMatch(set ->
                set.type().equals(RecordType.NS)
                    || set.type().equals(RecordType.DS)
                    || set.type().isAddress());
  }

  /// Whether the files have `owner` as the side of an outer zone too.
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
    return !owner.isOuterSide() && contents.has(RecordType.NS) && isOne(contents);
  }

  /// `files` where the store has a zone at each of `apexes`: what the files say there belongs to
  /// the zone around it.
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
            && isOne(one.getValue())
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
