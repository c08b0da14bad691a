package dev.holdfast.protocol.zones;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The import of a zone that is signed elsewhere, or was until now: signatures and proofs of
/// absence are those of the file, and none of the earlier ones stays.
///
/// A signed zone goes live as it was signed or not at all: with the file's serial, and without
/// names that the file lacks.
final class SignedImport {

  /// Names that one refusal lists.
  private static final int MAX_LISTED = 100;

  private final State state;
  private final DomainName apex;
  private final PlanContents file;
  private final boolean isSigned;

  /// @param state with the zone in it
  SignedImport(State state, DomainName apex, PlanContents file) {
    this.state = state;
    this.apex = apex;
    this.file = file;
    this.isSigned =
        state.has(Feature.SIGNED_IMPORTS)
            && state.zones().find(apex).flatMap(Zone::signing).isEmpty()
            && file.endpoints().getOrDefault(apex, RecordSets.NONE).has(RecordType.RRSIG);
  }

  boolean isSigned() {
    return isSigned;
  }

  /// Why the zone would not be as it was signed.
  ///
  /// @param last the serial that secondaries have, if any
  List<Refusal> problems(Optional<Serial> last, Serial serial) {
    List<Refusal> problems = new ArrayList<>();
    if (!isSigned) {
      return problems;
    }
    last.filter(earlier -> earlier.isAfter(serial))
        .ifPresent(earlier -> problems.add(new Refusal.SerialBehind(apex, earlier, serial)));
    for (DomainName owner : left(false)) {
      problems.add(new Refusal.NotInSignedFile(owner));
    }
    return problems;
  }

  /// The names that hold only signatures and proofs of an earlier file.
  List<DomainName> outdated() {
    Zone zone = state.zones().find(apex).orElseThrow();
    return state.has(Feature.SIGNED_IMPORTS) && (isSigned || Signatures.areIn(zone))
        ? left(true)
        : List.of();
  }

  /// The names that answer and are not in the file.
  ///
  /// @param onlySignatures those without data of their own, else the first of those with data
  private List<DomainName> left(boolean onlySignatures) {
    List<DomainName> left = new ArrayList<>();
    Zone zone = state.zones().find(apex).orElseThrow();
    for (Map.Entry<DomainName, Endpoint> entry : zone.endpoints().entrySet()) {
      RecordSets contents = entry.getValue().live().contents();
      if (!contents.isEmpty()
          && Signatures.areAllOf(contents) == onlySignatures
          && !isInFile(entry.getKey())
          && (onlySignatures || left.size() < MAX_LISTED)) {
        left.add(entry.getKey());
      }
    }
    return left;
  }

  private boolean isInFile(DomainName owner) {
    return file.covers(owner) || !owner.equals(apex) && file.covers(owner.in(apex));
  }
}
