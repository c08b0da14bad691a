package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ListResourceRecordSetsResponse;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/// Amazon Route 53. A change batch deletes the exact marker and records that were read, and creates
/// the new ones; Route 53 carries out all of it or nothing.
public final class Route53Target implements Target {

  /// The changes of record sets in one turn. At the rate that Route 53 allows, they take 2 s.
  private static final int CHANGES_A_TURN = 200;

  /// How many markers one request deletes. Each has up to 1 000 characters, plus quotes.
  private static final int MARKERS_A_REQUEST = 25;

  private final String name;
  private final Route53Service service;
  private final HostedZones hosted;
  private final RequestRate.Clock clock;
  private final Map<DomainName, Route53Zone> zones = new HashMap<>();
  private final Map<DomainName, Route53Propagation> propagations = new HashMap<>();

  /// @param ids the IDs of the chosen hosted zones, if the account has several with one name
  public Route53Target(String name, Route53Client client, Map<DomainName, String> ids) {
    this(name, client, ids, RequestRate.Clock.SYSTEM);
  }

  Route53Target(
      String name, Route53Client client, Map<DomainName, String> ids, RequestRate.Clock clock) {
    this.name = name;
    this.clock = clock;
    this.service = new Route53Service(toString(), client, clock);
    this.hosted = new HostedZones(toString(), service, ids);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public RecordSets expressible(RecordSets contents) {
    return Route53Records.expressible(contents);
  }

  /// Tries to delete a marker that does not exist, which the service must refuse.
  @Override
  public void requireFence(DomainName zone) {
    DomainName probe = EndpointMarker.of(DomainName.of("_probe." + zone), zone).orElseThrow();
    List<ResourceRecordSet> absent =
        Route53Records.sets(probe, RecordSets.of(MarkerText.recordSet("absent")));
    Route53Zone pretended = new Route53Zone(zone, hosted.id(zone), absent);
    if (!delete(pretended, List.of(probe))) {
      return;
    }
    throw TargetException.refused(
        toString(), zone, "the service does not compare what a change batch deletes.");
  }

  @Override
  public TargetZone read(DomainName zone) {
    try {
      Route53Zone read = new Route53Zone(zone, hosted.id(zone), sets(zone));
      zones.put(zone, read);
      return read.view();
    } catch (TargetException refusal) {
      hosted.forget(zone);
      throw refusal;
    }
  }

  private List<ResourceRecordSet> sets(DomainName zone) {
    String id = hosted.id(zone);
    ListResourceRecordSetsResponse page =
        service.call(zone, client -> client.listResourceRecordSets(all -> all.hostedZoneId(id)));
    List<ResourceRecordSet> sets = new ArrayList<>(page.resourceRecordSets());
    while (page.isTruncated()) {
      ListResourceRecordSetsResponse last = page;
      page =
          service.call(
              zone,
              client ->
                  client.listResourceRecordSets(next ->
                      next.hostedZoneId(id)
                          .startRecordName(last.nextRecordName())
                          .startRecordType(last.nextRecordType())
                          .startRecordIdentifier(last.nextRecordIdentifier())));
      sets.addAll(page.resourceRecordSets());
    }
    return sets;
  }

  /// Returns the local copy, unless a batch was overtaken. An outdated copy is safe, because Route
  /// 53 refuses any batch that is based on it.
  @Override
  public TargetZone refresh(TargetZone earlier) {
    Route53Zone read = zones.get(earlier.name());
    return read == null ? read(earlier.name()) : read.view();
  }

  @Override
  public Result write(DomainName zone, List<TargetChange> changes) {
    Route53Zone read = zones.get(zone);
    Result result = write(read).write(changes);
    if (result.overtaken()) {
      zones.remove(zone);
    }
    return result;
  }

  @Override
  public boolean limitsChanges() {
    return true;
  }

  @Override
  public List<TargetChange> turn(DomainName zone, List<TargetChange> changes) {
    Route53Zone read = zones.get(zone);
    int count = 0;
    for (int cost = 0; count < changes.size() && cost < CHANGES_A_TURN; count++) {
      cost += Math.max(1, read.changes(changes.get(count)).size());
    }
    return changes.subList(0, count);
  }

  private Route53Write write(Route53Zone zone) {
    DomainName name = zone.markers().zone();
    return new Route53Write(service, name, zone, propagation(name));
  }

  /// Deletes the root markers first, because no enactor writes without them, and then all others.
  @Override
  public boolean release(TargetZone held) {
    Route53Zone read = zones.remove(held.name());
    List<DomainName> names = held.markerNames();
    for (int from = 0; from < names.size(); from += MARKERS_A_REQUEST) {
      int to = Math.min(names.size(), from + MARKERS_A_REQUEST);
      if (!delete(read, names.subList(from, to))) {
        return false;
      }
    }
    return true;
  }

  /// @return false if one of the markers has changed since it was read, so that all are still there
  private boolean delete(Route53Zone zone, List<DomainName> markers) {
    List<Change> changes =
        markers.stream()
            .flatMap(marker ->
                zone.changes(new MarkerChange(marker, Optional.empty(), Optional.empty())).stream())
            .toList();
    return write(zone).request(changes).isPresent();
  }

  private Route53Propagation propagation(DomainName zone) {
    return propagations.computeIfAbsent(zone, _ -> new Route53Propagation(service, zone, clock));
  }

  @Override
  public boolean answersAtOnce() {
    return false;
  }

  @Override
  public List<Served> served(DomainName zone) {
    return propagation(zone).served();
  }

  @Override
  public Set<DomainName> underWay(DomainName zone) {
    return propagation(zone).owners();
  }

  @Override
  public String toString() {
    return name + " (Route 53)";
  }
}
