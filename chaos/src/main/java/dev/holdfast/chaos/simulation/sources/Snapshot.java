package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.Checkout;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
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

  /// The branch on which the commit was pushed; empty if it exists in one clone only.
  final String branch;

  /// The zone whose file differs from the commit. The parent is then that commit.
  private final Optional<DomainName> editedZone;

  Snapshot(
      Repository repository,
      int number,
      Optional<Snapshot> parent,
      Checkout checkout,
      SortedMap<DomainName, RecordSets> entries,
      String branch,
      Optional<DomainName> editedZone) {
    this.repository = repository;
    this.number = number;
    this.parent = parent;
    this.checkout = checkout;
    this.entries = entries;
    this.branch = branch;
    this.editedZone = editedZone;
    SortedMap<DomainName, DirectoryContents.Zone> zones = new TreeMap<>();
    for (DomainName zone : zones()) {
      zones.put(
          zone,
          new DirectoryContents.Zone(
              true, Optional.empty(), Optional.of(checkout), editedZone.equals(Optional.of(zone))));
    }
    SortedTable<DomainName, RecordSets> endpoints = SortedTable.copyOf(entries);
    SortedTable<DomainName, SequencedSet<RecordType>> kept = SortedTable.empty();
    if (zones.containsKey(Layout.LAB)) {
      kept = kept.plus(Layout.LAB, new LinkedHashSet<>(List.of(RecordType.NS)));
    }
    this.directory =
        new DirectoryContents(
            new PlannedContents(
                zones.containsKey(Layout.LAB)
                    ? endpoints.plus(Layout.LAB.in(Layout.SHOP), Layout.delegation())
                    : endpoints,
                kept,
                SortedTable.empty(),
                zones.keySet(),
                List.of(),
                List.of(),
                List.of(),
                List.of()),
            SortedTable.copyOf(zones),
            Optional.empty());
  }

  /// The zones that have a file.
  List<DomainName> zones() {
    return Stream.concat(
            team().layout().zones.stream(), Stream.of(Layout.LAB).filter(this::hasFileOf))
        .toList();
  }

  boolean hasFileOf(DomainName zone) {
    return entries.keySet().stream().anyMatch(owner -> Layout.zoneOf(owner).equals(zone));
  }

  /// This version without the edit in its clone.
  Snapshot commit() {
    return editedZone.isPresent() ? parent.orElseThrow() : this;
  }

  /// The version of one zone's file, which an edit of another file leaves clean.
  Snapshot in(DomainName zone) {
    return editedZone.equals(Optional.of(zone)) ? this : commit();
  }

  boolean isCleanOn(String name) {
    return editedZone.isEmpty() && branch.equals(name);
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
    return in(zone).equals(other.in(zone))
        || !checkout.isOrdered()
            && team().layout().names.stream()
                .allMatch(owner -> !owner.isWithin(zone) || at(owner).equals(other.at(owner)));
  }

  /// The names of a zone at which the store has other records than these files.
  List<DomainName> differences(State state, DomainName zone) {
    return entries.keySet().stream()
        .filter(owner -> Layout.zoneOf(owner).equals(zone))
        .filter(owner -> !state.zones().contents(owner).without(RecordType.NS).equals(at(owner)))
        .toList();
  }

  @Override
  public String toString() {
    return team()
        + "#"
        + number
        + editedZone
            .map(zone -> " (%s half-written on #%d)".formatted(zone, commit().number))
            .orElse(
                isCleanOn(Repository.MAIN)
                    ? ""
                    : " (%s)".formatted(branch.isEmpty() ? "not pushed" : branch));
  }
}
