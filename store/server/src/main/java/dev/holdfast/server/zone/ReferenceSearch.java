package dev.holdfast.server.zone;

import dev.holdfast.access.Area;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NameReferences;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.read.ScanLimit;
import dev.holdfast.v1.RecordSetReference;
import dev.holdfast.v1.ReferenceKind;
import dev.holdfast.v1.ReferenceList;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Reference;
import dev.holdfast.zone.Reference.Kind;
import dev.holdfast.zone.Zones;
import java.util.List;
import java.util.Set;

/// Lists the record sets that point to the names of one call, as far as the caller may read them.
final class ReferenceSearch {

  private static final int MAX_LISTED = 20;

  /// Hosts are first, so that many aliases cannot push the one MX record out of the list.
  private static final List<Set<Kind>> ORDER =
      List.of(Set.of(Kind.HOST), Kind.ALIASES, Set.of(Kind.POINTER, Kind.ADDRESS));

  private final State state;
  private final Zones zones;
  private final String caller;
  private final ScanLimit limit;
  private long skipped;
  private boolean isOutOfTime;

  ReferenceSearch(State state, String caller, ScanLimit limit) {
    this.state = state;
    this.zones = state.zones();
    this.caller = caller;
    this.limit = limit;
  }

  ReferenceList to(DomainName owner) {
    NameState name = zones.at(owner);
    ReferenceList.Builder list = ReferenceList.newBuilder().setName(owner.toString());
    // An iterator would not do, because it reads each inner stream of a flatMap to its end.
    boolean isComplete =
        !isOutOfTime
            && ORDER.stream()
                .allMatch(kinds ->
                    NameReferences.to(name, zones, kinds).allMatch(it -> offer(it, name, list)));
    return list.setMore(!isComplete).build();
  }

  /// Adds `reference` if it belongs in the list, and returns whether the search goes on.
  private boolean offer(Reference reference, NameState name, ReferenceList.Builder list) {
    if (!dependsOn(reference, name)) {
      return skip();
    }
    DomainName owner = zones.nameIn(reference.zone(), reference.owner());
    if (!Permissions.mayRead(state, caller, new Area.Name(owner))) {
      list.setHidden(true);
      return skip();
    }
    if (list.getRecordSetsCount() == MAX_LISTED) {
      return false;
    }
    list.addRecordSets(
        RecordSetReference.newBuilder()
            .setName(owner.toString())
            .setType(TypeText.print(reference.type()))
            .setKind(message(reference.kind()))
            .setTarget(reference.target().toString()));
    return true;
  }

  private boolean skip() {
    isOutOfTime = limit.isReachedAfter(++skipped);
    return !isOutOfTime;
  }

  /// The NS records of an apex do not answer for the names below it, as those of a delegation do. A
  /// delegation that points to its own glue does not depend on itself.
  private boolean dependsOn(Reference reference, NameState name) {
    DomainName owner = name.owner();
    if (reference.target().equals(owner)) {
      return true;
    }
    boolean isApex = zones.find(owner).isPresent() && !name.contents().has(RecordType.DNAME);
    return !isApex
        && !reference.owner().equals(owner)
        && NameReferences.reaches(reference, name, zones);
  }

  private static ReferenceKind message(Kind kind) {
    return switch (kind) {
      case HOST -> ReferenceKind.REFERENCE_KIND_HOST;
      case CNAME -> ReferenceKind.REFERENCE_KIND_CNAME;
      case ALIAS -> ReferenceKind.REFERENCE_KIND_ALIAS;
      case POINTER -> ReferenceKind.REFERENCE_KIND_POINTER;
      case ADDRESS -> ReferenceKind.REFERENCE_KIND_ADDRESS;
    };
  }
}
