package dev.holdfast.wanted;

import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.wanted.FailurePolicy.Action;
import dev.holdfast.wanted.Pool.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Selects the answer of a record with pools. Every write, undo, refresh and preview gets its
/// values here. Nodes must agree on the result, so a change of these rules needs a new format.
public final class Selection {
  private final PooledSet set;
  private final Map<Rdata, Fact> facts;
  private final Optional<RecordSet> previous;
  private final Predicate<Rdata> isTrusted;

  /// Drains up to this strength are ignored.
  private final Fact.Drained ignored;

  private Selection(
      PooledSet set,
      Map<Rdata, Fact> facts,
      Optional<RecordSet> previous,
      Predicate<Rdata> isTrusted,
      Fact.Drained ignored) {
    this.set = set;
    this.facts = facts;
    this.previous = previous;
    this.isTrusted = isTrusted;
    this.ignored = ignored;
  }

  /// The answer; empty if the record fails closed.
  ///
  /// @param facts by value. One that is missing is healthy and not drained
  /// @param isTrusted which unchecked values count as healthy, such as those in the last answer
  public static Optional<RecordSet> of(
      PooledSet set,
      Map<Rdata, Fact> facts,
      Optional<RecordSet> previous,
      Predicate<Rdata> isTrusted) {
    Selection selection = new Selection(set, facts, previous, isTrusted, Fact.Drained.NO);
    if (set.rules().isEmpty()) {
      return selection.sparingTheLast(0);
    }
    List<RecordSet> parts =
        IntStream.rangeClosed(0, set.rules().size())
            .mapToObj(variant -> selection.sparingTheLast(variant).orElseThrow())
            .toList();
    return Optional.of(RecordSet.joined(parts, set.conditions()));
  }

  /// The addresses of an ALIAS's target without the drained ones, which are spared as in a pool.
  public static RecordSet ofAlias(RecordSet target, Map<Rdata, Fact> facts) {
    Function<Rdata, Fact> fact = value -> facts.getOrDefault(value, Fact.NONE);
    List<RecordSet> parts = new ArrayList<>();
    for (RecordSet part : target.split()) {
      parts.add(
          part.without(it -> fact.apply(it).isDrained())
              .filter(rest -> !rest.answered().stream().map(fact).allMatch(Fact::isDown))
              .or(() -> part.without(it -> fact.apply(it).drained() == Fact.Drained.FORCED))
              .orElse(part));
    }
    return RecordSet.joined(parts, target.conditions());
  }

  /// A drain spares the last working value unless it is forced, and always spares the last value.
  private Optional<RecordSet> sparingTheLast(int variant) {
    Optional<RecordSet> drained = select(variant);
    if (drained.filter(this::works).isPresent()) {
      return drained;
    }
    Optional<RecordSet> spared = ignoring(Fact.Drained.YES).select(variant);
    return spared
        .filter(this::works)
        .or(() -> drained)
        .or(() -> spared)
        .or(() -> ignoring(Fact.Drained.FORCED).select(variant));
  }

  private Selection ignoring(Fact.Drained drains) {
    return new Selection(set, facts, previous, isTrusted, drains);
  }

  private Optional<RecordSet> select(int variant) {
    Action action = set.policy().action();
    List<Pool> own = set.poolsOf(variant);
    for (Pool pool : own) {
      Optional<RecordSet> healthy = healthyPart(pool);
      if (healthy.isPresent() && (hasEnough(pool) || action == Action.FAIL_CLOSED)) {
        return healthy;
      }
      if (healthy.isPresent() && action == Action.KEEP_LAST) {
        return last(variant).filter(this::works).or(() -> healthy);
      }
    }
    boolean areAllOut = first(own, this::wholePool).isEmpty();
    boolean mayBorrow = areAllOut || action == Action.FAIL_OPEN || action == Action.FAIL_CLOSED;
    return set.lastResort()
        .without(value -> !areAllOut || isDrained(value) || !works(value))
        // The clients of a dead region get a healthy one.
        .or(() ->
            first(
                set.allPools(),
                pool -> healthyPart(pool).filter(_ -> mayBorrow && hasEnough(pool))))
        // The policy waits for a backend that may turn out to be healthy.
        .or(() ->
            last(variant)
                .filter(_ -> set.values().stream().anyMatch(it -> isUnknown(it) && !isDrained(it))))
        .or(() -> byPolicy(variant));
  }

