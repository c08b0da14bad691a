package dev.holdfast.protocol.write;

import dev.holdfast.format.Feature;
import dev.holdfast.guard.Guards;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The rules of DNS and DNSSEC for the contents of one name, and the limits on their size.
/// `Store.tla` has none of them, because its contents are only addresses.
public final class ContentRules {

  private final State state;
  private final Writer writer;
  private final OverrideUse overrides;

  /// The results of [Signatures#areOutdatedIn] by apex, so that a command searches a zone once.
  private final Map<DomainName, Boolean> outdatedSignatures = new TreeMap<>();

  /// Spares the names of a plan a lookup of their zone's apex each.
  private Optional<Zone> lastUnsigned = Optional.empty();

  ContentRules(State state, Writer writer, OverrideUse overrides) {
    this.state = state;
    this.writer = writer;
    this.overrides = overrides;
  }

  /// The contents that a write of `proposed` stores. The nodes make the signatures and keys of the
  /// zones that they sign, and the DS of such a zone in its parent, so no writer can change those.
  public static RecordSets asStored(
      Zones zones, Writer writer, NameState name, RecordSets proposed) {
    Zone zone = name.zone().orElseThrow();
    boolean isSignedHere = zone.signing().isPresent();
    RecordSets contents =
        isSignedHere ? Signatures.unsigned(proposed, name.owner().equals(zone.name())) : proposed;
    if (!name.owner().isOuterSide()) {
      return contents;
    }
    boolean bringsSignatures = writer instanceof Writer.Import file && file.isSigned();
    boolean isSignedElsewhere = !isSignedHere && (bringsSignatures || Signatures.areIn(zone));
    return isSignedElsewhere ? contents : ParentDs.kept(zones, name, contents);
  }

  /// The first rule that forbids the contents of `proposal`.
  ///
  /// @param needed records the overrides that this name needs, because a later check may refuse it
  Optional<Refusal> refusal(Proposal proposal, OverrideUse needed) {
    return refusal(
        proposal.update().before(),
        proposal.update().contents(),
        proposal.holds(),
        state.has(Feature.SINGLE_CHARGES) ? needed : overrides);
  }

  /// The first rule that forbids a name to change to `contents`.
  Optional<Refusal> refusal(NameState name, RecordSets contents) {
    return refusal(name, contents, false, overrides);
  }

  private Optional<Refusal> refusal(
      NameState name, RecordSets contents, boolean holds, OverrideUse needed) {
    DomainName apex = name.zone().orElseThrow().name();
    if (contents.has(RecordType.CNAME) && name.owner().equals(apex)) {
      return Optional.of(new Refusal.CnameAtApex(name.owner()));
    }
    if (holds) {
      return Optional.empty();
    }
    if (voidsSignatures(name, contents, needed)) {
      return Optional.of(new Refusal.VoidsSignatures(name.owner(), apex));
    }
    Optional<Refusal> tooLarge =
        state.has(Feature.SIZE_LIMITS) ? tooLarge(name, contents) : Optional.empty();
    return tooLarge.isPresent()
        ? tooLarge
        : VariantRules.refusal(state, writer, name, contents, needed);
  }

  /// Signatures that were made elsewhere fit only the zone as it was signed, so any other change
  /// voids them. A caller gives the signatures up by deleting those at the apex.
  private boolean voidsSignatures(NameState name, RecordSets contents, OverrideUse needed) {
    Zone zone = name.zone().orElseThrow();
    if (!state.has(Feature.SIGNED_IMPORTS) || !isSignedElsewhere(zone)) {
      return false;
    }
    boolean givesThemUp = name.owner().equals(zone.name()) && !contents.has(RecordType.RRSIG);
    boolean replacesThem = writer instanceof Writer.Import;
    return !givesThemUp
        && !replacesThem
        && !hasOutdatedSignatures(zone)
        && !needed.lift(Guards.SIGNED_ZONE, zone.name());
  }

  private boolean isSignedElsewhere(Zone zone) {
    if (zone.signing().isPresent() || lastUnsigned.orElse(null) == zone) {
      return false;
    }
    boolean isSigned = Signatures.areIn(zone);
    lastUnsigned = isSigned ? lastUnsigned : Optional.of(zone);
    return isSigned;
  }

  /// A zone that already answers without its signatures has nothing left to protect.
  private boolean hasOutdatedSignatures(Zone zone) {
    return state.has(Feature.OUTDATED_SIGNATURES)
        && outdatedSignatures.computeIfAbsent(zone.name(), _ -> Signatures.areOutdatedIn(zone));
  }

  /// Limits the contents of one name, so that a response of the API can hold them. Contents that
  /// are above the limit already may still shrink.
  private Optional<Refusal> tooLarge(NameState before, RecordSets contents) {
    long mostSets = state.most(Limit.RECORD_SETS);
    if (contents.size() > Math.max(mostSets, before.contents().size())) {
      return Optional.of(new Refusal.TooManyRecordSets(before.owner(), mostSets, contents.size()));
    }
    long most = state.most(Limit.ENDPOINT_OCTETS);
    long octets = PlanContents.octets(before.owner(), contents);
    return octets <= most || octets <= PlanContents.octets(before.owner(), before.contents())
        ? Optional.empty()
        : Optional.of(new Refusal.EndpointTooLarge(before.owner(), most, octets));
  }
}
