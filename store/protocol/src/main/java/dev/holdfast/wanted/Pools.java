package dev.holdfast.wanted;

import dev.holdfast.format.Legacy;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The values among which a planner of release 0.2.0 may move an endpoint with a health plan. They
/// arrive with a plan that the zone's guard has judged. Later planners state a [Definition]
/// instead.
///
/// @param inOrder the pools of each type and variant in the order of preference; a record's own
///   values are the last pool of each variant
@Legacy
public record Pools(List<Pool> inOrder) {

  public static final Pools NONE = new Pools(List.of());

  /// The octets of a pool beside its values, and of a value beside its own.
  private static final int OVERHEAD_OCTETS = 8;

  /// @param variant the number of the variant that may publish the values; 0 for the default rule
  public record Pool(RecordType type, int ttlSeconds, List<Rdata> values, int variant) {

    public Pool {
      if (!type.isAddress() && !type.equals(RecordType.CNAME)) {
        throw new IllegalArgumentException("a pool has the type A, AAAA or CNAME, not " + type);
      }
      values = type.isAddress() ? values : values.stream().map(Rdata::canonical).toList();
      values = List.copyOf(isAscending(values) ? values : new TreeSet<>(values));
    }

    private static boolean isAscending(List<Rdata> values) {
      for (int i = 1; i < values.size(); i++) {
        if (values.get(i - 1).compareTo(values.get(i)) >= 0) {
          return false;
        }
      }
      return true;
    }
  }

  public Pools {
    inOrder = List.copyOf(inOrder);
  }

  /// The pools that such a planner has for the same files.
  public static Pools of(Definition definition) {
    List<Pool> pools = new ArrayList<>();
    for (PooledSet set : definition.pooled()) {
      int ttl = set.lastResort().ttlSeconds();
      for (int variant = 0; variant <= set.rules().size(); variant++) {
        for (var pool : set.poolsOf(variant)) {
          if (!pool.values().isEmpty()) {
            pools.add(new Pool(set.type(), ttl, pool.values(), variant));
          }
        }
        pools.add(new Pool(set.type(), ttl, set.lastResort().rdata(), variant));
      }
    }
    return new Pools(pools);
  }

  public boolean isEmpty() {
    return inOrder.isEmpty();
  }

  public List<RecordType> types() {
    return inOrder.stream().map(Pool::type).distinct().toList();
  }

  /// The pools of the types that `isKept` accepts.
  public Pools only(Predicate<RecordType> isKept) {
    List<Pool> kept = inOrder.stream().filter(pool -> isKept.test(pool.type())).toList();
    return kept.isEmpty() ? NONE : new Pools(kept);
  }

  /// Whether the change only moves the endpoint among these values. Each record set that differs
  /// must be of a pooled type, and must either be deleted or have only values of the pools. The
  /// conditions of its variants must stay, and each variant must keep to its own pools.
  public boolean allows(RecordSets live, RecordSets next) {
    if (isEmpty()) {
      return false;
    }
    for (RecordSet set : live) {
      if (!next.has(set.type()) && !has(set.type())) {
        return false;
      }
    }
    for (RecordSet set : next) {
      Optional<RecordSet> was = live.find(set.type());
      if (!was.equals(Optional.of(set)) && !(hasConditions(was, set) && holds(set))) {
        return false;
      }
    }
    return true;
  }

  private static boolean hasConditions(Optional<RecordSet> live, RecordSet set) {
    return live.map(RecordSet::conditions).orElse(List.of()).equals(set.conditions());
  }

  /// Whether each variant of `set` has only values of its pools.
  public boolean holds(RecordSet set) {
    for (int number = 0; number <= set.variants().size(); number++) {
      if (!holds(set.type(), number, set.ttlSeconds(), set.variant(number).rdata())) {
        return false;
      }
    }
    return true;
  }

  /// Whether `next` would allow a failover that these pools do not allow.
  public boolean widens(Pools next) {
    return !equals(next)
        && !next.inOrder.stream()
            .allMatch(pool -> holds(pool.type(), pool.variant(), pool.ttlSeconds(), pool.values()));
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
  /// rank in `other`. Each variant has ranks of its own.
  private List<Rdata> rankedOnlyIn(RecordSets one, RecordSets other, boolean isAsGood) {
    List<Rdata> found = new ArrayList<>();
    for (RecordSet set : one) {
      if (set.type().isAddress()) {
        List<RecordSet> theirs = other.find(set.type()).map(RecordSet::split).orElse(List.of());
        for (int number = 0; number <= set.variants().size(); number++) {
          Map<Rdata, Integer> ranks = ranks(set.type(), number);
          Set<Rdata> others =
              number < theirs.size() ? Set.copyOf(theirs.get(number).rdata()) : Set.of();
          int none = Integer.MAX_VALUE;
          int best =
              others.stream().mapToInt(it -> ranks.getOrDefault(it, none)).min().orElse(none);
          set.variant(number).rdata().stream()
              .filter(it -> ranks.containsKey(it) && !others.contains(it))
              .filter(it -> (ranks.get(it) <= best) == isAsGood)
              .forEach(found::add);
        }
      }
    }
    return found;
  }

  /// The place of the first pool that has each value.
  private Map<Rdata, Integer> ranks(RecordType type, int variant) {
    Map<Rdata, Integer> ranks = new HashMap<>();
    for (int rank = 0; rank < inOrder.size(); rank++) {
      if (inOrder.get(rank).type().equals(type) && inOrder.get(rank).variant() == variant) {
        for (Rdata value : inOrder.get(rank).values()) {
          ranks.putIfAbsent(value, rank);
        }
      }
    }
    return ranks;
  }

  private boolean has(RecordType type) {
    for (Pool pool : inOrder) {
      if (pool.type().equals(type)) {
        return true;
      }
    }
    return false;
  }

  private boolean holds(RecordType type, int variant, int ttlSeconds, List<Rdata> values) {
    for (Rdata value : values) {
      if (!holds(type, variant, ttlSeconds, value)) {
        return false;
      }
    }
    return has(type);
  }

  private boolean holds(RecordType type, int variant, int ttlSeconds, Rdata value) {
    for (Pool pool : inOrder) {
      if (pool.type().equals(type)
          && pool.variant() == variant
          && pool.ttlSeconds() == ttlSeconds
          && Collections.binarySearch(pool.values(), value) >= 0) {
        return true;
      }
    }
    return false;
  }

  /// The pools of one variant, in the order of preference.
  public List<Pool> of(RecordType type, int variant) {
    return inOrder.stream()
        .filter(pool -> pool.type().equals(type) && pool.variant() == variant)
        .toList();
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
