package dev.holdfast.agents.outside;

import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.ZoneExport;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.ExportZoneRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.LiveEndpoint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Reads the live contents of a zone from the store, in the form that a target must hold.
final class StoreReader {

  private final HoldfastClient client;
  private final Target target;
  private final DomainName zone;
  private final String zoneName;
  private final DomainName markers;
  private final Set<DomainName> forgotten = new HashSet<>();
  private boolean isSigned;

  StoreReader(HoldfastClient client, Target target, DomainName zone) {
    this.client = client;
    this.target = target;
    this.zone = zone;
    this.zoneName = zone.toString();
    this.markers = EndpointMarker.root(zone);
  }

  DomainName zone() {
    return zone;
  }

  /// The whole zone.
  ///
  /// @param held the target's zone, which must have been read before this call. In that order, the
  ///   store's state is never older than what another enactor has written to the target
  TargetZone readAfter(TargetZone held) {
    SortedMap<DomainName, Endpoint> endpoints = new TreeMap<>();
    ExportZoneRequest request = ExportZoneRequest.newBuilder().setName(zoneName).build();
    try (ZoneExport export = client.zones().export(request)) {
      export.forEachRemaining(
          endpoint -> add(DomainName.of(endpoint.getName()), endpoint, endpoints));
      addDeleted(held, export, endpoints);
      isSigned = export.zone().getSigned();
    }
    return new TargetZone(zone, endpoints, 0);
  }

  /// Adds the endpoints that Holdfast has written to the target, and that the export lacks.
  private void addDeleted(
      TargetZone held, ZoneExport export, SortedMap<DomainName, Endpoint> endpoints) {
    List<DomainName> retired =
        held.endpoints().entrySet().stream()
            .filter(one -> one.getValue().generation() > 0)
            .map(Map.Entry::getKey)
            .filter(owner -> !endpoints.containsKey(owner))
            .toList();
    read(retired, endpoints);
    forgotten.clear();
    for (DomainName owner : retired) {
      Endpoint left = held.at(owner);
      if (!endpoints.containsKey(owner)
          && !left.contents().isEmpty()
          && export.hasForgotten(left.generation())) {
        // The deletion had at least the next generation. That generation changes the marker, which
        // stops late enactors, and is below the generation of any later write.
        endpoints.put(owner, new Endpoint(left.generation() + 1, RecordSets.NONE));
        forgotten.add(owner);
      }
    }
  }

  /// Whether the last read found that the store has deleted and then forgotten `owner`.
  boolean hasForgotten(DomainName owner) {
    return forgotten.contains(owner);
  }

  /// Whether the nodes signed the zone when it was last read as a whole, and the operator has not
  /// declared that targets need no signatures.
  boolean needsSignatures() {
    return isSigned
        && !client
            .signing()
            .read(GetSigningRequest.newBuilder().setZone(zoneName).build())
            .getSigning()
            .getSettings()
            .getIgnoreTargets();
  }

  /// The endpoints that a watch has reported as `changed`. An endpoint is read from the store again
  /// if the report may be outdated: if the target has a newer generation, or other records for the
  /// same one, or if the report has no records, because the zone may have been deleted.
  TargetZone readAfter(TargetZone held, Map<DomainName, LiveEndpoint> changed) {
    SortedMap<DomainName, Endpoint> endpoints = new TreeMap<>();
    forgotten.clear();
    changed.forEach((owner, sent) -> add(owner, sent, endpoints));
    List<DomainName> unclear =
        changed.keySet().stream()
            .filter(owner -> !isCurrent(held.at(owner), endpoints.get(owner)))
            .toList();
    endpoints.keySet().removeAll(unclear);
    read(unclear, endpoints);
    return new TargetZone(zone, endpoints, 0);
  }

  private static boolean isCurrent(Endpoint held, Endpoint sent) {
    return sent != null
        && !sent.contents().isEmpty()
        && (sent.generation() > held.generation() || sent.equals(held));
  }

  /// Reads with several calls in parallel. With thousands of names, the nodes and this process
  /// would otherwise wait for each other in turn.
  private void read(List<DomainName> owners, SortedMap<DomainName, Endpoint> endpoints) {
    int calls = Math.ceilDiv(owners.size(), Limits.NAMES_PER_CALL);
    IntStream.range(0, calls)
        .parallel()
        .mapToObj(call -> read(owners, call * Limits.NAMES_PER_CALL))
        .toList()
        .forEach(endpoints::putAll);
  }

  private SortedMap<DomainName, Endpoint> read(List<DomainName> owners, int from) {
    int to = Math.min(owners.size(), from + Limits.NAMES_PER_CALL);
    List<String> names = owners.subList(from, to).stream().map(DomainName::toString).toList();
    SortedMap<DomainName, Endpoint> endpoints = new TreeMap<>();
    List<String> cut = new ArrayList<>();
    for (LiveEndpoint endpoint : live(names)) {
      DomainName owner = DomainName.of(endpoint.getName());
      if (DomainName.of(endpoint.getZone()).isBelow(zone)) {
        cut.add(owner.in(zone).toString());
      }
      add(owner, endpoint, endpoints);
    }
    if (!cut.isEmpty()) {
      live(cut)
          .forEach(endpoint ->
              add(DomainName.ofEndpoint(endpoint.getName()).plain(), endpoint, endpoints));
    }
    return endpoints;
  }

  private List<LiveEndpoint> live(List<String> names) {
    return client
        .recordSets()
        .read(GetRecordSetsRequest.newBuilder().addAllNames(names).build())
        .getEndpointsList();
  }

  private void add(
      DomainName owner, LiveEndpoint endpoint, SortedMap<DomainName, Endpoint> endpoints) {
    if (endpoint.getZone().equals(zoneName) && !owner.isWithin(markers)) {
      endpoints.put(owner, new Endpoint(endpoint.getGeneration(), contents(owner, endpoint)));
    }
  }

  RecordSets contents(DomainName owner, LiveEndpoint endpoint) {
    RecordSets contents =
        RecordSets.of(endpoint.getRecordSetsList().stream().map(StoreReader::recordSet).toList());
    return target.expressible(DnsRecords.managed(owner, zone, contents));
  }

  /// External providers get only the default rule, and one target of a CNAME.
  private static RecordSet recordSet(dev.holdfast.v1.RecordSet set) {
    RecordSet defaultVariant = RecordSetMessages.recordSet(Field.FROM_NODE, set).variant(0);
    return defaultVariant.type().isAddress() ? defaultVariant : defaultVariant.flattened();
  }
}
