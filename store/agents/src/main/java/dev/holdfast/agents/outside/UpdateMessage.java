package dev.holdfast.agents.outside;

import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// One DNS UPDATE (RFC 2136): prerequisites that compare markers, and the changes. The server
/// carries out all of it or nothing.
final class UpdateMessage {

  /// The octets for changes in one message. A DNS message is limited to 64 KiB, and the rest is for
  /// the zone and the TSIG record.
  static final int OCTETS = 64_000;

  /// The part of [#OCTETS] that is reserved for markers.
  private static final int MARKER_OCTETS = 6_000;

  /// How many record sets one message changes. The time that BIND needs grows faster than linearly
  /// with their number.
  static final int RECORD_SETS = 250;

  /// The octets of a record besides its data and the first labels of its name: a pointer to the
  /// zone's name, the type, the class, the TTL and the length.
  private static final int FIXED_OCTETS = 12;

  /// The octets for one marker besides its data. It takes three records: to compare, delete and add
  /// it.
  private static final int MARKER_RECORDS = 3 * (FIXED_OCTETS + 17);

  private UpdateMessage() {}

  /// Builds the message for the changes. Its prerequisites require that the zone is still adopted,
  /// and that no earlier release has adopted it again, because its enactors compare other markers.
  static Update of(DomainName zone, List<TargetChange> changes, List<MarkerChange> markers) {
    Update update = new Update(DnsjavaRecords.name(zone));
    if (markers.stream().noneMatch(one -> one.marker().equals(Markers.root(zone)))) {
      update.present(DnsjavaRecords.name(Markers.root(zone)), Type.TXT);
    }
    if (markers.stream().noneMatch(one -> one.marker().equals(EndpointMarker.root(zone)))) {
      update.absent(DnsjavaRecords.name(EndpointMarker.root(zone)), Type.TXT);
    }
    markers.forEach(change -> require(update, change));
    // Knot leaves out a DNAME while there are names below it, so deletions come first.
    changes.forEach(change -> delete(update, change));
    changes.forEach(
        change -> DnsjavaRecords.records(change.owner(), next(change)).forEach(update::add));
    markers.stream().filter(change -> !change.isSame()).forEach(change -> replace(update, change));
    return update;
  }

  /// Distributes the changes over messages. Changes with the same marker share a message if they
  /// fit, because two messages with the same marker cannot be under way together.
  ///
  /// @param refused receives the changes that fit into no message, with the reason
  static List<List<TargetChange>> batches(
      Markers markers, List<TargetChange> changes, Map<DomainName, String> refused) {
    List<List<TargetChange>> batches = new ArrayList<>();
    int freeOctets = 0;
    int freeSets = 0;
    for (List<TargetChange> group : groups(markers, changes)) {
      int groupSets = group.stream().mapToInt(UpdateMessage::sets).sum();
      freeSets = groupSets > freeSets && groupSets <= RECORD_SETS ? 0 : freeSets;
      for (TargetChange change : group) {
        int octets = octets(markers.zone(), change);
        if (octets > OCTETS - MARKER_OCTETS) {
          refused.put(change.owner(), "its records do not fit into one DNS message of 64 KiB");
          continue;
        }
        if (octets > freeOctets || sets(change) > freeSets) {
          batches.add(new ArrayList<>());
          freeOctets = OCTETS - MARKER_OCTETS;
          freeSets = RECORD_SETS;
        }
        batches.getLast().add(change);
        freeOctets -= octets;
        freeSets -= sets(change);
      }
    }
    return batches;
  }

  private static int sets(TargetChange change) {
    return Math.max(1, Math.max(change.held().contents().size(), next(change).size()));
  }

  /// The key of a group of changes: their phase in the order of writing, and their marker.
  private record GroupKey(int phase, String marker) {}

