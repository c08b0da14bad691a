package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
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
      // The name is an empty non-terminal, or an unsigned delegation that NSEC3 opts out of.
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

  /// The nearest ancestor that exists. With NSEC3, it is the nearest ancestor that has an NSEC3
  /// record.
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

  /// Collects the records of one proof with their signatures, without duplicates.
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

  /// The chain of a zone's NSEC or NSEC3 records, sorted by their owners. The owner of an NSEC3
  /// record is the hash of a name (RFC 5155).
  ///
  /// In canonical order, each record covers the names between its owner and the next owner. The
  /// same holds for hashes, because base 32 keeps their order.
  private static final class DenialChain {

    /// The length of an NSEC3PARAM record's fields before the salt.
    private static final int PARAMETER_OCTETS = 5;

    private final Zone zone;
    private final RecordType type;
    private final Optional<Rdata> parameters;
    private final List<DomainName> owners;

    private DenialChain(Zone zone, RecordType type, Optional<Rdata> parameters) {
      this.zone = zone;
      this.type = type;
      this.parameters = parameters;
      this.owners =
          zone.endpoints().entrySet().stream()
              .filter(endpoint -> endpoint.getValue().live().contents().has(type))
              .map(Map.Entry::getKey)
              .toList();
    }

    /// Empty if the zone has neither NSEC nor NSEC3 records.
    static Optional<DenialChain> of(Zone zone) {
      Optional<Rdata> parameters =
          zone.contents(zone.name())
              .find(RecordType.NSEC3PARAM)
              .map(set -> set.rdata().getFirst())
              .filter(param -> param.length() >= PARAMETER_OCTETS);
      DenialChain chain =
          new DenialChain(
              zone, parameters.isPresent() ? RecordType.NSEC3 : RecordType.NSEC, parameters);
      return chain.owners.isEmpty() ? Optional.empty() : Optional.of(chain);
    }

    boolean isHashed() {
      return parameters.isPresent();
    }

    /// The record that belongs to `name`.
    Optional<OwnedSet> matching(DomainName name) {
      DomainName ownerFor = ownerFor(name);
      return zone.contents(ownerFor).find(type).map(set -> new OwnedSet(ownerFor, set));
    }

    /// The record whose owner is the last one before `name`.
    OwnedSet covering(DomainName name) {
      int found = Collections.binarySearch(owners, ownerFor(name));
      int before = found >= 0 ? found : -found - 2;
      DomainName owner = before >= 0 ? owners.get(before) : owners.getLast();
      RecordSet set = zone.contents(owner).find(type).orElseThrow();
      return new OwnedSet(owner, set);
    }

    private DomainName ownerFor(DomainName name) {
      return parameters.map(param -> hashed(name, param.toBytes())).orElse(name);
    }

    /// @param param the content of the NSEC3PARAM record: the hash algorithm, the flags, two octets
    ///   of iterations, the salt's length, and the salt
    private DomainName hashed(DomainName name, byte[] param) {
      byte[] salt = Arrays.copyOfRange(param, PARAMETER_OCTETS, param.length);
      return Nsec.hashed(name, zone.name(), salt, (param[2] & 0xff) << 8 | param[3] & 0xff);
    }
  }
}
