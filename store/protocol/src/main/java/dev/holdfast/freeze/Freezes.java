package dev.holdfast.freeze;

import dev.holdfast.access.Area;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.record.DomainName;
import java.util.Optional;

/// All freezes in force. A name or zone can be frozen before it exists.
///
/// @param store the freeze of the whole store
/// @param zones by apex
/// @param endpoints by owner name
public record Freezes(
    Optional<Change> store,
    SortedTable<DomainName, ZoneFreeze> zones,
    SortedTable<DomainName, Change> endpoints) {

  public static final Freezes NONE =
      new Freezes(Optional.empty(), SortedTable.empty(), SortedTable.empty());

  public Optional<Freeze> ofStore() {
    return store.map(by -> new Freeze(Area.store(), by));
  }

  public Optional<Freeze> ofZone(DomainName apex) {
    return Optional.ofNullable(zones.get(apex))
        .map(freeze -> new Freeze(Area.zone(apex), freeze.by()));
  }

  public Optional<Freeze> ofEndpoint(DomainName owner) {
    return Optional.ofNullable(endpoints.get(owner))
        .map(by -> new Freeze(new Area.Name(owner), by));
  }

  /// The freeze that holds `owner` in the zone at `apex`, the nearest first.
  public Optional<Freeze> holding(DomainName apex, DomainName owner) {
    return ofEndpoint(owner).or(() -> ofZone(apex)).or(this::ofStore);
  }

  /// The nearest freeze that stops even failover and operators at `owner`.
  public Optional<Freeze> stoppingAll(DomainName apex, DomainName owner) {
    return ofEndpoint(owner)
        .filter(it -> !it.isOfRollBack())
        .or(() -> ofZone(apex))
        .or(this::ofStore);
  }

  /// The first frozen name at or below `apex` in canonical order.
  public Optional<Freeze> firstWithin(DomainName apex) {
    return endpoints.tailMap(apex, true).keySet().stream()
        .findFirst()
        .filter(it -> it.isWithin(apex))
        .flatMap(this::ofEndpoint);
  }

  public Freezes withStore(Optional<Change> by) {
    return new Freezes(by, zones, endpoints);
  }

  public Freezes withZone(DomainName apex, ZoneFreeze freeze) {
    return new Freezes(store, zones.plus(apex, freeze), endpoints);
  }

  public Freezes withoutZone(DomainName apex) {
    return new Freezes(store, zones.minus(apex), endpoints);
  }

  public Freezes withEndpoint(DomainName owner, Change by) {
    return new Freezes(store, zones, endpoints.plus(owner, by));
  }

  public Freezes withoutEndpoint(DomainName owner) {
    return new Freezes(store, zones, endpoints.minus(owner));
  }
}
