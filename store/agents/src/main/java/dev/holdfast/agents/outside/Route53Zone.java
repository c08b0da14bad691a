package dev.holdfast.agents.outside;

import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ChangeAction;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/// A hosted zone as it was read, with what has been written since. Each record set is kept as Route
/// 53 returned it, because a deletion must repeat it exactly.
final class Route53Zone {

  /// Route 53's limit on the length of a value.
  private static final int CHARACTERS = 4_000;

  private final DomainName name;
  private final String id;
  private final Map<DomainName, List<ResourceRecordSet>> sets = new HashMap<>();
  private final Markers markers;

  Route53Zone(DomainName name, String id, List<ResourceRecordSet> all) {
    this.name = name;
    this.id = id;
    this.markers = Markers.none(name);
    all.forEach(set -> at(set).add(set));
    sets.keySet().stream()
        .filter(owner -> owner.isWithin(Markers.root(name)))
        .forEach(marker -> markers.put(marker, text(marker)));
  }

  private List<ResourceRecordSet> at(ResourceRecordSet set) {
    return sets.computeIfAbsent(Route53Text.name(set.name()), _ -> new ArrayList<>());
  }

  String id() {
    return id;
  }

  Markers markers() {
    return markers;
  }

  TargetZone view() {
    DomainName allMarkers = EndpointMarker.root(name);
    Set<DomainName> owners = new HashSet<>(markers.owners());
    for (DomainName owner : sets.keySet()) {
      if (!owner.isWithin(allMarkers)) {
        owners.add(owner);
      } else if (!owner.isWithin(Markers.root(name))) {
        owners.add(EndpointMarker.endpoint(owner, name));
      }
    }
    SortedMap<DomainName, Endpoint> endpoints = new TreeMap<>();
    SortedMap<DomainName, Map<RecordType, String>> foreign = new TreeMap<>();
    for (DomainName owner : owners) {
      Route53Records.Held records = Route53Records.held(managed(owner));
      Endpoint held =
          markers.endpoint(
              owner, records.contents(), EndpointMarker.of(owner, name).flatMap(this::text));
      if (!held.equals(TargetZone.NOTHING)) {
        endpoints.put(owner, held);
      }
      if (!records.foreign().isEmpty()) {
        foreign.put(owner, records.foreign());
      }
    }
    return new TargetZone(name, endpoints, 0, foreign, markers.copy());
  }

  private Optional<RecordSet> text(DomainName marker) {
    return Route53Records.held(sets.getOrDefault(marker, List.of()))
        .contents()
        .find(RecordType.TXT);
  }

  private List<ResourceRecordSet> managed(DomainName owner) {
    return sets.getOrDefault(owner, List.of()).stream()
        .filter(set -> !owner.equals(name) || !set.typeAsString().matches("SOA|NS"))
        .toList();
  }

  /// Why Route 53 cannot take a change; empty if it can.
  Optional<String> problem(TargetChange change) {
    RecordSets next = change.contents().orElse(RecordSets.NONE);
    return Route53Records.unsupported(next)
        .map(type -> "Route 53 has no records of type %s.".formatted(type))
        .or(() -> tooLong(Route53Records.sets(change.owner(), next)));
  }

  private static Optional<String> tooLong(List<ResourceRecordSet> next) {
    return next.stream()
        .flatMap(set -> set.resourceRecords().stream())
        .map(record -> record.value().length())
        .filter(length -> length > CHARACTERS)
        .findFirst()
        .map(length ->
            "a value has %d characters; Route 53 takes at most %d.".formatted(length, CHARACTERS));
  }

  /// The deletions and creations that give the name its new contents. Unchanged sets are left out,
  /// because the documentation does not say whether a batch may delete and create the same set.
  List<Change> changes(TargetChange change) {
    if (change.contents().isEmpty()) {
      return List.of();
    }
    DomainName owner = change.owner();
    List<ResourceRecordSet> held = new ArrayList<>(managed(owner));
    Set<RecordType> foreign = Route53Records.held(held).foreign().keySet();
    held.removeIf(set -> foreign.contains(TypeText.parse(set.typeAsString())));
    List<ResourceRecordSet> next = Route53Records.sets(owner, change.contents().get());
    List<Change> changes = new ArrayList<>();
    held.stream()
        .filter(set -> !isAmong(next, set))
        .forEach(set -> changes.add(change(ChangeAction.DELETE, set)));
    next.stream()
        .filter(set -> !isAmong(held, set))
        .forEach(set -> changes.add(change(ChangeAction.CREATE, set)));
    return changes;
  }

  private static boolean isAmong(List<ResourceRecordSet> sets, ResourceRecordSet set) {
    return sets.stream().anyMatch(other -> Route53Records.isSame(other, set));
  }

  /// Deletes a marker as it was read, and creates its successor: Route 53 refuses the batch if the
  /// marker has changed.
  List<Change> changes(MarkerChange change) {
    List<ResourceRecordSet> held = sets.getOrDefault(change.marker(), List.of());
    List<Change> changes = new ArrayList<>();
    held.forEach(set -> changes.add(change(ChangeAction.DELETE, set)));
    change
        .after()
        .ifPresent(after -> {
          ResourceRecordSet next =
              Route53Records.sets(change.marker(), RecordSets.of(after.held())).getFirst();
          changes.add(change(ChangeAction.CREATE, isAmong(held, next) ? renewed(next) : next));
        });
    return changes;
  }

  /// Compares the root marker, which exists as long as the zone is adopted.
  List<Change> requireAdoption() {
    DomainName first = Markers.root(name);
    return sets.getOrDefault(first, List.of()).stream()
        .flatMap(set ->
            Stream.of(change(ChangeAction.DELETE, set), change(ChangeAction.CREATE, renewed(set))))
        .toList();
  }

  /// The same marker with another TTL, so that a batch can require it without deleting and creating
  /// the same set.
  private static ResourceRecordSet renewed(ResourceRecordSet marker) {
    return marker.toBuilder()
        .ttl(marker.ttl() == Markers.TTL ? Markers.TTL + 1L : Markers.TTL)
        .build();
  }

  /// Notes changes that Route 53 has carried out.
  void apply(List<Change> changes, List<MarkerChange> replaced) {
    markers.apply(replaced);
    for (Change change : changes) {
      List<ResourceRecordSet> there = at(change.resourceRecordSet());
      if (change.action() == ChangeAction.DELETE) {
        there.remove(change.resourceRecordSet());
      } else {
        there.add(change.resourceRecordSet());
      }
    }
  }

  private static Change change(ChangeAction action, ResourceRecordSet set) {
    return Change.builder().action(action).resourceRecordSet(set).build();
  }
}
