package dev.holdfast.agents.planner;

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
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/// Identifies what plan files say, whatever their layout and the health of their backends. Both
/// parts are sums over the names, so that a change costs what has changed.
///
/// @param ofRecords the digest of the record sets, with each pool as if all its backends were up
/// @param ofPools the digest of pools, checks, policies and kept types
record FilesDigest(PlannedContents files, long ofRecords, long ofPools) {

  static final FilesDigest NONE = new FilesDigest(PlannedContents.NONE, 0, 0);

  long whole() {
    return ofRecords + ofPools;
  }

  FilesDigest next(PlannedContents changed) {
    return new FilesDigest(
        changed,
        ofRecords + difference(files.endpoints(), changed.endpoints(), FilesDigest::records),
        ofPools
            + difference(files.pools(), changed.pools(), FilesDigest::pools)
            + difference(files.kept(), changed.kept(), FilesDigest::kept));
  }

  private static <V> long difference(
      SortedTable<DomainName, V> before,
      SortedTable<DomainName, V> after,
      BiFunction<DomainName, V, Digest> digest) {
    long[] sum = {0};
    before.differences(
        after,
        (owner, was, is) -> {
          was.ifPresent(value -> sum[0] -= number(digest.apply(owner, value)));
          is.ifPresent(value -> sum[0] += number(digest.apply(owner, value)));
        });
    return sum[0];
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
