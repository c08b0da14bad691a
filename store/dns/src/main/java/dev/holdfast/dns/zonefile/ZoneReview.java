package dev.holdfast.dns.zonefile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Adds remarks on useless data in a valid zone: names that are never answered, unreachable name
/// servers, and signatures.
final class ZoneReview {

  private static final int MAX_REACHABLE = 50_000;

  private final DomainName apex;
  private final TreeMap<DomainName, OwnerRecords> owners;
  private final Remarks remarks;

  /// The owner of the delegation or DNAME that hides the names under review. For a delegation,
  /// `delegation` has its NS set.
  private Optional<DomainName> above = Optional.empty();

  private Optional<CollectedSet> delegation = Optional.empty();

  /// Addresses below a delegation that do not belong to its own name servers. They may still be
  /// glue for another delegation.
  private final SortedMap<DomainName, Place> strayAddresses = new TreeMap<>();

  /// The name servers that are known to have an address. Most serve many delegations, and need only
  /// one check.
  private final Set<Rdata> reachable = new HashSet<>();

  ZoneReview(DomainName apex, TreeMap<DomainName, OwnerRecords> owners, Remarks remarks) {
    this.apex = apex;
    this.owners = owners;
    this.remarks = remarks;
  }

  void run() {
    remarkOnSignatures();
    remarkOnNamesTwice();
    for (Map.Entry<DomainName, OwnerRecords> entry : owners.entrySet()) {
      DomainName owner = entry.getKey();
      OwnerRecords records = entry.getValue();
      if (above.isPresent() && !owner.isBelow(above.get())) {
        above = Optional.empty();
      }
      if (above.isEmpty()) {
        review(owner, records);
      } else if (delegation.isPresent()) {
        remarkOnHidden(owner, records, above.get(), delegation.get());
      } else {
        remarks.add(
            records.place(),
            "%s is never answered: it lies below the DNAME at %s",
            owner,
            above.get());
      }
    }
    remarkOnStrayAddresses();
  }

  private void review(DomainName owner, OwnerRecords records) {
    Optional<CollectedSet> nameServers = records.find(RecordType.NS);
    nameServers.ifPresent(set -> checkAddresses(owner, set));
    delegation = owner.equals(apex) ? Optional.empty() : nameServers;
    delegation.ifPresent(set -> remarkOnHidden(owner, records, owner, set));
    if (delegation.isPresent() || records.has(RecordType.DNAME)) {
      above = Optional.of(owner);
    }
  }

  private void remarkOnSignatures() {
    owners
        .get(apex)
        .find(RecordType.RRSIG)
        .ifPresent(signatures ->
            remarks.add(
                signatures.place(),
                "the zone %s is signed: only an import of the zone with new signatures can change it",
                apex));
  }

  /// Finds names that lack their final dot: `www.example.com` becomes
  /// `www.example.com.example.com.`
  private void remarkOnNamesTwice() {
    if (apex.isRoot()) {
      return;
    }
    DomainName twice;
    try {
      String name = apex.toString();
      twice = DomainName.of(name + name);
    } catch (InvalidRecordException tooLongToBeThere) {
      return;
    }
    for (Map.Entry<DomainName, OwnerRecords> entry : owners.tailMap(twice, true).entrySet()) {
      if (!entry.getKey().isWithin(twice)) {
        break;
      }
      remarks.add(
          entry.getValue().place(),
          "%s ends in the zone's name twice; is a final dot missing?",
          entry.getKey());
    }
    owners.forEach(
        (owner, records) -> records.sets().forEach(set -> remarkOnTargetsTwice(owner, set, twice)));
  }

  private void remarkOnTargetsTwice(DomainName owner, CollectedSet set, DomainName twice) {
    int offset = targetOffset(set.type());
    if (offset < 0) {
      return;
    }
    for (Rdata rdata : set.rdata()) {
      DomainName target = DomainName.fromWire(rdata.toBytes(), offset);
      if (target.isWithin(twice) && !owners.containsKey(target)) {
        remarks.add(
            set.place(),
            "%s of %s leads to %s, which ends in the zone's name twice; is a final dot missing?",
            set.type(),
            owner,
            target);
      }
    }
  }

