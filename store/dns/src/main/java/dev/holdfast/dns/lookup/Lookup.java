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
import java.util.function.UnaryOperator;

/// Answers queries from one version of all zones.
public final class Lookup {

  /// The pseudo-type with which an NSEC record states that its owner does not exist (RFC 9824). A
  /// query for this type is an error.
  public static final RecordType NXNAME = new RecordType(128);

  private static final Answer NO_ZONE =
      Answer.error(Rcode.REFUSED, new ExtendedError(ExtendedError.NOT_AUTHORITATIVE, ""));

  private Lookup() {}

  /// The answer for a client that no variant is meant for.
  public static Answer answer(Zones zones, DomainName name, RecordType type) {
    return answer(
        zones, name, type, set -> set.type().isAddress() ? set.variant(0) : set.flattened());
  }

  /// The answer for `name` and `type`; REFUSED if no zone here contains the name.
  ///
  /// @param choice is called for each set that [RecordSet#needsChoice], and returns one that needs
  ///   none
  public static Answer answer(
      Zones zones, DomainName name, RecordType type, UnaryOperator<RecordSet> choice) {
    return authority(zones, name, type)
        .map(zone -> new ZoneLookup(zones, zone, type, Optional.empty(), choice).answer(name))
        .orElse(NO_ZONE);
  }

  /// Like [#answer], but adds the signatures and proofs if the zone was signed elsewhere.
  public static Answer signedAnswer(
      Zones zones,
      DomainName name,
      RecordType type,
      SignedZones signed,
      UnaryOperator<RecordSet> choice) {
    return authority(zones, name, type)
        .map(zone ->
            new ZoneLookup(
                    zones, zone, type, signed.find(zones, zone).map(Proofs.class::cast), choice)
                .answer(name))
        .orElse(NO_ZONE);
  }

  /// Returns the signed answer from a zone that the nodes sign, or empty if `signer` lacks a
  /// signature and may not compute it. An NXDOMAIN answer has a compact proof, which not every
  /// client accepts; see [#withoutNxdomain].
  ///
  /// @param signer the signer of the zone that [#authority] selects
  /// @param draw selects the address of a weighted set
  public static Optional<Answer> signedAnswer(
      Zones zones,
      DomainName name,
      RecordType type,
      ZoneSigner signer,
      Function<RecordSet, Rdata> draw,
      UnaryOperator<RecordSet> choice) {
    CompactProofs proofs = new CompactProofs(zones, signer, draw);
    boolean asksForProof = type.equals(RecordType.NSEC) || type.equals(RecordType.RRSIG);
    Answer answer =
        (asksForProof ? proofAt(name, type, signer.zone(), proofs) : Optional.<Answer>empty())
            .orElseGet(() ->
                new ZoneLookup(zones, signer.zone(), type, Optional.of(proofs), choice)
                    .answer(name));
    List<OwnedSet> additional = new ArrayList<>();
    for (OwnedSet set : answer.additional()) {
      // The zone must not sign addresses below a cut, because it has no authority there.
      boolean isOwn =
          NameSearch.find(signer.zone(), set.owner(), RecordType.A) instanceof NameMatch.Data
              && zones.enclosing(set.owner()).orElseThrow() == signer.zone();
      additional.addAll(isOwn ? proofs.withSignatures(set, set.owner()) : List.of(set));
    }
    return proofs.isComplete() ? Optional.of(answer.withAdditional(additional)) : Optional.empty();
  }

  /// Answers a query for NSEC or RRSIG records. Every compact proof states that its name has both
  /// types, so such a query must get the proof itself, or its signatures.
  private static Optional<Answer> proofAt(
      DomainName name, RecordType type, Zone zone, CompactProofs proofs) {
    List<OwnedSet> proof =
        switch (NameSearch.find(zone, name, type)) {
          case NameMatch.Data data when !data.source().equals(name) ->
              proofs.noTypeAtWildcard(name, data.source());
          case NameMatch.Data _, NameMatch.EmptyNonTerminal _ -> proofs.noType(name);
          case NameMatch.Nothing _ ->
              zone.signing().orElseThrow().policy().nxdomain() ? List.of() : proofs.noName(name);
          case NameMatch.Delegation _, NameMatch.Redirection _ -> List.of();
        };
    return Optional.of(proof)
        .filter(sets -> !sets.isEmpty())
        .map(sets -> type.equals(RecordType.NSEC) ? sets : List.of(sets.getLast()))
        .map(sets -> new Answer(Rcode.NOERROR, true, sets, List.of(), List.of(), List.of()));
  }

  /// Adapts `signed` for a client that has not set the CO flag. A compact proof states that the
  /// name exists, so such a client would reject it in an NXDOMAIN answer (RFC 9824).
  public static Answer withoutNxdomain(Answer signed) {
    return signed.rcode() == Rcode.NXDOMAIN ? signed.with(Rcode.NOERROR) : signed;
  }

  /// Returns the zone that answers for `name`, which is the nearest enclosing zone. A DS record at
  /// an apex belongs to the parent zone, if the store has that too (RFC 4035, section 3.1.4.1).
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
