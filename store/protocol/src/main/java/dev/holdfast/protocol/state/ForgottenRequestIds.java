package dev.holdfast.protocol.state;

import dev.holdfast.collection.RecentValues;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.Digest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Ids of requests whose replies were dropped, so that a late repetition is not carried out as a
/// new request. Ids that contain their time are not stored: see [DatedId].
///
/// @param inOrder the first 64 bits of the SHA-256 of each id, oldest first
/// @param places the position of each hash in `inOrder`; derived from that list
/// @param next the position that the next hash gets
public record ForgottenRequestIds(
    RecentValues<Long> inOrder, SortedTable<Long, Long> places, long next) {

  /// How many are kept; beyond that the oldest are dropped.
  public static final int KEPT = 100_000;

  public static final ForgottenRequestIds NONE =
      new ForgottenRequestIds(RecentValues.empty(), SortedTable.empty(), 0);

  /// @param oldestFirst the hashes that are kept, the last of which is followed by `next`
  public static ForgottenRequestIds of(List<Long> oldestFirst, long next) {
    ForgottenRequestIds ids =
        new ForgottenRequestIds(
            RecentValues.empty(), SortedTable.empty(), next - oldestFirst.size());
    for (Long hash : oldestFirst) {
      ids = ids.with(hash);
    }
    return ids;
  }

  public boolean contains(String id) {
    return !places.isEmpty() && places.containsKey(hash(id));
  }

  public ForgottenRequestIds with(String id) {
    return DatedId.madeAt(id).isPresent() ? this : with((Long) hash(id));
  }

  private ForgottenRequestIds with(Long hash) {
    ForgottenRequestIds more =
        new ForgottenRequestIds(inOrder.plus(next, hash), places.plus(hash, next), next + 1);
    return more.inOrder.size() > KEPT ? more.withoutFirst() : more;
  }

  private ForgottenRequestIds withoutFirst() {
    long place = inOrder.firstPlace();
    Long hash = inOrder.get(place);
    boolean latest = places.get(hash) == place;
    return new ForgottenRequestIds(
        inOrder.withoutFirst(), latest ? places.minus(hash) : places, next);
  }

  private static long hash(String id) {
    byte[] digest = Digest.ofContent(id.getBytes(StandardCharsets.UTF_8)).toBytes();
    return ByteBuffer.wrap(digest).getLong();
  }
}