  /// The offset of the target name in a record of `type`, or -1 if it has none.
  private static int targetOffset(RecordType type) {
    return switch (type.code()) {
      case 2, 5, 12, 39 -> 0;
      case 15 -> 2;
      case 33 -> 6;
      default -> -1;
    };
  }

  /// Adds remarks on the records at `owner` that the delegation at `cut` hides. Only the delegation
  /// itself and its glue are answered.
  private void remarkOnHidden(
      DomainName owner, OwnerRecords records, DomainName cut, CollectedSet delegation) {
    boolean atCut = owner.equals(cut);
    for (CollectedSet set : records.sets()) {
      RecordType type = set.type();
      if (type.isAddress()) {
        if (!delegation.names(owner)) {
          strayAddresses.putIfAbsent(owner, set.place());
        }
      } else if (!atCut || !belongsAtCut(type)) {
        remarks.add(
            set.place(),
            "%s of %s is never answered: the name servers of %s answer for it",
            type,
            owner,
            cut);
      }
    }
  }

  private static boolean belongsAtCut(RecordType type) {
    return type.equals(RecordType.NS)
        || type.equals(RecordType.DS)
        || type.equals(RecordType.NSEC)
        || type.equals(RecordType.RRSIG);
  }

  private void remarkOnStrayAddresses() {
    if (strayAddresses.isEmpty()) {
      return;
    }
    for (OwnerRecords records : owners.values()) {
      records
          .find(RecordType.NS)
          .ifPresent(set -> set.rdata().forEach(it -> strayAddresses.remove(nameIn(it))));
    }
    strayAddresses.forEach((owner, place) ->
        remarks.add(
            place,
            "the address of %s is never answered: it lies below a delegation, and no name server"
                + " has this name",
            owner));
  }

  private void checkAddresses(DomainName zone, CollectedSet nameServers) {
    for (Rdata rdata : nameServers.rdata()) {
      if (!reachable.contains(rdata)) {
        DomainName server = nameIn(rdata);
        OwnerRecords records = owners.get(server);
        if (!server.isWithin(apex) || records != null && records.hasAddress()) {
          if (reachable.size() < MAX_REACHABLE) {
            reachable.add(rdata);
          }
        } else {
          remarkOnAddress(server, records, zone, nameServers.place());
        }
      }
    }
  }

  private void remarkOnAddress(
      DomainName server, OwnerRecords records, DomainName zone, Place place) {
    if (records != null && records.has(RecordType.CNAME)) {
      remarks.add(
          place,
          "the name server %s of %s is an alias; resolvers want its addresses there",
          server,
          zone);
    } else if (!isElsewhere(server, zone) && !hasWildcardAddress(server)) {
      remarks.add(
          place, "the name server %s of %s has no address; add its A or AAAA record", server, zone);
    }
  }

  /// Whether `server` is below a delegation other than that of `zone`, so that its addresses are
  /// found elsewhere.
  private boolean isElsewhere(DomainName server, DomainName zone) {
    for (int labels = server.labelCount(); labels > apex.labelCount(); labels--) {
      DomainName above = server.ancestor(labels);
      OwnerRecords records = owners.get(above);
      if (records != null && records.has(RecordType.NS)) {
        return !above.equals(zone) && !zone.equals(apex);
      }
    }
    return false;
  }

  private boolean hasWildcardAddress(DomainName server) {
    for (int labels = server.labelCount() - 1; labels >= apex.labelCount(); labels--) {
      DomainName above = server.ancestor(labels);
      if (above.wireLength() + 2 <= DomainName.MAX_WIRE_OCTETS) {
        OwnerRecords records = owners.get(above.wildcard());
        if (records != null) {
          return records.hasAddress();
        }
      }
      if (owners.containsKey(above)) {
        return false;
      }
    }
    return false;
  }

  private static DomainName nameIn(Rdata rdata) {
    return DomainName.fromWire(rdata.toBytes());
  }
}
