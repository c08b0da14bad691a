package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Keeps the names of a plan file out of every zone but that file's own. The planner, `plan submit`
/// and `plan diff` all ask this class. For one thread.
///
/// A plan has only names, and the store writes each into the innermost zone around it. Suppose that
/// a commit adds `lab.eu.example.yaml`, and its delegation in `eu.example.yaml`, before the inner
/// zone exists. The inner names would go live in the outer zone, where they keep `zone create` from
/// working. The delegation and the inner apex would also be one name, at which the two files would
/// undo each other's plans without end. So the names wait until their zone exists.
///
/// There are two exceptions:
///
/// - A file that already has a live name in the outer zone goes on there, with a warning, unless
///   the outer zone delegates the file's zone. Earlier releases allowed files for a part of a zone.
/// - If neither the store nor the files have a zone around the missing one, the names can be
///   planned. The store lets that plan wait.
public final class FileZones {

  private final Function<List<DomainName>, Map<DomainName, RecordSets>> live;
  private final Consumer<String> warnings;

  /// The missing zones whose files go on in an outer zone.
  private final Set<DomainName> inOuterZone = new HashSet<>();

  /// The other missing zones, each with the files that were searched for a live name.
  private final Map<DomainName, SortedTable<DomainName, RecordSets>> searched = new HashMap<>();

  /// @param live reads the live records of at most [Limits#NAMES_PER_CALL] names, and may leave out
  ///   names that have none
  public FileZones(
      Function<List<DomainName>, Map<DomainName, RecordSets>> live, Consumer<String> warnings) {
    this.live = live;
    this.warnings = warnings;
  }

  /// The missing zone for which a name of the files has to wait, if there is one.
  ///
  /// @param stored the zone of the store into which a plan would write the name
  public Optional<DomainName> awaitedBy(
      DomainName owner, Optional<DomainName> stored, PlannedContents files) {
    return zoneOf(owner, files).filter(zone -> waits(owner, zone, stored, files));
  }

  private boolean waits(
      DomainName owner, DomainName zone, Optional<DomainName> stored, PlannedContents files) {
    if (stored.isEmpty()) {
      return zone.parent().flatMap(above -> Delegation.zoneOf(above, files)).isPresent();
    }
    if (!zone.isBelow(stored.get())) {
      inOuterZone.remove(zone);
      searched.remove(zone);
      return false;
    }
    return delegation(zone, files).isPresent()
        || !goesOn(zone, stored.get(), files)
        || isOnBothSides(owner, files);
  }

  private boolean goesOn(DomainName zone, DomainName outer, PlannedContents files) {
    if (!inOuterZone.contains(zone) && searched.get(zone) != files.endpoints()) {
      if (isLive(zone, files)) {
        inOuterZone.add(zone);
        searched.remove(zone);
        warnings.accept(
            "The store has no zone %s, but names of its plan file are live in zone %s, so the file goes on there. Move its entries into the file of %s"
                .formatted(zone, outer, outer));
      } else {
        searched.put(zone, files.endpoints());
      }
    }
    return inOuterZone.contains(zone);
  }

  private boolean isLive(DomainName zone, PlannedContents files) {
    return !live.apply(List.of(zone)).getOrDefault(zone, RecordSets.NONE).has(RecordType.NS)
        && namesOf(zone, files)
            .filter(owner -> !owner.isOuterSide() && !isOnBothSides(owner, files))
            .gather(Gatherers.windowFixed(Limits.NAMES_PER_CALL))
            .anyMatch(some -> live.apply(some).values().stream().anyMatch(it -> !it.isEmpty()));
  }

  /// Without the inner zone, the store takes both sides of the cut for one name.
  private static boolean isOnBothSides(DomainName owner, PlannedContents files) {
    return !owner.isOuterSide() && Delegation.isAtCut(files, owner);
  }

  /// The entry of an outer zone's file that delegates `zone`.
  private static Optional<RecordSets> delegation(DomainName zone, PlannedContents files) {
    return zone.parent()
        .flatMap(above -> Delegation.zoneOf(above, files))
        .map(outer -> files.endpoints().get(zone.in(outer)))
        .filter(sets -> sets.has(RecordType.NS));
  }

  /// The names in the files of one zone.
  public static Stream<DomainName> namesOf(DomainName zone, PlannedContents files) {
    return files.endpoints().tailMap(zone, true).keySet().stream()
        .takeWhile(owner -> owner.isWithin(zone))
        .filter(owner -> zoneOf(owner, files).equals(Optional.of(zone)));
  }

  private static Optional<DomainName> zoneOf(DomainName owner, PlannedContents files) {
    return owner.isOuterSide() ? Optional.of(owner.outerZone()) : Delegation.zoneOf(owner, files);
  }

  /// The command that creates a zone, with the name servers that the files give it.
  public static String createCommand(DomainName zone, PlannedContents files) {
    List<String> servers =
        Optional.ofNullable(files.endpoints().get(zone))
            .filter(apex -> apex.has(RecordType.NS))
            .or(() -> delegation(zone, files))
            .flatMap(sets -> sets.find(RecordType.NS))
            .map(set ->
                set.rdata().stream()
                    .map(server -> DomainName.fromWire(server.toBytes()).toString())
                    .toList())
            .orElse(List.of("NAME"));
    return Advice.command(
        "holdfast zone create %s" + " --name-server %s".repeat(servers.size()),
        Stream.concat(Stream.of(zone), servers.stream()).toArray());
  }
}
