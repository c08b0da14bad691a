package dev.holdfast.dns.update;

import dev.holdfast.dns.lookup.Lookup;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.xbill.DNS.Record;

/// A zone during the evaluation of one message: what its names held before, and what they hold
/// after the changes so far.
final class UpdatedZone {

  private final Zones zones;
  private final Zone zone;
  private final SortedMap<DomainName, RecordSets> contents = new TreeMap<>();
  private final List<String> ignored = new ArrayList<>();

  UpdatedZone(Zones zones, Zone zone) {
    this.zones = zones;
    this.zone = zone;
  }

  Zone zone() {
    return zone;
  }

  boolean isApex(DomainName owner) {
    return owner.equals(zone.name());
  }

  boolean isWithinAnother() {
    return zones.zoneAbove(zone.name()).isPresent();
  }

  /// The endpoint of this zone that `record` belongs to. At and below a zone cut it is the outer
  /// side, even if the store also has the inner zone.
  DomainName owner(Record record) {
    DomainName owner = DnsjavaRecords.name(record.getName());
    if (!owner.isWithin(zone.name())) {
      throw new UpdateRejectedException(
          Rcode.NOTZONE, "%s is not in the zone %s".formatted(owner, zone.name()));
    }
    return zones.nameIn(zone.name(), owner);
  }

  /// What `owner` holds, without the SOA.
  RecordSets contents(DomainName owner) {
    return contents.computeIfAbsent(owner, zone::contents);
  }

  Optional<RecordSet> find(DomainName owner, RecordType type) {
    RecordSets all = contents(owner);
    return type.equals(RecordType.SOA) && isApex(owner)
        ? Optional.of(Lookup.answer(zones, owner, type).answer().getFirst().set())
        : all.find(type);
  }

  void replace(DomainName owner, RecordSets after) {
    contents.put(owner, after);
  }

  void ignore(Record record, String reason) {
    ignored.add(
        "%s %s: %s"
            .formatted(
                DnsjavaRecords.name(record.getName()), RecordType.of(record.getType()), reason));
  }

  UpdateResult.Accepted result() {
    SortedMap<DomainName, RecordSets> changed = new TreeMap<>(contents);
    changed.entrySet().removeIf(one -> one.getValue().isIdenticalTo(zone.contents(one.getKey())));
    return new UpdateResult.Accepted(contents.keySet(), changed, ignored);
  }
}
