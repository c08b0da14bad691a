package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.source.Checkout;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// One version of a team's files. It has a parent even if the planners cannot see that.
final class Snapshot {
  final Repository repository;
  final int number;
  final Optional<Snapshot> parent;
  final Checkout checkout;
  final SortedMap<DomainName, RecordSets> entries;
  final DirectoryContents directory;

  Snapshot(
      Repository repository,
      int number,
      Optional<Snapshot> parent,
      Checkout checkout,
      SortedMap<DomainName, RecordSets> entries) {
    this.repository = repository;
    this.number = number;
    this.parent = parent;
    this.checkout = checkout;
    this.entries = entries;
    SortedMap<DomainName, DirectoryContents.Zone> zones = new TreeMap<>();
    repository
        .team
        .layout()
        .zones
        .forEach(zone ->
            zones.put(
                zone,
                new DirectoryContents.Zone(true, Optional.empty(), Optional.of(checkout), false)));
    this.directory =
        new DirectoryContents(
            new PlannedContents(
                SortedTable.copyOf(entries),
                SortedTable.empty(),
                SortedTable.empty(),
                zones.keySet(),
                List.of(),
                List.of(),
                List.of(),
                List.of()),
            SortedTable.copyOf(zones),
            Optional.empty());
  }

  Team team() {
    return repository.team;
  }

  RecordSets at(DomainName owner) {
    return entries.getOrDefault(owner, RecordSets.NONE);
  }

  /// This version and its ancestors, the newest first.
  Stream<Snapshot> history() {
    return Stream.iterate(Optional.of(this), Optional::isPresent, it -> it.orElseThrow().parent)
        .map(Optional::orElseThrow);
  }

  boolean contains(Snapshot other) {
    return history().anyMatch(other::equals);
  }

  /// Whether nobody who has only the files of this zone could distinguish the two versions.
  boolean looksLike(Snapshot other, DomainName zone) {
    return equals(other)
        || !checkout.isOrdered()
            && team().layout().names.stream()
                .allMatch(owner -> !owner.isWithin(zone) || at(owner).equals(other.at(owner)));
  }

  /// The names of a zone at which the store has other records than these files.
  List<DomainName> differences(State state, DomainName zone) {
    return entries.keySet().stream()
        .filter(owner -> owner.isWithin(zone) && !state.zones().contents(owner).equals(at(owner)))
        .toList();
  }

  @Override
  public String toString() {
    return team() + "#" + number;
  }
}
