package dev.holdfast.dns.transfer;

import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.dns.lookup.SignedZones;
import dev.holdfast.dns.lookup.SoaSet;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Produces the records of an incremental transfer of a zone that the nodes do not sign. Weighted
/// sets are sent as in a zone file: without weights, and without the addresses of weight 0.
final class TransferRecords {

  private TransferRecords() {}

  /// Whether the changes are smaller than the whole zone. A zone that was signed elsewhere is
  /// always sent whole.
  static boolean canSendChanges(ZoneHistory.Earlier earlier, Zone zone) {
    RecordSets apex = earlier.names().getOrDefault(zone.name(), RecordSets.NONE);
    return earlier.names().size() <= zone.answering()
        && earlier.signing().isPresent() == zone.signing().isPresent()
        && !apex.has(RecordType.RRSIG)
        && !SignedZones.hasSignatures(zone);
  }

  /// The difference between what the client has and `zone`: removed records after the earlier SOA,
  /// then added ones after the current SOA.
  static List<OwnedSet> changes(ZoneHistory.Earlier earlier, Zone zone) {
    OwnedSet soa = SoaSet.of(zone);
    List<OwnedSet> records = new ArrayList<>();
    List<OwnedSet> added = new ArrayList<>();
    records.add(soa);
    records.add(SoaSet.of(zone.name(), earlier.soa(), earlier.serial()));
    earlier
        .names()
        .forEach((name, before) -> {
          RecordSets after = zone.contents(name);
          addMissing(name, before, after, records);
          addMissing(name, after, before, added);
        });
    records.add(soa);
    records.addAll(added);
    records.add(soa);
    return records;
  }

  /// Adds the records of `one` that `other` lacks. Records with different TTLs count as different.
  private static void addMissing(
      DomainName name, RecordSets one, RecordSets other, List<OwnedSet> records) {
    for (RecordSet set : one) {
      RecordSet sent = set.flattened();
      Optional<RecordSet> same =
          other
              .find(set.type())
              .map(RecordSet::flattened)
              .filter(it -> it.ttlSeconds() == sent.ttlSeconds());
      List<Rdata> missing = missing(sent.rdata(), same.map(RecordSet::rdata).orElse(List.of()));
      if (!missing.isEmpty()) {
        records.add(new OwnedSet(name, sent, missing));
      }
    }
  }

  /// The values that `others` lacks, or has with other capitals.
  static List<Rdata> missing(List<Rdata> values, List<Rdata> others) {
    Map<Rdata, String> letters = new HashMap<>();
    others.forEach(it -> letters.put(it, it.letters()));
    return values.stream().filter(it -> !it.letters().equals(letters.get(it))).toList();
  }
}
