package dev.holdfast.zone;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.pcollections.TreePSet;

/// All zones, by apex in canonical order.
///
/// @param apexes derived from `byName`. It stays the same object until a zone is created or
///   deleted, so that a caller can check cheaply that a name is still in the same zone
/// @param aliases derived from what the zones hold
/// @param parentAliases likewise, for the names that a zone has within another zone. They are kept
///   apart, because no guard and no ALIAS follows them
/// @param hosts likewise
/// @param deleted what has to outlive deleted zones
public record Zones(
    SortedTable<DomainName, Zone> byName,
    TreePSet<DomainName> apexes,
    Aliases aliases,
    Aliases parentAliases,
    Hosts hosts,
    DeletedZones deleted) {

  public static final Zones NONE =
      new Zones(
          SortedTable.empty(),
          TreePSet.empty(),
          Aliases.NONE,
          Aliases.NONE,
          Hosts.NONE,
          DeletedZones.NONE);

  /// Zones read from somewhere: the aliases in them are looked up.
  public static Zones of(SortedTable<DomainName, Zone> byName) {
    Zones zones =
        new Zones(
            byName,
            TreePSet.from(byName.keySet()),
            Aliases.NONE,
            Aliases.NONE,
            Hosts.NONE,
            DeletedZones.NONE);
    Aliases aliases = Aliases.NONE;
    Aliases ofParents = Aliases.NONE;
    Hosts hosts = Hosts.NONE;
    for (Zone zone : byName.values()) {
      aliases = aliases.withAll(zone, zone.name(), zones);
      if (zones.hasZoneWithin(zone.name())) {
        ofParents = ofParents.withParentSide(zone, zone.name(), zones);
      }
      hosts = hosts.with(zone);
    }
    return new Zones(byName, zones.apexes, aliases, ofParents, hosts, DeletedZones.NONE);
  }

  private boolean hasZoneWithin(DomainName apex) {
    DomainName next = apexes.higher(apex);
    return next != null && next.isWithin(apex);
  }

  public Optional<Zone> find(DomainName apex) {
    return Optional.ofNullable(byName.get(apex));
  }

  /// The zone that answers for `owner`: the one with the longest apex at or above it. The side of
  /// an outer zone lies in that zone.
  public Optional<Zone> enclosing(DomainName owner) {
    if (owner.isOuterSide()) {
      return find(owner.outerZone());
    }
    // No zone lies between the one that is sought and `owner` but such as lie in it. So the nearest
    // one before `owner` is the one, or shares it as an ancestor.
    DomainName below = owner;
    while (true) {
      Zone nearest = byName.floor(below);
      if (nearest == null || owner.isWithin(nearest.name())) {
        return Optional.ofNullable(nearest);
      }
      below = owner.sharedAncestor(nearest.name());
    }
  }

  /// `owner` as it stands now.
  public NameState at(DomainName owner) {
    Optional<Zone> zone = enclosing(owner);
    return zone.isPresent()
        ? zone.get().at(owner.isOuterSide() ? nameIn(zone.get().name(), owner) : owner)
        : new NameState(owner, Optional.empty(), Optional.empty());
  }

  /// How to name `owner` as the zone at `apex` has it: with that zone only if another one answers
  /// for the name.
  public DomainName nameIn(DomainName apex, DomainName owner) {
    DomainName plain = owner.plain();
    return enclosing(plain).filter(zone -> zone.name().equals(apex)).isPresent()
        ? plain
        : plain.in(apex);
  }

  /// The endpoint that holds the record set of `type` at `owner`. A DS belongs to the zone above
  /// the cut (RFC 4035, section 2.4).
  public DomainName endpointOf(DomainName owner, RecordType type) {
    return type.equals(RecordType.DS) && byName.containsKey(owner)
        ? zoneAbove(owner).map(outer -> owner.in(outer.name())).orElse(owner)
        : owner;
  }

  /// The zone around the one at `apex`.
  public Optional<Zone> zoneAbove(DomainName apex) {
    return apex.parent().flatMap(this::enclosing);
  }

  /// What `owner` holds now; nothing for names that are unknown, retired, or in no zone.
  public RecordSets contents(DomainName owner) {
    return at(owner).contents();
  }

  public Collection<Zone> all() {
    return byName.values();
  }

  /// These zones with `changes` written, each of another endpoint as it stands here.
  public Zones with(Collection<EndpointUpdate> changes) {
    SortedMap<DomainName, List<EndpointUpdate>> byZone = new TreeMap<>();
    Aliases moved = aliases;
    Aliases ofParents = parentAliases;
    Hosts counted = hosts;
    for (EndpointUpdate change : changes) {
      byZone.computeIfAbsent(change.zone().name(), _ -> new ArrayList<>()).add(change);
      counted = counted.after(change);
      if (change.owner().isOuterSide()) {
        ofParents =
            ofParents.moved(
                change.owner(), change.before().endpoint(), Optional.of(change.after()));
      } else {
        moved =
            moved.moved(change.owner(), change.before().endpoint(), Optional.of(change.after()));
      }
    }
    SortedTable<DomainName, Zone> written = byName;
    for (Map.Entry<DomainName, List<EndpointUpdate>> zone : byZone.entrySet()) {
      zone.getValue().sort(Comparator.comparing(EndpointUpdate::owner));
      written = written.plus(zone.getKey(), written.get(zone.getKey()).with(zone.getValue()));
    }
    return new Zones(written, apexes, moved, ofParents, counted, deleted);
  }

  /// These zones with `zone` added, or in place of one that holds the same contents.
  public Zones with(Zone zone) {
    SortedTable<DomainName, Zone> written = byName.plus(zone.name(), zone);
    if (written.size() == byName.size()) {
      return new Zones(written, apexes, aliases, parentAliases, hosts, deleted);
    }
    Aliases left =
        enclosing(zone.name())
            .map(around -> aliases.withoutAll(around, zone.name(), this))
            .orElse(aliases);
    return new Zones(
            written, apexes.plus(zone.name()), left, parentAliases, hosts.with(zone), deleted)
        .withParentSidesAt(zone.name(), this);
  }

  /// Indexes the names again that change sides when the zone at `apex` is created or deleted.
  private Zones withParentSidesAt(DomainName apex, Zones before) {
    Aliases next = parentAliases;
    for (Zone zone : before.atAndAbove(apex)) {
      next = next.withoutParentSide(zone, apex, before);
    }
    for (Zone zone : atAndAbove(apex)) {
      next = next.withParentSide(zone, apex, this);
    }
    return new Zones(byName, apexes, aliases, next, hosts, deleted);
  }

  private List<Zone> atAndAbove(DomainName apex) {
    return Stream.concat(find(apex).stream(), zoneAbove(apex).stream()).toList();
  }

  /// These zones less the one of `apex`. Its names are those of the zone around it, if there is
  /// one, and what was live at them stays behind as a floor.
  ///
  /// @param last the last generation drawn
  public Zones without(DomainName apex, long last) {
    Aliases others = aliases.withoutAll(byName.get(apex), apex, this);
    Zones left =
        new Zones(
            byName.minus(apex),
            apexes.minus(apex),
            others,
            parentAliases,
            hosts.without(byName.get(apex)),
            deleted);
    return left.enclosing(apex)
        .map(around ->
            new Zones(
                left.byName.plus(around.name(), around.without(apex, last)),
                left.apexes,
                others.withAll(around, apex, left),
                parentAliases,
                left.hosts,
                deleted))
        .orElse(left)
        .withParentSidesAt(apex, this);
  }

  public Zones with(DeletedZones changed) {
    return new Zones(byName, apexes, aliases, parentAliases, hosts, changed);
  }
}
