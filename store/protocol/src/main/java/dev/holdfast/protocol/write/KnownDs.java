package dev.holdfast.protocol.write;

import dev.holdfast.format.Feature;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.ParentView;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// DsFits: from format 6 on, a change is refused if a zone would have DS records and none of them
/// would fit a key that signs the zone's keys. An override of `signed-zone` at the apex of that
/// zone lifts the rule.
public final class KnownDs {

  /// Where a signature has the tag of its key (RFC 4034, section 3.1).
  private static final int TAG_AT = 16;

  private KnownDs() {}

  /// Checks the zones whose keys or DS records the endpoints in `written` change.
  static List<Refusal> refusals(
      State state,
      Zones before,
      Zones after,
      Collection<EndpointUpdate> written,
      OverrideUse overrides) {
    if (!state.has(Feature.DS_CHECKS)) {
      return List.of();
    }
    SortedSet<DomainName> names = new TreeSet<>();
    for (EndpointUpdate one : written) {
      if (one.owner().isOuterSide()) {
        names.add(one.owner());
      } else if (one.owner().equals(one.zone().name())) {
        names.add(one.owner());
        if (one.contents().has(RecordType.RRSIG) && !Signatures.areIn(one.zone())) {
          within(after, one.owner()).forEach(names::add);
        }
      }
    }
    return refusals(before, after, names.stream(), overrides);
  }

  /// Checks a zone that the nodes begin to sign, and the zones within it, whose DS records
  /// resolvers use from then on.
  public static List<Refusal> ofSigning(
      State state, Zones after, DomainName apex, OverrideUse overrides) {
    if (!state.has(Feature.DS_CHECKS)) {
      return List.of();
    }
    List<Refusal> refusals = new ArrayList<>();
    mismatch(apex, held(after, apex), keySigners(after.find(apex).orElseThrow()))
        .filter(_ -> !overrides.lift(Guards.SIGNED_ZONE, apex))
        .ifPresent(refusals::add);
    refusals.addAll(refusals(state.zones(), after, within(after, apex), overrides));
    return refusals;
  }

  /// Why resolvers would reject the zone at `apex` with the keys of `next`, judged by the DS
  /// records that its parent in this store holds, or else by those that the leader has seen.
  public static Optional<Refusal> ofKeys(Zones zones, DomainName apex, Signing next) {
    return mismatch(apex, known(zones, apex, next), keySigners(next)).map(Refusal.class::cast);
  }

  /// Why resolvers would reject the zone at `apex` if it lost its signatures at once.
  public static Optional<Refusal> ofUnsigning(Zones zones, DomainName apex, Signing signing) {
    return mismatch(apex, known(zones, apex, signing), List.of())
        .map(Refusal.class::cast)
        .or(() ->
            signing
                .parent()
                .filter(
                    view -> view.ttlSeconds() > 0 || view.confirmed() || !view.atSome().isEmpty())
                .map(_ -> new Refusal.DsStillCached(apex)))
        .or(() ->
            Optional.of(apex)
                .filter(_ -> ParentDs.longestTtlSeconds(zones, apex) > 0)
                .map(Refusal.DsStillCached::new));
  }

  private static List<Rdata> known(Zones zones, DomainName apex, Signing signing) {
    List<Rdata> held = held(zones, apex);
    return held.isEmpty() ? signing.parent().map(ParentView::atSome).orElse(List.of()) : held;
  }

  /// A zone that is bogus already may change as long as it gets no other keys and no new DS.
  ///
  /// @param names apexes, or their sides in the parent. A refusal has the name as it is given here
  private static List<Refusal> refusals(
      Zones before, Zones after, Stream<DomainName> names, OverrideUse overrides) {
    List<Refusal> refusals = new ArrayList<>();
    names.forEach(name ->
        belowSignedParent(after, name.plain())
            .filter(found ->
                belowSignedParent(before, name.plain())
                    .filter(was -> isNoWorse(found, was))
                    .isEmpty())
            .filter(_ -> !overrides.lift(Guards.SIGNED_ZONE, name.plain()))
            .ifPresent(
                found -> refusals.add(new Refusal.DsWithoutKey(name, found.ds(), found.keys()))));
    return refusals;
  }

  private static boolean isNoWorse(Refusal.DsWithoutKey now, Refusal.DsWithoutKey before) {
    return now.keys().equals(before.keys()) && before.ds().containsAll(now.ds());
  }

  /// The apexes of the zones below `apex`.
  private static Stream<DomainName> within(Zones zones, DomainName apex) {
    return zones.apexes().tailSet(apex, false).stream().takeWhile(inner -> inner.isWithin(apex));
  }

  /// Resolvers do not use the DS records of an unsigned parent. Such a pair of zones is usual where
  /// a secondary signs both. A zone with an empty apex is just being created.
  private static Optional<Refusal.DsWithoutKey> belowSignedParent(Zones zones, DomainName apex) {
    return ParentDs.parent(zones, apex)
        .filter(parent -> parent.signing().isPresent() || Signatures.areIn(parent))
        .flatMap(_ -> zones.find(apex))
        .filter(zone -> !zone.contents(apex).isEmpty())
        .flatMap(zone -> mismatch(apex, held(zones, apex), keySigners(zone)));
  }

  /// The DS records of the zone at `apex`, if its parent is in this store.
  public static List<Rdata> held(Zones zones, DomainName apex) {
    return ParentDs.parent(zones, apex)
        .map(parent -> values(parent.contents(apex), RecordType.DS))
        .orElse(List.of());
  }

  private static Optional<Refusal.DsWithoutKey> mismatch(
      DomainName apex, List<Rdata> ds, List<Dnskey> signers) {
    List<Integer> named = Dnskey.tagsIn(ds);
    return named.isEmpty() || signers.stream().anyMatch(key -> key.isTrusted(apex, ds))
        ? Optional.empty()
        : Optional.of(
            new Refusal.DsWithoutKey(apex, named, signers.stream().map(Dnskey::tag).toList()));
  }

  /// The keys that sign the DNSKEY records of `zone`, here or elsewhere.
  private static List<Dnskey> keySigners(Zone zone) {
    return zone.signing()
        .map(KnownDs::keySigners)
        .orElseGet(() -> published(zone).stream().filter(key -> signsKeys(zone, key)).toList());
  }

  private static List<Dnskey> keySigners(Signing signing) {
    return signing.signers(RecordType.DNSKEY, true).stream().map(SigningKey::dnskey).toList();
  }

  /// The keys among the records of `zone`.
  public static List<Dnskey> published(Zone zone) {
    return values(zone.contents(zone.name()), RecordType.DNSKEY).stream()
        .filter(Dnskey::isOne)
        .map(Dnskey::new)
        .toList();
  }

  public static boolean signsKeys(Zone zone, Dnskey key) {
    return values(zone.contents(zone.name()), RecordType.RRSIG).stream()
        .filter(signature -> signature.length() > TAG_AT + Short.BYTES)
        .map(signature -> ByteBuffer.wrap(signature.toBytes()))
        .anyMatch(signature ->
            signature.getChar(0) == RecordType.DNSKEY.code()
                && signature.getChar(TAG_AT) == key.tag());
  }

  private static List<Rdata> values(RecordSets contents, RecordType type) {
    return contents.find(type).map(RecordSet::rdata).orElse(List.of());
  }
}
