package dev.holdfast.protocol;

import dev.holdfast.guard.Guards;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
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
final class KnownDs {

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
    if (!state.isReconciling()) {
      return List.of();
    }
    SortedSet<DomainName> apexes = new TreeSet<>();
    for (EndpointUpdate one : written) {
      if (one.owner().isOuterSide()) {
        apexes.add(one.owner().plain());
      } else if (one.owner().equals(one.zone().name())) {
        apexes.add(one.owner());
        if (one.contents().has(RecordType.RRSIG) && !Signatures.areIn(one.zone())) {
          within(after, one.owner()).forEach(apexes::add);
        }
      }
    }
    return refusals(before, after, apexes.stream(), overrides);
  }

  /// A zone that is bogus already may change as long as its DS records and keys stay the same.
  static List<Refusal> refusals(
      Zones before, Zones after, Stream<DomainName> apexes, OverrideUse overrides) {
    List<Refusal> refusals = new ArrayList<>();
    apexes.forEach(apex ->
        belowSignedParent(after, apex)
            .filter(found -> !belowSignedParent(before, apex).equals(Optional.of(found)))
            .filter(_ -> !overrides.lift(Guards.SIGNED_ZONE, apex))
            .ifPresent(refusals::add));
    return refusals;
  }

  /// The apexes of the zones below `apex`.
  static Stream<DomainName> within(Zones zones, DomainName apex) {
    return zones.apexes().tailSet(apex, false).stream().takeWhile(inner -> inner.isWithin(apex));
  }

  /// Resolvers do not use the DS records of an unsigned parent. Such a pair of zones is usual where
  /// a secondary signs both. A zone with an empty apex is just being created.
  private static Optional<Refusal> belowSignedParent(Zones zones, DomainName apex) {
    return ParentDs.parent(zones, apex)
        .filter(parent -> parent.signing().isPresent() || Signatures.areIn(parent))
        .flatMap(_ -> zones.find(apex))
        .filter(zone -> !zone.contents(apex).isEmpty())
        .flatMap(zone -> mismatch(apex, held(zones, apex), keySigners(zone)));
  }

  /// The DS records of the zone at `apex`, if its parent is in this store.
  static List<Rdata> held(Zones zones, DomainName apex) {
    return ParentDs.parent(zones, apex)
        .map(parent -> values(parent.contents(apex), RecordType.DS))
        .orElse(List.of());
  }

  static Optional<Refusal> mismatch(DomainName apex, List<Rdata> ds, List<Dnskey> signers) {
    List<Integer> named = Dnskey.tagsIn(ds);
    return named.isEmpty() || signers.stream().anyMatch(key -> key.isTrusted(apex, ds))
        ? Optional.empty()
        : Optional.of(
            new Refusal.DsWithoutKey(apex, named, signers.stream().map(Dnskey::tag).toList()));
  }

  /// The keys that sign the DNSKEY records of `zone`, here or elsewhere.
  static List<Dnskey> keySigners(Zone zone) {
    if (zone.signing().isPresent()) {
      return zone.signing().get().signers(RecordType.DNSKEY, true).stream()
          .map(SigningKey::dnskey)
          .toList();
    }
    return published(zone).stream().filter(key -> signsKeys(zone, key)).toList();
  }

  /// The keys among the records of `zone`.
  static List<Dnskey> published(Zone zone) {
    return values(zone.contents(zone.name()), RecordType.DNSKEY).stream()
        .filter(Dnskey::isOne)
        .map(Dnskey::new)
        .toList();
  }

  static boolean signsKeys(Zone zone, Dnskey key) {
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
