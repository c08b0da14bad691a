package dev.holdfast.dns.responder;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the questions whose answers differ between two versions of all zones, as far as they
/// depend on the records of one name alone.
final class ChangedNames {

  /// More changed names are not worth a search of the table: their answers are compiled again.
  private static final int MAX_NAMES = 1000;

  private final List<DomainName> zones = new ArrayList<>();
  private final List<DomainName> signedAnew = new ArrayList<>();
  private final List<Changed> names = new ArrayList<>();
  private boolean everything;

  /// @param before what the name held in the earlier version
  record Changed(DomainName name, RecordSets before) {}

  static ChangedNames between(Zones before, Zones after) {
    ChangedNames changed = new ChangedNames();
    changed.everything = before.apexes() != after.apexes();
    if (!changed.everything) {
      before.byName().differences(after.byName(), changed::zone);
    }
    return changed;
  }

  /// Whether any name may be answered differently.
  boolean everything() {
    return everything;
  }

  /// The zones that have changed at all.
  List<DomainName> zones() {
    return zones;
  }

  /// The zones whose unchanged records may have other signatures.
  List<DomainName> signedAnew() {
    return signedAnew;
  }

  List<Changed> names() {
    return names;
  }

  private void zone(DomainName apex, Optional<Zone> before, Optional<Zone> after) {
    zones.add(apex);
    if (!areSignedAlike(before.orElseThrow(), after.orElseThrow())) {
      signedAnew.add(apex);
    }
    if (!everything) {
      before
          .orElseThrow()
          .endpoints()
          .differences(
              after.orElseThrow().endpoints(),
              (name, was, is) -> name(apex, name, contents(was), contents(is)));
    }
  }

  /// Any change of a zone that was signed elsewhere replaces or voids all its signatures.
  private static boolean areSignedAlike(Zone before, Zone after) {
    if (before.signing().isPresent() && after.signing().isPresent()) {
      return before.signing().get().signsLike(after.signing().get());
    }
    return before.signing().equals(after.signing())
        && !Signatures.areIn(before)
        && !Signatures.areIn(after);
  }

  private static RecordSets contents(Optional<Endpoint> endpoint) {
    return endpoint.map(known -> known.live().contents()).orElse(RecordSets.NONE);
  }

  private void name(DomainName apex, DomainName name, RecordSets before, RecordSets after) {
    if (everything || before == after) {
      return;
    }
    if (names.size() == MAX_NAMES
        || hidesNames(apex, name, before) != hidesNames(apex, name, after)) {
      everything = true;
      return;
    }
    names.add(new Changed(name, before));
  }

  /// Whether the names below `name` are answered with a referral or a redirection.
  private static boolean hidesNames(DomainName apex, DomainName name, RecordSets contents) {
    return contents.has(RecordType.DNAME) || (contents.has(RecordType.NS) && !name.equals(apex));
  }
}
