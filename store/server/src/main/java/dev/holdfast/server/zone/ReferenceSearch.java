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
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Lists the record sets that point to the names of one call, as far as the caller may read them.
final class ReferenceSearch {

  private static final int MAX_LISTED = 20;

  /// The most index entries that are examined for one name and kind. A dialog waits for the result,
  /// so the search must end well within the time limit of a scan.
  private static final int MAX_EXAMINED = 20_000;

  /// Hosts are first, so that many aliases cannot push the one MX record out of the list.
  private static final List<Kind> ORDER =
      List.of(Kind.HOST, Kind.CNAME, Kind.PARENT_CNAME, Kind.ALIAS, Kind.POINTER, Kind.ADDRESS);

  private final State state;
  private final Zones zones;
  private final String caller;
  private final ScanLimit limit;
  private long examined;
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
    for (Kind kind : ORDER) {
      long last = examined + MAX_EXAMINED;
      BooleanSupplier goesOn = () -> mayExamine(last, list);
      NameReferences.to(searched(name, kind), zones, Set.of(kind), goesOn)
          .filter(reference -> dependsOn(reference, name))
          .forEach(reference -> offer(reference, list));
    }
    return list.build();
  }

  /// Marks the list as incomplete if the answer is no.
  private boolean mayExamine(long last, ReferenceList.Builder list) {
    isOutOfTime = isOutOfTime || limit.isReachedAfter(++examined);
    boolean isFull = list.getMore() && list.getRecordSetsCount() == MAX_LISTED;
    boolean ends = isOutOfTime || isFull || examined > last;
    list.setMore(list.getMore() || ends);
    return !ends;
  }

  private void offer(Reference reference, ReferenceList.Builder list) {
    DomainName owner = zones.nameIn(reference.zone(), reference.owner());
    if (!Permissions.mayRead(state, caller, new Area.Name(owner))) {
      list.setHidden(true);
    } else if (list.getRecordSetsCount() == MAX_LISTED) {
      list.setMore(true);
    } else {
      list.addRecordSets(
          RecordSetReference.newBuilder()
              .setName(owner.toString())
              .setType(TypeText.print(reference.type()))
              .setKind(message(reference.kind()))
              .setTarget(reference.target().toString()));
    }
  }

  /// The NS records of an apex do not answer for the names below it, as those of a delegation do.
  /// So the hosts and aliases of an apex are looked up without its records.
  private NameState searched(NameState name, Kind kind) {
    return Kind.DEPENDENT.contains(kind)
            && zones.find(name.owner()).isPresent()
            && !name.contents().has(RecordType.DNAME)
        ? new NameState(name.owner(), name.zone(), Optional.empty())
        : name;
  }

  /// A delegation that points to its own glue does not depend on itself.
  private boolean dependsOn(Reference reference, NameState name) {
    return reference.target().equals(name.owner().plain())
        || (!reference.owner().equals(name.owner())
            && NameReferences.reaches(reference, name, zones));
  }

  private static ReferenceKind message(Kind kind) {
    return switch (kind) {
      case HOST -> ReferenceKind.REFERENCE_KIND_HOST;
      case CNAME, PARENT_CNAME -> ReferenceKind.REFERENCE_KIND_CNAME;
      case ALIAS -> ReferenceKind.REFERENCE_KIND_ALIAS;
      case POINTER -> ReferenceKind.REFERENCE_KIND_POINTER;
      case ADDRESS -> ReferenceKind.REFERENCE_KIND_ADDRESS;
    };
  }
}
