package dev.holdfast.dns.update;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;

/// The changes of an UPDATE (RFC 2136, section 3.4).
final class RecordChanges {

  private RecordChanges() {}

  /// Checks the form of a change before any of them is carried out (section 3.4.1).
  static void checkForm(UpdatedZone zone, Record change) {
    zone.owner(change);
    boolean wellFormed =
        switch (change.getDClass()) {
          case DClass.IN -> !isMeta(change.getType());
          case DClass.ANY ->
              change.getTTL() == 0
                  && change.rdataToWireCanonical().length == 0
                  && (change.getType() == Type.ANY || !isMeta(change.getType()));
          case DClass.NONE -> change.getTTL() == 0 && !isMeta(change.getType());
          default -> false;
        };
    if (!wellFormed) {
      throw new UpdateRejectedException(
          Rcode.FORMERR,
          "the change of %s %s is malformed"
              .formatted(change.getName(), Type.string(change.getType())));
    }
  }

  private static boolean isMeta(int type) {
    return type == 0 || RecordType.of(type).isMeta();
  }

  /// The type of `record`, which must be one that a record set can have.
  static RecordType dataType(Record record) {
    if (isMeta(record.getType())) {
      throw new UpdateRejectedException(
          Rcode.FORMERR,
          "no record has the type %s of %s"
              .formatted(Type.string(record.getType()), record.getName()));
    }
    return RecordType.of(record.getType());
  }

  static void apply(UpdatedZone zone, Record change) {
    DomainName owner = zone.owner(change);
    switch (change.getDClass()) {
      case DClass.IN -> add(zone, owner, change);
      case DClass.ANY -> deleteSets(zone, owner, change);
      default -> deleteRecord(zone, owner, change);
    }
  }

  private static void add(UpdatedZone zone, DomainName owner, Record change) {
    RecordType type = RecordType.of(change.getType());
    RecordSets before = zone.contents(owner);
    if (type.equals(RecordType.SOA)) {
      checkSerial(zone, owner, change);
      zone.ignore(change, "the store maintains the SOA");
      return;
    }
    if (type.equals(RecordType.DS) && zone.isApex(owner) && zone.isWithinAnother()) {
      zone.ignore(change, "it belongs to the zone above");
      return;
    }
    RecordSet set = with(before.find(type), type, change);
    if (type.equals(RecordType.CNAME) && !isAlone(before)) {
      zone.ignore(change, "the name has other records");
    } else if (before.has(RecordType.CNAME) && !isAlone(RecordSets.of(set))) {
      zone.ignore(change, "the name has a CNAME");
    } else {
      zone.replace(owner, before.with(set));
    }
  }

  /// An SOA with a newer serial would replace the zone's, which an UPDATE cannot do here.
  private static void checkSerial(UpdatedZone zone, DomainName owner, Record change) {
    if (change instanceof SOARecord soa
        && zone.isApex(owner)
        && Serial.of(soa.getSerial()).isAfter(zone.zone().serial())) {
      throw new UpdateRejectedException(
          Rcode.REFUSED, "an UPDATE cannot change the SOA; use 'holdfast zone import'");
    }
  }

  /// Whether a CNAME can be beside these record sets.
  private static boolean isAlone(RecordSets contents) {
    return contents.asList().stream()
        .map(RecordSet::type)
        .allMatch(type ->
            type.equals(RecordType.CNAME)
                || type.equals(RecordType.RRSIG)
                || type.equals(RecordType.NSEC));
  }

  /// The set with a record added. All records of a set have one TTL (RFC 2181, section 5.2): that
  /// of the newest.
  private static RecordSet with(Optional<RecordSet> before, RecordType type, Record change) {
    int ttl = (int) change.getTTL();
    Rdata value = DnsjavaRecords.validRdata(type, change);
    if (before.isEmpty() || type.equals(RecordType.CNAME) || type.equals(RecordType.DNAME)) {
      return RecordSet.of(type, ttl, value);
    }
    RecordSet set = before.get();
    if (set.rdata().contains(value)) {
      return set.withValues(it -> it.equals(value) ? value : it).withTtl(ttl);
    }
    refuseVariants(set, change);
    if (set.isWeighted()) {
      throw new UpdateRejectedException(
          Rcode.REFUSED,
          "%s %s has weights, which an UPDATE cannot give to a new address; use 'holdfast records put'"
              .formatted(change.getName(), type));
    }
    List<Rdata> values = new ArrayList<>(set.rdata());
    values.add(value);
    return new RecordSet(type, ttl, values);
  }

  /// An UPDATE cannot say which variant it means.
  private static void refuseVariants(RecordSet set, Record change) {
    if (set.hasVariants()) {
      throw new UpdateRejectedException(
          Rcode.REFUSED,
          "%s %s has variants, which an UPDATE cannot change; use a plan file"
              .formatted(change.getName(), set.type()));
    }
  }

  private static void deleteSets(UpdatedZone zone, DomainName owner, Record change) {
    RecordSets before = zone.contents(owner);
    if (change.getType() == Type.ANY) {
      zone.replace(
          owner,
          zone.isApex(owner)
              ? before.find(RecordType.NS).map(RecordSets::of).orElse(RecordSets.NONE)
              : RecordSets.NONE);
    } else if (zone.isApex(owner) && (isNs(change) || change.getType() == Type.SOA)) {
      zone.ignore(change, "the zone needs it");
    } else {
      zone.replace(owner, before.without(RecordType.of(change.getType())));
    }
  }

  private static boolean isNs(Record change) {
    return change.getType() == Type.NS;
  }

  private static void deleteRecord(UpdatedZone zone, DomainName owner, Record change) {
    RecordType type = RecordType.of(change.getType());
    RecordSets before = zone.contents(owner);
    Optional<RecordSet> set = before.find(type);
    set.ifPresent(found -> refuseVariants(found, change));
    int at =
        set.map(RecordSet::rdata).orElse(List.of()).indexOf(DnsjavaRecords.rdata(type, change));
    if (at < 0) {
      return;
    }
    if (set.get().rdata().size() > 1) {
      zone.replace(owner, before.with(without(set.get(), at)));
    } else if (zone.isApex(owner) && isNs(change)) {
      zone.ignore(change, "the zone needs a name server");
    } else {
      zone.replace(owner, before.without(type));
    }
  }

  private static RecordSet without(RecordSet set, int index) {
    List<Rdata> values = new ArrayList<>(set.rdata());
    values.remove(index);
    List<Integer> weights = new ArrayList<>(set.weights());
    if (set.isWeighted()) {
      weights.remove(index);
    }
    return new RecordSet(set.type(), set.ttlSeconds(), values, weights);
  }
}
