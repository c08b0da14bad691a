package dev.holdfast.agents.outside;

import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.ZoneTransferIn.ZoneTransferHandler;

/// Collects the records of a zone transfer, which has either the whole zone (AXFR) or the changes
/// to an earlier copy (IXFR), and separates the markers from the other records.
final class ZoneTransfer implements ZoneTransferHandler {

  private final DomainName zone;
  private final DomainName endpointMarkers;
  private final DomainName markers;
  private final Map<DomainName, Records> changed = new HashMap<>();
  private final Map<DomainName, List<Record>> changedMarkers = new HashMap<>();

  /// Processing is deferred to the end of the transfer, because Knot aborts a transfer whose
  /// receiver pauses for 0.5 s.
  private final List<Runnable> received = new ArrayList<>();

  private TargetZone earlier;
  private long serial;
  private boolean deleting;
  private boolean consistent = true;

  /// The records of one endpoint.
  private record Records(List<Record> contents, List<Record> ownMarker) {}

  private ZoneTransfer(TargetZone earlier) {
    this.zone = earlier.name();
    this.endpointMarkers = EndpointMarker.root(zone);
    this.markers = Markers.root(zone);
    this.earlier = earlier;
    this.serial = earlier.serial();
  }

  static ZoneTransfer whole(DomainName zone) {
    return new ZoneTransfer(new TargetZone(zone, new TreeMap<>(), 0));
  }

  static ZoneTransfer since(TargetZone earlier) {
    return new ZoneTransfer(earlier);
  }

  /// Also called where a server answers a request for the changes with the whole zone.
  @Override
  public void startAXFR() {
    received.add(() -> earlier = new TargetZone(zone, new TreeMap<>(), 0));
  }

  @Override
  public void startIXFR() {}

  @Override
  public void startIXFRDeletes(Record soa) {
    received.add(() -> deleting = true);
  }

  @Override
  public void startIXFRAdds(Record soa) {
    received.add(() -> {
      deleting = false;
      serial = ((SOARecord) soa).getSerial();
    });
  }

  @Override
  public void handleRecord(Record record) {
    received.add(() -> add(record));
  }

  private void add(Record record) {
    DomainName owner = DnsjavaRecords.name(record.getName());
    if (owner.isWithin(markers)) {
      if (record instanceof TXTRecord) {
        change(marker(owner), record);
      }
    } else if (owner.isWithin(endpointMarkers)) {
      if (record instanceof TXTRecord) {
        change(at(EndpointMarker.endpoint(owner, zone)).ownMarker(), record);
      }
    } else if (DnsRecords.isManaged(record.getType(), owner.equals(zone))) {
      change(at(owner).contents(), record);
    } else if (record instanceof SOARecord soa) {
      serial = soa.getSerial();
    }
  }

  private Records at(DomainName owner) {
    return changed.computeIfAbsent(
        owner,
        _ -> {
          Endpoint before = earlier.at(owner);
          return new Records(
              DnsjavaRecords.records(owner, before.contents()), records(owner, before.ownMarker()));
        });
  }

  private List<Record> marker(DomainName name) {
    return changedMarkers.computeIfAbsent(name, _ -> records(name, earlier.markers().held(name)));
  }

  private static List<Record> records(DomainName owner, Optional<RecordSet> set) {
    return set.map(one -> DnsjavaRecords.records(owner, one)).orElseGet(ArrayList::new);
  }

  private void change(List<Record> records, Record record) {
    if (deleting) {
      consistent &= records.removeIf(other -> DnsjavaRecords.isSame(other, record));
    } else {
      records.add(record);
    }
  }

  /// The zone after the transfer; empty if the changes do not fit the earlier copy.
  Optional<TargetZone> result() {
    received.forEach(Runnable::run);
    if (!consistent) {
      return Optional.empty();
    }
    Markers next = earlier.markers().copy();
    Set<DomainName> owners = new HashSet<>(changed.keySet());
    changedMarkers.forEach((name, records) -> owners.addAll(next.put(name, set(records))));
    SortedMap<DomainName, Endpoint> endpoints =
        owners.isEmpty() ? earlier.endpoints() : new TreeMap<>(earlier.endpoints());
    for (DomainName owner : owners) {
      Endpoint endpoint = endpoint(owner, next);
      if (endpoint.equals(TargetZone.NOTHING)) {
        endpoints.remove(owner);
      } else {
        endpoints.put(owner, endpoint);
      }
    }
    return Optional.of(new TargetZone(zone, endpoints, serial, Collections.emptySortedMap(), next));
  }

  private Endpoint endpoint(DomainName owner, Markers next) {
    Records records = changed.get(owner);
    if (records == null) {
      Endpoint before = earlier.at(owner);
      return next.endpoint(owner, before.contents(), before.ownMarker());
    }
    return next.endpoint(
        owner, DnsjavaRecords.contents(records.contents()), set(records.ownMarker()));
  }

  private static Optional<RecordSet> set(List<Record> records) {
    return DnsjavaRecords.contents(records).asList().stream().findFirst();
  }
}
