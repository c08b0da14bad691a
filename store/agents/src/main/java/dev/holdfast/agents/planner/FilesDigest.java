package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.Delegation;
import dev.holdfast.agents.planfile.DynamicRecord;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.plan.PlanDigest;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Identifies what plan files say, whatever their layout and the health of their backends. All
/// parts are sums over the names, so that a change costs what has changed.
///
/// @param ofRecords the digest of the record sets, with each pool as if all its backends were up
/// @param ofPools the digest of pools, checks, policies and kept types
/// @param byZone both digests together for each zone that has names
record FilesDigest(
    PlannedContents files, long ofRecords, long ofPools, SortedTable<DomainName, Long> byZone) {

  static final FilesDigest NONE = new FilesDigest(PlannedContents.NONE, 0, 0, SortedTable.empty());

  long whole() {
    return ofRecords + ofPools;
  }

  FilesDigest next(PlannedContents changed) {
    Map<DomainName, Long> changes = new HashMap<>();
    long records =
        ofRecords + difference(changed, PlannedContents::endpoints, FilesDigest::records, changes);
    long pools =
        ofPools
            + difference(changed, PlannedContents::pools, FilesDigest::pools, changes)
            + difference(changed, PlannedContents::kept, FilesDigest::kept, changes);
    SortedTable<DomainName, Long> zones = byZone;
    for (Map.Entry<DomainName, Long> change : changes.entrySet()) {
      long sum = zones.getOrDefault(change.getKey(), 0L) + change.getValue();
      zones = sum == 0 ? zones.minus(change.getKey()) : zones.plus(change.getKey(), sum);
    }
    return new FilesDigest(changed, records, pools, zones);
  }

  /// Returns by how much the sum over one part of the files changes, and adds the share of each
  /// zone to `ofZones`.
  private <V> long difference(
      PlannedContents changed,
      Function<PlannedContents, SortedTable<DomainName, V>> part,
      BiFunction<DomainName, V, Digest> digest,
      Map<DomainName, Long> ofZones) {
    long[] sum = {0};
    part.apply(files)
        .differences(
            part.apply(changed),
            (owner, was, is) -> {
              long before = was.map(value -> number(digest.apply(owner, value))).orElse(0L);
              long after = is.map(value -> number(digest.apply(owner, value))).orElse(0L);
              sum[0] += after - before;
              ofZones.merge(zoneOf(owner, files), -before, Long::sum);
              ofZones.merge(zoneOf(owner, changed), after, Long::sum);
            });
    return sum[0];
  }

  private static DomainName zoneOf(DomainName owner, PlannedContents contents) {
    return owner.isOuterSide()
        ? owner.outerZone()
        : Delegation.zoneOf(owner, contents).orElse(DomainName.ROOT);
  }

  private static long number(Digest digest) {
    return ByteBuffer.wrap(digest.toBytes()).getLong();
  }

  private static Digest records(DomainName owner, RecordSets contents) {
    return PlanDigest.extend(PlanDigest.EMPTY, owner, contents);
  }

  /// Leaves out the place in the file, which differs between planners.
  private static Digest pools(DomainName owner, List<DynamicRecord> sets) {
    StringBuilder text = new StringBuilder(owner.toString());
    sets.forEach(set -> text.append(set.definition()));
    return Digest.ofContent(text.toString().getBytes(StandardCharsets.UTF_8));
  }

  /// Most apexes keep their NS records. Leaving that out gives ordinary files the digest that
  /// planners of earlier releases compute.
  private static Digest kept(DomainName owner, Set<RecordType> types) {
    List<RecordType> others =
        types.stream().filter(it -> !it.equals(RecordType.NS)).sorted().toList();
    return others.isEmpty()
        ? Digest.of(new byte[Digest.OCTETS])
        : Digest.ofContent((owner + " " + others).getBytes(StandardCharsets.UTF_8));
  }
}
