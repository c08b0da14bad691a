package dev.holdfast.dns.transfer;

import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.dns.lookup.SoaSet;
import dev.holdfast.dns.signer.ZoneSigner;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.List;

/// One version of a zone that the nodes sign, as a secondary holds it.
record SignedCopy(ZoneSigner signer, ProofChain chain) {

  Zone zone() {
    return signer.zone();
  }

  static OwnedSet soa(ZoneSigner signer) {
    return new OwnedSet(signer.zone().name(), signer.capped(SoaSet.of(signer.zone()).set()));
  }

  /// The record sets at `owner` with their signatures; of the SOA only the signature.
  List<OwnedSet> data(DomainName owner) {
    Zone zone = zone();
    List<OwnedSet> records = new ArrayList<>();
    if (owner.equals(zone.name())) {
      records.add(signatures(owner, soa(signer).set()));
      signer.signing().recordSets(owner).forEach(set -> addSigned(owner, set, records));
      if (ProofChain.isHashed(zone)) {
        addSigned(
            owner, RecordSet.of(RecordType.NSEC3PARAM, 0, ProofChain.NSEC3_PARAMETERS), records);
      }
    }
    boolean isHidden = ProofChain.isHidden(zone, owner);
    boolean isCut = ProofChain.isCut(zone, owner);
    for (RecordSet set : zone.contents(owner)) {
      if (isHidden || (isCut && !set.type().equals(RecordType.DS))) {
        records.add(new OwnedSet(owner, set.flattened()));
      } else {
        addSigned(owner, signer.capped(set.flattened()), records);
      }
    }
    return records;
  }

  /// The NSEC or NSEC3 record at `place` with its signature, if there is one.
  List<OwnedSet> proof(DomainName place) {
    List<OwnedSet> records = new ArrayList<>(2);
    chain.record(place, signer.denialTtlSeconds()).ifPresent(set -> addSigned(place, set, records));
    return records;
  }

  private void addSigned(DomainName owner, RecordSet set, List<OwnedSet> records) {
    records.add(new OwnedSet(owner, set));
    records.add(signatures(owner, set));
  }

  private OwnedSet signatures(DomainName owner, RecordSet set) {
    return new OwnedSet(owner, signer.sign(owner, set, true).orElseThrow());
  }
}
