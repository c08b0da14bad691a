package dev.holdfast.endpoint;

import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The values among which health checks and drains may move an endpoint. They arrive with a plan
/// that the zone's guard has judged, so the store can tell a fail-over from any other change
/// without trusting the plan that makes it.
///
/// @param inOrder the pools of each type in the order of preference; a record's own values are its
///   last pool
public record Pools(List<Pool> inOrder) {

  public static final Pools NONE = new Pools(List.of());

  /// The octets of a pool beside its values, and of a value beside its own.
  private static final int OVERHEAD_OCTETS = 8;

  public record Pool(RecordType type, int ttlSeconds, List<Rdata> values) {

    public Pool {
      if (!type.isAddress() && !type.equals(RecordType.CNAME)) {
        throw new IllegalArgumentException("a pool has the type A, AAAA or CNAME, not " + type);
      }
      values = values.stream().sorted().distinct().toList();
    }
  }

  public Pools {
    inOrder = List.copyOf(inOrder);
  }

  public boolean isEmpty() {
    return inOrder.isEmpty();
  }

  /// Whether the change only moves the endpoint among these values. Each record set that differs
  /// must be of a pooled type, and must either be deleted or have only values of the pools.
  public boolean allows(RecordSets live, RecordSets next) {
    return !isEmpty()
        && live.asList().stream().allMatch(set -> next.has(set.type()) || has(set.type()))
        && next.asList().stream()
            .allMatch(set ->
                live.asList().contains(set) || holds(set.type(), set.ttlSeconds(), set.rdata()));
  }

  /// Whether `next` would allow a fail-over that these pools do not allow.
  public boolean widens(Pools next) {
    return !equals(next)
        && !next.inOrder.stream()
            .allMatch(pool -> holds(pool.type(), pool.ttlSeconds(), pool.values()));
  }

  /// The addresses that the change removes in favour of an earlier pool.
  public List<Rdata> sparesGivenUp(RecordSets live, RecordSets next) {
    return rankedOnlyIn(live, next, false);
  }

  /// The addresses that the change adds from the best pool in use, or from a better one.
  public List<Rdata> returned(RecordSets live, RecordSets next) {
    return rankedOnlyIn(next, live, true);
  }

  /// The addresses that only `one` has, and whose rank is, or is not, at least as good as the best
  /// rank in `other`.
  private List<Rdata> rankedOnlyIn(RecordSets one, RecordSets other, boolean isAsGood) {
    List<Rdata> found = new ArrayList<>();
    for (RecordSet set : one) {
      if (set.type().isAddress()) {
        Map<Rdata, Integer> ranks = ranks(set.type());
        Set<Rdata> others =
            Set.copyOf(other.find(set.type()).map(RecordSet::rdata).orElse(List.of()));
        int none = Integer.MAX_VALUE;
        int best = others.stream().mapToInt(it -> ranks.getOrDefault(it, none)).min().orElse(none);
        set.rdata().stream()
            .filter(it -> ranks.containsKey(it) && !others.contains(it))
            .filter(it -> (ranks.get(it) <= best) == isAsGood)
            .forEach(found::add);
      }
    }
    return found;
  }

  /// The place of the first pool that has each value.
  private Map<Rdata, Integer> ranks(RecordType type) {
    Map<Rdata, Integer> ranks = new HashMap<>();
    for (int rank = 0; rank < inOrder.size(); rank++) {
      if (inOrder.get(rank).type().equals(type)) {
        for (Rdata value : inOrder.get(rank).values()) {
          ranks.putIfAbsent(value, rank);
        }
      }
    }
    return ranks;
  }

  private boolean has(RecordType type) {
    return ofType(type).findAny().isPresent();
  }

  private boolean holds(RecordType type, int ttlSeconds, List<Rdata> values) {
    Set<Rdata> all = new HashSet<>();
    ofType(type).filter(it -> it.ttlSeconds() == ttlSeconds).forEach(it -> all.addAll(it.values()));
    return has(type) && all.containsAll(values);
  }

  private Stream<Pool> ofType(RecordType type) {
    return inOrder.stream().filter(pool -> pool.type().equals(type));
  }

  /// What they add to the size of a plan.
  public long octets() {
    long octets = 0;
    for (Pool pool : inOrder) {
      octets += OVERHEAD_OCTETS;
      for (Rdata value : pool.values()) {
        octets += OVERHEAD_OCTETS + value.length();
      }
    }
    return octets;
  }
}