  private Optional<RecordSet> byPolicy(int variant) {
    return switch (set.policy().action()) {
      case FAIL_OPEN -> failOpen(variant);
      case KEEP_LAST -> last(variant).or(() -> failOpen(variant));
      case FALLBACK -> ownValues().or(() -> failOpen(variant));
      // No variant can be empty.
      case FAIL_CLOSED ->
          set.rules().isEmpty()
              ? Optional.empty()
              : first(set.allPools(), this::healthyPart)
                  .or(this::ownValues)
                  .or(() -> failOpen(variant));
    };
  }

  /// A whole pool, and if possible one in which something works.
  private Optional<RecordSet> failOpen(int variant) {
    List<Pool> own = set.poolsOf(variant);
    Function<Pool, Optional<RecordSet>> partlyHealthy =
        pool -> healthyPart(pool).flatMap(_ -> wholePool(pool));
    return first(own, partlyHealthy)
        .or(() -> first(set.allPools(), partlyHealthy))
        .or(() -> first(own, this::wholePool))
        .or(this::ownValues);
  }

  private static Optional<RecordSet> first(
      List<Pool> pools, Function<Pool, Optional<RecordSet>> answer) {
    return pools.stream().map(answer).flatMap(Optional::stream).findFirst();
  }

  private Optional<RecordSet> ownValues() {
    return set.lastResort().without(this::isDrained);
  }

  /// The previous answer for the same clients, without what is drained or no longer wanted.
  private Optional<RecordSet> last(int variant) {
    Set<Rdata> wanted = set.values();
    return previous
        .flatMap(was -> {
          int number =
              variant == 0 ? 0 : was.conditions().indexOf(set.conditions().get(variant - 1)) + 1;
          return was.variant(number).without(value -> isDrained(value) || !wanted.contains(value));
        })
        .map(kept -> kept.withTtl(set.lastResort().ttlSeconds()));
  }

  /// The share is counted with and without drained members. Otherwise the drain of a healthy one
  /// could make the pool fail open, which would bring dead ones back.
  private boolean hasEnough(Pool pool) {
    return hasEnough(pool, _ -> true) || hasEnough(pool, member -> !isDrained(member.value()));
  }

  private boolean hasEnough(Pool pool, Predicate<Member> counts) {
    long healthy = 0;
    long known = 0;
    for (Member member : pool.where(counts)) {
      boolean works = works(member);
      healthy += works ? weight(member) : 0;
      known += works || !isUnknown(member.value()) ? weight(member) : 0;
    }
    return set.policy().hasEnough(healthy, known);
  }

  private Optional<RecordSet> healthyPart(Pool pool) {
    return answer(pool, pool.where(member -> works(member) && !isDrained(member.value())));
  }

  private Optional<RecordSet> wholePool(Pool pool) {
    return answer(pool, pool.where(member -> !isDrained(member.value())));
  }

  /// A pool of equal weights gives a record set without weights, so that each response has all
  /// addresses. A response has only one target of a CNAME, so several always have weights.
  private Optional<RecordSet> answer(Pool pool, List<Member> chosen) {
    if (chosen.isEmpty()) {
      return Optional.empty();
    }
    int usual = weight(pool.members().getFirst());
    boolean isWeighted =
        set.type().isAddress()
            ? pool.members().stream().anyMatch(member -> weight(member) != usual)
            : chosen.size() > 1;
    return Optional.of(
        new RecordSet(
            set.type(),
            set.lastResort().ttlSeconds(),
            Pool.valuesOf(chosen),
            isWeighted ? chosen.stream().map(this::weight).toList() : List.of()));
  }

  private int weight(Member member) {
    int reported = fact(member.value()).weight();
    return reported > 0 ? reported : member.weight();
  }

  private boolean works(RecordSet answer) {
    for (Rdata value : answer.answered()) {
      if (works(value)) {
        return true;
      }
    }
    return false;
  }

  private boolean works(Member member) {
    return member.status() == Pool.Status.UP || works(member.value());
  }

  private boolean works(Rdata value) {
    return !fact(value).isDown() && !isUnknown(value);
  }

  private boolean isUnknown(Rdata value) {
    return fact(value).health() == Fact.Health.UNCHECKED && !isTrusted.test(value);
  }

  private boolean isDrained(Rdata value) {
    return fact(value).drained().compareTo(ignored) > 0;
  }

  private Fact fact(Rdata value) {
    return facts.getOrDefault(value, Fact.NONE);
  }
}
