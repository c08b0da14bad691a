package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.review.DelegationReview;
import dev.holdfast.dns.review.Targets;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Adds remarks on useless data in a valid zone: names that are never answered, unreachable name
/// servers, and signatures.
final class ZoneReview implements DelegationReview.Subject<OwnerRecords> {

  private final DomainName apex;
  private final TreeMap<DomainName, OwnerRecords> owners;
  private final Remarks remarks;

  ZoneReview(DomainName apex, TreeMap<DomainName, OwnerRecords> owners, Remarks remarks) {
    this.apex = apex;
    this.owners = owners;
    this.remarks = remarks;
  }

  void run() {
    remarkOnSignatures();
    remarkOnNamesTwice();
    new DelegationReview<>(apex, owners, this).run();
  }

  private void remarkOnSignatures() {
    owners
        .get(apex)
        .find(RecordType.RRSIG)
        .ifPresent(signatures ->
            remarks.add(
                signatures.position(),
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
          entry.getValue().position(),
          "%s ends in the zone's name twice; is a final dot missing?",
          entry.getKey());
    }
    owners.forEach(
        (owner, records) -> records.sets().forEach(set -> remarkOnTargetsTwice(owner, set, twice)));
  }

  private void remarkOnTargetsTwice(DomainName owner, CollectedSet set, DomainName twice) {
    for (Rdata rdata : set.rdata()) {
      DomainName target = Targets.of(set.type(), rdata).orElse(DomainName.ROOT);
      if (target.isWithin(twice) && !owners.containsKey(target)) {
        remarks.add(
            set.position(),
            "%s of %s leads to %s, which ends in the zone's name twice; is a final dot missing?",
            set.type(),
            owner,
            target);
      }
    }
  }

  @Override
  public boolean has(OwnerRecords records, RecordType type) {
    return records.has(type);
  }

  @Override
  public List<RecordType> types(OwnerRecords records) {
    return records.sets().stream().map(CollectedSet::type).toList();
  }

  @Override
  public List<Rdata> nameServers(OwnerRecords records) {
    return records.find(RecordType.NS).map(CollectedSet::rdata).orElse(List.of());
  }

  @Override
  public boolean isManagedElsewhere(DomainName server) {
    return false;
  }

  @Override
  public void report(DelegationReview.Finding finding) {
    FilePosition position =
        owners.get(finding.owner()).find(finding.type()).orElseThrow().position();
    remarks.add(position, finding.format(), finding.values().toArray());
  }
}
