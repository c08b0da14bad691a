package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A zone that was signed elsewhere and has not changed since: the signatures and the proofs of
/// absence that its answers need (RFC 4035, section 3.1; RFC 5155, section 7.2).
final class SignedZone implements Proofs {

  private final Zone zone;
  private final DenialChain chain;

  private SignedZone(Zone zone, DenialChain chain) {
    this.zone = zone;
    this.chain = chain;
  }

  /// Empty if the zone has no signatures, or has changed after it was signed. Each change raises
  /// the serial, so the signature of the SOA shows it.
  static Optional<SignedZone> of(Zone zone) {
    return SoaSignature.isValid(zone)
        ? DenialChain.of(zone).map(chain -> new SignedZone(zone, chain))
        : Optional.empty();
  }

  @Override
  public List<OwnedSet> withSignatures(OwnedSet set, DomainName source) {
    List<Rdata> signatures =
        zone.contents(source).find(RecordType.RRSIG).stream()
            .flatMap(all -> all.rdata().stream())
            .filter(signature -> covers(signature, set.set().type()))
            .toList();
    return signatures.isEmpty()
        ? List.of(set)
        : List.of(
            set,
            new OwnedSet(
                set.owner(), new RecordSet(RecordType.RRSIG, set.set().ttlSeconds(), signatures)));
  }

  private static boolean covers(Rdata signature, RecordType type) {
    return signature.length() >= 2
        && ((signature.octetAt(0) & 0xff) << 8 | signature.octetAt(1) & 0xff) == type.code();
  }

  @Override
  public List<OwnedSet> noName(DomainName name) {
    Proof proof = new Proof();
    DomainName closest = proof.noExactName(name);
    if (closest.wireLength() + 2 <= DomainName.MAX_WIRE_OCTETS) {
      proof.add(chain.covering(closest.wildcard()));
    }
    return proof.sets;
  }

  @Override
  public List<OwnedSet> noType(DomainName name) {
    Proof proof = new Proof();
    Optional<OwnedSet> own = chain.matching(name);
    if (own.isPresent()) {
      proof.add(own.get());
    } else {
      // A name between others without an NSEC record, or an unsigned delegation that NSEC3 skips.
      proof.noExactName(name);
    }
    return proof.sets;
  }

  @Override
  public List<OwnedSet> wildcardAnswers(DomainName name) {
    Proof proof = new Proof();
    proof.add(chain.covering(chain.isHashed() ? nextCloser(name, closestEncloser(name)) : name));
    return proof.sets;
  }

  @Override
  public List<OwnedSet> noTypeAtWildcard(DomainName name, DomainName wildcard) {
    Proof proof = new Proof();
    proof.noExactName(name);
    // A wildcard without data has no NSEC record of its own.
    proof.add(chain.matching(wildcard).orElseGet(() -> chain.covering(wildcard)));
    return proof.sets;
  }

  @Override
  public List<OwnedSet> delegation(DomainName cut) {
    RecordSets contents = zone.contents(cut);
    return contents
        .find(RecordType.DS)
        .map(set -> withSignatures(new OwnedSet(cut, set), cut))
        .orElseGet(() -> noType(cut));
  }

  /// The nearest ancestor that exists; with NSEC3 the nearest that has a record.
  private DomainName closestEncloser(DomainName name) {
    DomainName ancestor = name.parent().orElse(name);
    while (!ancestor.equals(zone.name())
        && (chain.isHashed() ? chain.matching(ancestor).isEmpty() : !zone.exists(ancestor))) {
      ancestor = ancestor.parent().orElseThrow();
    }
    return ancestor;
  }

  /// The ancestor of `name`, or itself, that is one label longer than `closest`.
  private static DomainName nextCloser(DomainName name, DomainName closest) {
    return name.ancestor(closest.labelCount() + 1);
  }

  /// Records with their signatures, none twice.
  private final class Proof {

    private final List<OwnedSet> sets = new ArrayList<>();

    void add(OwnedSet denial) {
      if (!sets.contains(denial)) {
        sets.addAll(withSignatures(denial, denial.owner()));
      }
    }

    /// Proves that `name` does not exist itself, and returns its closest encloser.
    DomainName noExactName(DomainName name) {
      DomainName closest = closestEncloser(name);
      if (chain.isHashed()) {
        chain.matching(closest).ifPresent(this::add);
        add(chain.covering(nextCloser(name, closest)));
      } else {
        add(chain.covering(name));
      }
      return closest;
    }
  }
}
