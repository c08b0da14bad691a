package dev.holdfast.zone;

import dev.holdfast.collection.NearbyLookup;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.guard.BudgetUsage;
import dev.holdfast.guard.Retirement;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.signing.Signing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One version of a zone.
///
/// @param name the apex
/// @param serial the SOA serial of this version
/// @param floor the fence of names not in `endpoints`: no generation up to this one may become live
///   at them. A zone starts with a floor that covers all that was ever live at its names before, so
///   deleting and re-creating a zone cannot let an old plan back in
/// @param floorsBelow higher floors for names that belonged to a deleted zone within this one
/// @param endpoints by owner name in canonical order, retired ones included
/// @param answering how many of them hold something now
/// @param spent what recent changes have taken from the budget of `max-endpoints-changed`
/// @param rollOut the latest one; absent unless the zone has a rollout policy
public record Zone(
    DomainName name,
    Soa soa,
    Serial serial,
    long floor,
    FloorsBelow floorsBelow,
    ZoneSettings settings,
    SortedTable<DomainName, Endpoint> endpoints,
    int answering,
    BudgetUsage spent,
    Sweep sweep,
    Optional<RollOut> rollOut) {

  private static final Predicate<Endpoint> ANSWERS = endpoint -> !endpoint.isRetired();

  /// A zone without a rollout.
  public Zone(
      DomainName name,
      Soa soa,
      Serial serial,
      long floor,
      FloorsBelow floorsBelow,
      ZoneSettings settings,
      SortedTable<DomainName, Endpoint> endpoints,
      int answering,
      BudgetUsage spent,
      Sweep sweep) {
    this(
        name,
        soa,
        serial,
        floor,
        floorsBelow,
        settings,
        endpoints,
        answering,
        spent,
        sweep,
        Optional.empty());
  }

  public static Zone create(DomainName name, Soa soa, long floor) {
    return create(name, soa, floor, FloorsBelow.NONE);
  }

  public static Zone create(DomainName name, Soa soa, long floor, FloorsBelow floorsBelow) {
    return of(
        name, soa, Serial.FIRST, floor, floorsBelow, ZoneSettings.DEFAULT, SortedTable.empty());
  }

  /// A zone that holds `endpoints`.
  public static Zone of(
      DomainName name,
      Soa soa,
      Serial serial,
      long floor,
      FloorsBelow floorsBelow,
      ZoneSettings settings,
      SortedTable<DomainName, Endpoint> endpoints) {
    long answering = endpoints.values().stream().filter(e -> !e.isRetired()).count();
    return new Zone(
        name,
        soa,
        serial,
        floor,
        floorsBelow,
        settings,
        endpoints,
        Math.toIntExact(answering),
        BudgetUsage.NONE,
        Sweep.NEVER);
  }

  /// Present if the nodes sign this zone.
  public Optional<Signing> signing() {
    return settings.signing();
  }

  /// Whether the zone has the guard `max-endpoints-changed`.
  public boolean limitsChanges() {
    return settings.guards().maxEndpointsChangedPercent().isPresent();
  }

  /// Whether plans change the zone in stages.
  public boolean isStaged() {
    return settings.rollOutPolicy().isPresent();
  }

  /// Whether the store counts how much each sealed plan would change here.
  public boolean countsPlans() {
    return limitsChanges() || isStaged();
  }

  /// The permission with the longest suffix that covers `owner`. None covers the apex, or the
  /// delegation of another zone of the store.
  public Optional<Retirement> retirementAt(DomainName owner) {
    return owner.equals(name) || owner.isOuterSide()
        ? Optional.empty()
        : settings.retirements().reversed().stream()
            .filter(it -> owner.isWithin(it.suffix()))
            .findFirst();
  }

  /// How many deleted names the zone remembers.
  public int deleted() {
    return endpoints.size() - answering;
  }

  public Optional<Endpoint> endpoint(DomainName owner) {
    return Optional.ofNullable(endpoints.get(owner.plain()));
  }

  /// What `owner` answers now; nothing for names that are unknown or retired.
  public RecordSets contents(DomainName owner) {
    Endpoint endpoint = endpoints.get(owner.plain());
    return endpoint == null ? RecordSets.NONE : endpoint.live().contents();
  }

  /// The names below `owner` that hold something now, in canonical order.
  public Stream<DomainName> answeringBelow(DomainName owner) {
    return endpoints.tailMap(owner, false).entrySet().stream()
        .takeWhile(entry -> entry.getKey().isBelow(owner))
        .filter(entry -> !entry.getValue().isRetired())
        .map(Map.Entry::getKey);
  }

  /// Whether `name` exists, even if only as the parent of other names. No wildcard answers for such
  /// a name (RFC 4592, section 2.2.2).
  public boolean exists(DomainName name) {
    return firstAnswering(name).isPresent();
  }

  /// The first name at or below `name` that holds something now.
  public Optional<Map.Entry<DomainName, Endpoint>> firstAnswering(DomainName name) {
    return endpoints.firstFrom(name, ANSWERS).filter(entry -> entry.getKey().isWithin(name));
  }

  /// `owner`, which lies in this zone, as it stands here.
  public NameState at(DomainName owner) {
    return new NameState(owner, Optional.of(this), endpoint(owner));
  }

  /// The generation that a change of `owner` must exceed.
  public long generationAt(DomainName owner) {
    return generationAt(owner, endpoint(owner));
  }

  /// The generation that a change must exceed at `owner`, where `endpoint` stands now, or none.
  long generationAt(DomainName owner, Optional<Endpoint> endpoint) {
    long known = endpoint.isEmpty() ? floor : endpoint.get().live().fence();
    return Math.max(known, floorsBelow.at(owner));
  }

  /// The generation that whatever becomes live at `owner` must exceed, known there or not.
  public long floorAt(DomainName owner) {
    return Math.max(floor, floorsBelow.at(owner));
  }

  /// This zone with `next` live at `owner`. The serial stays: see [#nextVersion].
  ///
  /// @throws IllegalStateException if that would take the endpoint backwards
  public Zone enact(DomainName owner, Live next) {
    return with(List.of(at(owner).enact(next)));
  }

  /// What an endpoint of this zone becomes with `next` live.
  Endpoint enact(NameState current, Live next) {
    requireAboveFloor(current.owner(), next.fence());
    return current.endpoint().isPresent()
        ? current.endpoint().get().enact(next, settings.historyLimit())
        : Endpoint.first(next);
  }

  /// What an endpoint of this zone becomes when what it holds is live under `generation` too.
  Endpoint keep(NameState current, long generation, Change change) {
    requireAboveFloor(current.owner(), generation);
    return current
        .endpoint()
        .map(endpoint -> endpoint.keep(generation))
        .orElseGet(() -> Endpoint.first(new Live(generation, RecordSets.NONE, change)));
  }

  private void requireAboveFloor(DomainName owner, long generation) {
    long above = floorAt(owner);
    if (generation <= above) {
      throw new IllegalStateException(
          "generation %d at %s is not above the floor %d there"
              .formatted(generation, owner, above));
    }
  }

  /// Writes changes that were computed from the present endpoints of this zone.
  ///
  /// @param changes by owner, none twice
  /// @throws IllegalStateException if an endpoint has changed since its update was computed,
  ///   because the update was then checked against an outdated fence
  Zone with(List<EndpointUpdate> changes) {
    int more = 0;
    NearbyLookup<DomainName, Endpoint> present = new NearbyLookup<>(endpoints);
    for (EndpointUpdate change : changes) {
      if (present.get(change.owner().plain()) != change.before().endpoint().orElse(null)) {
        throw new IllegalStateException(
            change.owner() + " has changed since this change was checked");
      }
      more += change.answering();
    }
    return with(written(changes), answering + more);
  }

  private Zone with(SortedTable<DomainName, Endpoint> changed, int nowAnswering) {
    return edited(it -> {
      it.endpoints = changed;
      it.answering = nowAnswering;
    });
  }

  private SortedTable<DomainName, Endpoint> written(List<EndpointUpdate> changes) {
    if (changes.size() == 1) {
      return endpoints.plus(changes.getFirst().owner().plain(), changes.getFirst().after());
    }
    return endpoints.plusAll(
        changes.stream().map(change -> change.owner().plain()).toList(),
        changes.stream().map(EndpointUpdate::after).toList());
  }

  public Zone with(ZoneSettings changed) {
    return edited(it -> it.settings = changed);
  }

  public Zone with(BudgetUsage changed) {
    return edited(it -> it.spent = changed);
  }

  public Zone with(Sweep changed) {
    return edited(it -> it.sweep = changed);
  }

  public Zone with(Optional<RollOut> changed) {
    return edited(it -> it.rollOut = changed);
  }

  /// This zone without some of its deleted names. Their fence falls back to the floor.
  public Zone forgetting(List<DomainName> deleted) {
    SortedTable<DomainName, Endpoint> left = endpoints;
    for (DomainName owner : deleted) {
      if (!left.get(owner).isRetired()) {
        throw new IllegalStateException(owner + " answers, and cannot be forgotten");
      }
      left = left.minus(owner);
    }
    return with(left, answering);
  }

  public Zone with(Serial changed) {
    return edited(it -> it.serial = changed);
  }

  public Zone withSoa(Soa changed) {
    return edited(it -> it.soa = changed);
  }

  /// This zone once another within it is deleted, whose names are its own again.
  ///
  /// @param last the last generation drawn by then
  Zone without(DomainName apex, long last) {
    return edited(it -> it.floorsBelow = floorsBelow.with(apex, last));
  }

  /// This zone with its serial moved forward: done once per accepted change, however many endpoints
  /// it touched.
  public Zone nextVersion() {
    return with(serial.next());
  }

  private Zone edited(Consumer<Builder> edit) {
    Builder builder = new Builder(this);
    edit.accept(builder);
    return builder.build();
  }

  /// A mutable copy, so that a method names only the components that it changes.
  private static final class Builder {
    DomainName name;
    Soa soa;
    Serial serial;
    long floor;
    FloorsBelow floorsBelow;
    ZoneSettings settings;
    SortedTable<DomainName, Endpoint> endpoints;
    int answering;
    BudgetUsage spent;
    Sweep sweep;
    Optional<RollOut> rollOut;

    Builder(Zone zone) {
      name = zone.name;
      soa = zone.soa;
      serial = zone.serial;
      floor = zone.floor;
      floorsBelow = zone.floorsBelow;
      settings = zone.settings;
      endpoints = zone.endpoints;
      answering = zone.answering;
      spent = zone.spent;
      sweep = zone.sweep;
      rollOut = zone.rollOut;
    }

    Zone build() {
      return new Zone(
          name,
          soa,
          serial,
          floor,
          floorsBelow,
          settings,
          endpoints,
          answering,
          spent,
          sweep,
          rollOut);
    }
  }
}
