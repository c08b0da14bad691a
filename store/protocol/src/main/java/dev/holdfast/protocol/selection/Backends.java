package dev.holdfast.protocol.selection;

import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The values of one record with pools, as a selection sees them.
///
/// @param facts by value. One that is missing is healthy and not drained
/// @param isTrusted which values without a verdict count as healthy, such as those in the last
///   answer
/// @param ignored drains up to this strength do not count
record Backends(
    PooledSet set, Map<Rdata, Fact> facts, Predicate<Rdata> isTrusted, Fact.Drained ignored) {

  Backends ignoring(Fact.Drained drains) {
    return new Backends(set, facts, isTrusted, drains);
  }

  /// These backends as if those that `isStale` accepts had no verdict.
  Backends withoutStale(Predicate<Rdata> isStale) {
    Map<Rdata, Fact> reset = new LinkedHashMap<>(facts);
    reset.replaceAll((value, fact) ->
        isStale.test(value)
            ? new Fact(Fact.Health.UNCHECKED, fact.weight(), fact.drained())
            : fact);
    return new Backends(set, reset, isTrusted, ignored);
  }

  /// The share is counted with and without drained members. Otherwise the drain of a healthy one
  /// could make the pool fail open, which would bring dead ones back.
  ///
  /// @param areUnknownDead whether members without a verdict count as dead, instead of not at all
  boolean hasEnough(Pool pool, boolean areUnknownDead) {
    return hasEnough(pool.where(_ -> true), areUnknownDead)
        || hasEnough(pool.where(member -> !isDrained(member.value())), areUnknownDead);
  }

  private boolean hasEnough(List<Pool.Member> members, boolean areUnknownDead) {
    long healthy = 0;
    long known = 0;
    for (Pool.Member member : members) {
      boolean works = works(member);
      healthy += works ? weight(member) : 0;
      known += works || areUnknownDead || !isUnknown(member.value()) ? weight(member) : 0;
    }
    return set.policy().hasEnough(healthy, known);
  }

  Optional<RecordSet> healthyPart(Pool pool) {
    return set.answer(pool, member -> works(member) && !isDrained(member.value()), this::weight);
  }

  Optional<RecordSet> wholePool(Pool pool) {
    return set.answer(pool, member -> !isDrained(member.value()), this::weight);
  }

  Optional<RecordSet> ownValues() {
    return set.lastResort().without(this::isDrained);
  }

  boolean awaitsChecks() {
    return set.values().stream().anyMatch(it -> isUnknown(it) && !isDrained(it));
  }

  private int weight(Pool.Member member) {
    int reported = fact(member.value()).weight();
    return reported > 0 ? reported : member.weight();
  }

  boolean works(RecordSet answer) {
    for (Rdata value : answer.answered()) {
      if (works(value)) {
        return true;
      }
    }
    return false;
  }

  private boolean works(Pool.Member member) {
    return member.status() == Pool.Status.UP || works(member.value());
  }

  boolean works(Rdata value) {
    return !fact(value).isDown() && !isUnknown(value);
  }

  /// Whether only an old verdict says that the value works.
  boolean workedOnce(Rdata value) {
    return fact(value).isOld() && !fact(value).isDown() && !isTrusted.test(value);
  }

  private boolean isUnknown(Rdata value) {
    return fact(value).health() == Fact.Health.UNCHECKED && !isTrusted.test(value);
  }

  boolean isDrained(Rdata value) {
    return fact(value).drained().compareTo(ignored) > 0;
  }

  private Fact fact(Rdata value) {
    return facts.getOrDefault(value, Fact.NONE);
  }
}
