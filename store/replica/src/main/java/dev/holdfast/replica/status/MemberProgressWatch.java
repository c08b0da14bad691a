package dev.holdfast.replica.status;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Finds the members that are behind this node and do not advance, however small their lag is.
///
/// It compares the applied indexes that members report with their status requests. Raft's own
/// figures would miss a member that stores entries and does not apply them.
public final class MemberProgressWatch {

  /// A member has had `index`, and has been behind, from `sinceNanos` on.
  private record Behind(long index, long sinceNanos) {}

  private final Function<String, Optional<Long>> applied;
  private final Duration limit;
  private final Map<String, Behind> behind = new HashMap<>();
  private volatile SortedMap<String, Duration> stalled = new TreeMap<>();

  /// @param applied returns the index that a member has last reported, if it has reported one
  /// @param limit how long a member may stay at one index while it is behind
  public MemberProgressWatch(Function<String, Optional<Long>> applied, Duration limit) {
    this.applied = applied;
    this.limit = limit;
  }

  /// Compares `members` with this node, which has applied the log up to `own`. For one thread.
  public void look(Collection<String> members, long own, long nanos) {
    behind.keySet().retainAll(members);
    SortedMap<String, Duration> found = new TreeMap<>();
    for (String member : members) {
      long index = applied.apply(member).orElse(own);
      if (index >= own) {
        behind.remove(member);
      } else if (!behind.containsKey(member) || behind.get(member).index() != index) {
        behind.put(member, new Behind(index, nanos));
      } else if (nanos - behind.get(member).sinceNanos() >= limit.toNanos()) {
        found.put(member, Duration.ofNanos(nanos - behind.get(member).sinceNanos()));
      }
    }
    stalled = found;
  }

  /// The members that have made no progress for longer than the limit, and for how long.
  public Map<String, Duration> stalled() {
    return Map.copyOf(stalled);
  }

  /// The number of `members` that have applied the entry at `index`.
  public long countApplied(Collection<String> members, long index) {
    return members.stream()
        .flatMap(it -> applied.apply(it).stream())
        .filter(it -> it >= index)
        .count();
  }
}
