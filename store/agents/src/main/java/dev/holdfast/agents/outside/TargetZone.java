package dev.holdfast.agents.outside;

import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// A zone as a target or the store holds it.
///
/// @param endpoints by owner; one that was retired is present without record sets
/// @param serial the serial number of the target's SOA; 0 where there is none
/// @param foreign by owner, the types that a target has in a form that Holdfast does not write,
///   such as an alias, with the reason. They stay as they are, and are not among the endpoints'
///   contents
/// @param markers empty for a zone of the store
public record TargetZone(
    DomainName name,
    SortedMap<DomainName, Endpoint> endpoints,
    long serial,
    SortedMap<DomainName, Map<RecordType, String>> foreign,
    Markers markers) {

  TargetZone(DomainName name, SortedMap<DomainName, Endpoint> endpoints, long serial) {
    this(name, endpoints, serial, Collections.emptySortedMap(), Markers.none(name));
  }

  /// What [#at] returns where there is no endpoint.
  static final Endpoint NOTHING = new Endpoint(0, RecordSets.NONE);

  /// @param generation 0 where a target has no valid marker, or the store has never had the
  ///   endpoint
  /// @param ownMarker a marker that an earlier version wrote for this endpoint alone
  public record Endpoint(long generation, RecordSets contents, Optional<RecordSet> ownMarker) {

    public Endpoint(long generation, RecordSets contents) {
      this(generation, contents, Optional.empty());
    }

    /// The records in one line.
    public String text() {
      return DnsRecords.text(contents);
    }
  }

  public Endpoint at(DomainName owner) {
    return endpoints.getOrDefault(owner, NOTHING);
  }

  /// Whether Holdfast writes this zone at the target. An earlier release's marker for the apex
  /// counts too.
  public boolean isAdopted() {
    return markers.isPresent() || at(name).ownMarker().isPresent();
  }

  /// Whether an earlier version has written markers here.
  boolean hasOwnMarkers() {
    return endpoints.values().stream().anyMatch(one -> one.ownMarker().isPresent());
  }

  /// The names of all markers, also those that an earlier version wrote for single endpoints.
  List<DomainName> markerNames() {
    List<DomainName> names = new ArrayList<>(markers.names());
    endpoints.forEach((owner, one) -> {
      if (one.ownMarker().isPresent()) {
        names.add(EndpointMarker.of(owner, name).orElseThrow());
      }
    });
    return names;
  }

  /// This zone with no other endpoints than `owners`.
  TargetZone only(Set<DomainName> owners) {
    SortedMap<DomainName, Endpoint> some = new TreeMap<>();
    for (DomainName owner : owners) {
      Endpoint endpoint = endpoints.get(owner);
      if (endpoint != null) {
        some.put(owner, endpoint);
      }
    }
    return new TargetZone(name, some, serial, foreign, markers);
  }

  /// The part of the contents in the store that Holdfast can write at the target.
  Endpoint writable(DomainName owner, Endpoint live) {
    if (!foreign.containsKey(owner)) {
      return live;
    }
    RecordSets contents = live.contents();
    for (RecordType type : foreign.get(owner).keySet()) {
      contents = contents.without(type);
    }
    return new Endpoint(live.generation(), contents);
  }

  /// One line for each record set of `store` that Holdfast cannot write to this zone.
  List<String> unwritable(TargetZone store) {
    List<String> lines = new ArrayList<>();
    foreign.forEach((owner, types) ->
        types.forEach((type, reason) -> {
          if (store.at(owner).contents().has(type)) {
            lines.add(
                "%s at %s stays as it is: %s. To have the store's records, delete it at the provider."
                    .formatted(TypeText.print(type), owner, reason));
          }
        }));
    return lines;
  }
}