  /// Groups the changes by marker, in the order in which they must be written. Names below a DNAME
  /// are removed before it is added, and added after it is removed. In each phase the apex comes
  /// first, because writing it adopts the zone.
  static Collection<List<TargetChange>> groups(Markers markers, List<TargetChange> changes) {
    SortedMap<GroupKey, List<TargetChange>> groups =
        new TreeMap<>(Comparator.comparingInt(GroupKey::phase).thenComparing(GroupKey::marker));
    for (TargetChange change : changes) {
      DomainName owner = change.owner();
      int phase = 2 * phase(change) + (owner.equals(markers.zone()) ? 0 : 1);
      groups
          .computeIfAbsent(new GroupKey(phase, markers.markerPrefix(owner)), _ -> new ArrayList<>())
          .add(change);
    }
    // A marker this full will be divided. Sorting by hash keeps the names of each child together.
    groups.values().stream()
        .filter(group -> group.size() > RECORD_SETS)
        .forEach(group -> group.sort(Comparator.comparing(change -> Markers.hash(change.owner()))));
    return groups.values();
  }

  private static int phase(TargetChange change) {
    if (next(change).has(RecordType.DNAME)) {
      return 2;
    }
    boolean removes = change.contents().isPresent() && next(change).isEmpty();
    return removes || change.held().contents().has(RecordType.DNAME) ? 0 : 1;
  }

  /// Whether a message would be too long.
  static boolean isTooLong(
      DomainName zone, List<TargetChange> changes, List<MarkerChange> markers) {
    int octets = markers.stream().mapToInt(one -> one.octets() + MARKER_RECORDS).sum();
    return octets > MARKER_OCTETS
        && octets + changes.stream().mapToInt(change -> octets(zone, change)).sum() > OCTETS;
  }

  /// An upper bound on the octets of a change, without its markers. Names are compressed with a
  /// pointer to the zone's name at the start of the message.
  private static int octets(DomainName zone, TargetChange change) {
    int record = change.owner().wireLength() - zone.wireLength() + FIXED_OCTETS;
    int octets = replaced(change).size() * record;
    for (RecordSet set : next(change)) {
      for (Rdata rdata : set.rdata()) {
        octets += record + rdata.length();
      }
    }
    return octets;
  }

  /// The record sets that the message adds.
  private static RecordSets next(TargetChange change) {
    return change.contents().orElse(RecordSets.NONE);
  }

  private static void require(Update update, MarkerChange change) {
    Name marker = DnsjavaRecords.name(change.marker());
    change
        .before()
        .ifPresentOrElse(
            held -> records(marker, held, 0).forEach(update::present),
            () -> update.absent(marker, Type.TXT));
  }

  /// The types whose sets the message deletes, and creates again where they stay. It never deletes
  /// all types of a name: at the top of a zone, BIND 9.20 would lose the keys that sign it.
  private static List<RecordType> replaced(TargetChange change) {
    List<RecordType> types = new ArrayList<>();
    if (change.contents().isPresent()) {
      RecordSets held = change.held().contents();
      held.forEach(set -> types.add(set.type()));
      next(change)
          .forEach(set -> {
            if (!held.has(set.type())) {
              types.add(set.type());
            }
          });
    }
    return types;
  }

  private static void delete(Update update, TargetChange change) {
    Name owner = DnsjavaRecords.name(change.owner());
    replaced(change).forEach(type -> update.delete(owner, type.code()));
  }

  private static void replace(Update update, MarkerChange change) {
    Name marker = DnsjavaRecords.name(change.marker());
    if (change.before().isPresent()) {
      update.delete(marker, Type.TXT);
    }
    change
        .after()
        .ifPresent(next -> records(marker, next.held(), Markers.TTL).forEach(update::add));
  }

  private static List<Record> records(Name marker, RecordSet set, int ttl) {
    return set.rdata().stream()
        .map(rdata -> Record.newRecord(marker, Type.TXT, DClass.IN, ttl, rdata.toBytes()))
        .toList();
  }
}
