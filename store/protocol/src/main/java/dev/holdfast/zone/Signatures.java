package dev.holdfast.zone;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Signing;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The record sets that signing adds to a zone: signatures, and the chain that proves what does not
/// exist (RFC 4034, RFC 5155).
public final class Signatures {

  private static final Set<Integer> TYPES = Set.of(RecordType.RRSIG.code(), 47, 50, 51);

  private Signatures() {}

  /// The types of signatures and proofs of absence, in ascending order.
  public static List<RecordType> types() {
    return TYPES.stream().sorted().map(RecordType::of).toList();
  }

  /// Whether `zone` was signed elsewhere.
  public static boolean areIn(Zone zone) {
    return zone.contents(zone.name()).has(RecordType.RRSIG);
  }

  /// Whether `zone`, which was signed elsewhere, has changed after it got its signatures. Every
  /// change raises the serial, so the signature of the SOA no longer matches and the nodes answer
  /// without signatures.
  ///
  /// The result is false where the history of the apex does not show the change. The search stops
  /// at the first changed name, so it reads the whole zone only if the signatures are intact.
  public static boolean areOutdatedIn(Zone zone) {
    Endpoint apex = zone.endpoint(zone.name()).orElseThrow();
    Live signed = apex.live();
    Optional<RecordSet> signatures = signed.contents().find(RecordType.RRSIG);
    // A restore raises the serial too, and lifts the zone's floor above all earlier changes.
    return changedUnder(signed) <= zone.floor()
        || apex.previousOther()
            .filter(earlier -> earlier.contents().find(RecordType.RRSIG).equals(signatures))
            .isPresent()
        || zone.endpoints().values().stream().anyMatch(other -> isLater(other.live(), signed));
  }

  /// The revision alone does not suffice. An import that keeps the serial can change other names
  /// and leave the apex as it is, which then gets only the import's generation.
  private static boolean isLater(Live live, Live apex) {
    return live.change().revision() > apex.change().revision()
        && changedUnder(live) > apex.generation();
  }

  /// The generation that made these contents live. Formats before 6 do not store it, so for their
  /// changes it is that of the last plan that has restated the contents.
  private static long changedUnder(Live live) {
    return live.change().generation() == 0 ? live.generation() : live.change().generation();
  }

  /// Whether `contents` hold something, and nothing but what signing adds.
  public static boolean areAllOf(RecordSets contents) {
    return !contents.isEmpty() && without(contents).isEmpty();
  }

  /// `contents` as they were before the zone was signed.
  public static RecordSets without(RecordSets contents) {
    if (!hasAny(contents)) {
      return contents;
    }
    List<RecordSet> others = contents.asList().stream().filter(set -> !isOne(set)).toList();
    return others.isEmpty() ? RecordSets.NONE : RecordSets.of(others);
  }

  /// `contents` without all that the nodes add to a zone which they sign; the same object if they
  /// have none of it. A DS at the apex goes too: it is the parent's.
  public static RecordSets unsigned(RecordSets contents, boolean atApex) {
    RecordSets rest = without(contents);
    if (!atApex) {
      return rest;
    }
    for (RecordSet set : contents) {
      if (Signing.isOfKeys(set.type()) || set.type().equals(RecordType.DS)) {
        rest = rest.without(set.type());
      }
    }
    return rest;
  }

  /// Whether `type` is RRSIG, NSEC, NSEC3 or NSEC3PARAM.
  public static boolean isOne(RecordType type) {
    return TYPES.contains(type.code());
  }

  private static boolean hasAny(RecordSets contents) {
    return contents.has(RecordType.RRSIG)
        || contents.has(RecordType.NSEC)
        || contents.has(RecordType.NSEC3)
        || contents.has(RecordType.NSEC3PARAM);
  }

  private static boolean isOne(RecordSet set) {
    return isOne(set.type());
  }
}
