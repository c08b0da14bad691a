package dev.holdfast.dns.lookup;

import dev.holdfast.dns.signer.ZoneSigner;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Answers queries from one version of all zones.
public final class Lookup {

  /// In an NSEC record, says that its owner does not exist (RFC 9824). No query may have it.
  public static final RecordType NXNAME = new RecordType(128);

  private static final Answer NO_ZONE =
      Answer.error(Rcode.REFUSED, new ExtendedError(ExtendedError.NOT_AUTHORITATIVE, ""));

  private Lookup() {}

  /// The answer for `name` and `type`; REFUSED if no zone here contains the name.
  public static Answer answer(Zones zones, DomainName name, RecordType type) {
    return authority(zones, name, type)
        .map(zone -> new ZoneLookup(zones, zone, type, Optional.empty()).answer(name))
        .orElse(NO_ZONE);
  }

  /// The same with the signatures and proofs of a zone that was signed elsewhere.
  public static Answer signedAnswer(
      Zones zones, DomainName name, RecordType type, SignedZones signed) {
    return authority(zones, name, type)
        .map(zone ->
            new ZoneLookup(zones, zone, type, signed.find(zones, zone).map(Proofs.class::cast))
                .answer(name))
        .orElse(NO_ZONE);
  }

  /// The same from a zone that the nodes sign; empty if `signer` lacks a signature and may not
  /// compute it. The proof beside NXDOMAIN is that of a name without data: see [#compact].
  ///
  /// @param signer of the [#authority]
  /// @param draw selects the address of a weighted set
  public static Optional<Answer> signedAnswer(
      Zones zones,
      DomainName name,
      RecordType type,
      ZoneSigner signer,
      Function<RecordSet, Rdata> draw) {
    CompactProofs proofs = new CompactProofs(zones, signer, draw);
    boolean asksForProof = type.equals(RecordType.NSEC) || type.equals(RecordType.RRSIG);
    Answer answer =
        (asksForProof ? proofAt(name, type, signer.zone(), proofs) : Optional.<Answer>empty())
            .orElseGet(
                () -> new ZoneLookup(zones, signer.zone(), type, Optional.of(proofs)).answer(name));
    List<OwnedSet> additional = new ArrayList<>();
    for (OwnedSet set : answer.additional()) {
      // Addresses below a cut are not this zone's to sign.
      boolean isOwn =
          NameSearch.find(signer.zone(), set.owner(), RecordType.A) instanceof NameMatch.Data
              && zones.enclosing(set.owner()).orElseThrow() == signer.zone();
      additional.addAll(isOwn ? proofs.withSignatures(set, set.owner()) : List.of(set));
    }
    return proofs.isComplete() ? Optional.of(answer.withAdditional(additional)) : Optional.empty();
  }

  /// Every proof states that its name has NSEC and RRSIG records, so queries for them get these.
  private static Optional<Answer> proofAt(
      DomainName name, RecordType type, Zone zone, CompactProofs proofs) {
    List<OwnedSet> proof =
        switch (NameSearch.find(zone, name, type)) {
          case NameMatch.Data data when !data.source().equals(name) ->
              proofs.noTypeAtWildcard(name, data.source());
          case NameMatch.Data _, NameMatch.EmptyNonTerminal _ -> proofs.noType(name);
          case NameMatch.Nothing _ -> proofs.noName(name);
          case NameMatch.Delegation _, NameMatch.Redirection _ -> List.of();
        };
    return Optional.of(proof)
        .filter(sets -> !sets.isEmpty())
        .map(sets -> type.equals(RecordType.NSEC) ? sets : List.of(sets.getLast()))
        .map(sets -> new Answer(Rcode.NOERROR, true, sets, List.of(), List.of(), List.of()));
  }

  /// `signed` for a client that does not know compact denial: it would reject NXDOMAIN beside the
  /// proof that the name exists.
  public static Answer compact(Answer signed) {
    return signed.rcode() == Rcode.NXDOMAIN ? signed.with(Rcode.NOERROR) : signed;
  }

  /// The zone to ask: the nearest, but for a DS at its apex the one above, if that is held too (RFC
  /// 4035, section 3.1.4.1).
  public static Optional<Zone> authority(Zones zones, DomainName name, RecordType type) {
    if (type.equals(RecordType.DS)) {
      Optional<Zone> above = name.parent().flatMap(zones::enclosing);
      if (above.isPresent()) {
        return above;
      }
    }
    return zones.enclosing(name);
  }
}
