package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.review.DelegationReview;
import dev.holdfast.dns.review.DoubledZoneName;
import dev.holdfast.dns.review.Warning;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.List;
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
    DoubledZoneName.of(apex).ifPresent(this::remarkOnNamesTwice);
    new DelegationReview<>(apex, owners::get, this).run(owners);
  }

  private void remarkOnSignatures() {
    owners
        .get(apex)
        .find(RecordType.RRSIG)
        .ifPresent(signatures ->
            remarks.add(
                signatures.position(),
                "the zone %s is signed: unless the nodes sign it, only an import of the zone with new signatures can change it",
                apex));
  }

  private void remarkOnNamesTwice(DoubledZoneName doubled) {
    owners.forEach((owner, records) ->
        doubled.inOwner(owner).ifPresent(it -> remarks.add(records.position(), it)));
    owners.forEach((owner, records) -> {
      for (CollectedSet set : records.sets()) {
        for (Rdata value : set.rdata()) {
          doubled.inTarget(owner, set.type(), value, owners::containsKey).ifPresent(this::report);
        }
      }
    });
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
  public void report(Warning warning) {
    CollectedSet set = owners.get(warning.owner()).find(warning.type().orElseThrow()).orElseThrow();
    remarks.add(set.position(), warning);
  }
}
