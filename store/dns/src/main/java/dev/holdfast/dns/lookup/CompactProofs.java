package dev.holdfast.dns.lookup;

import dev.holdfast.dns.signer.ZoneSigner;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/// Signs one answer of a zone that the nodes sign. Every proof is one NSEC record at the name in
/// the query, and a wildcard's data is signed under that name too (RFC 9824). So no answer depends
/// on neighbouring names, and nobody can list the zone.
final class CompactProofs implements Proofs {

  private final Zones zones;
  private final Zone zone;
  private final ZoneSigner signer;
  private final Function<RecordSet, Rdata> draw;
  private boolean isComplete = true;

  /// @param draw selects the address of a weighted set, which is then signed as a set of its own
  CompactProofs(Zones zones, ZoneSigner signer, Function<RecordSet, Rdata> draw) {
    this.zones = zones;
    this.zone = signer.zone();
    this.signer = signer;
    this.draw = draw;
  }

  /// Whether the signer had, or could compute, all signatures so far.
  boolean isComplete() {
    return isComplete;
  }

  @Override
  public List<OwnedSet> withSignatures(OwnedSet owned, DomainName source) {
    RecordSet set = owned.set();
    if (set.isWeighted()) {
      set = RecordSet.of(set.type(), set.ttlSeconds(), draw.apply(set));
    }
    return signed(owned.owner(), signer.capped(set), source.equals(owned.owner()));
  }

  private List<OwnedSet> signed(DomainName owner, RecordSet set, boolean ofZone) {
    // A negative answer has the SOA with a shorter TTL than was signed.
    RecordSet original =
        set.type().equals(RecordType.SOA) ? signer.capped(SoaSet.of(zone).set()) : set;
    Optional<RecordSet> signatures = signer.sign(owner, original, ofZone);
    isComplete &= signatures.isPresent();
    return signatures
        .map(all -> new RecordSet(RecordType.RRSIG, set.ttlSeconds(), all.rdata()))
        .map(all -> List.of(new OwnedSet(owner, set), new OwnedSet(owner, all)))
        .orElse(List.of(new OwnedSet(owner, set)));
  }

  @Override
  public List<OwnedSet> noName(DomainName name) {
    return proof(name, new TreeSet<>(List.of(Lookup.NXNAME)), false);
  }

  @Override
  public List<OwnedSet> noType(DomainName name) {
    return proof(name, Nsec.types(zone, name), true);
  }

  @Override
  public List<OwnedSet> wildcardAnswers(DomainName name) {
    return List.of();
  }

  @Override
  public List<OwnedSet> noTypeAtWildcard(DomainName name, DomainName wildcard) {
    return proof(name, Nsec.types(zone, wildcard), false);
  }

  @Override
  public List<OwnedSet> delegation(DomainName cut) {
    return zone.contents(cut)
        .find(RecordType.DS)
        .map(set -> withSignatures(new OwnedSet(cut, set), cut))
        .orElseGet(() -> noType(cut));
  }

  /// A zone of this store counts as delegated even if this one lacks its NS records: resolvers
  /// would reject its answers otherwise.
  private List<OwnedSet> proof(DomainName name, SortedSet<RecordType> types, boolean ofZone) {
    boolean atApex = name.equals(zone.name());
    SortedSet<RecordType> stated =
        !atApex && zones.find(name).isPresent() ? new TreeSet<>(List.of(RecordType.NS)) : types;
    DomainName next =
        !atApex && stated.contains(RecordType.NS)
            ? NextName.afterSubtree(name, zone.name())
            : NextName.after(name, zone.name());
    return signed(name, Nsec.of(next, stated, signer.denialTtlSeconds()), ofZone);
  }
}
