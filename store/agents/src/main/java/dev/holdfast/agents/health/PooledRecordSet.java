package dev.holdfast.agents.health;

import dev.holdfast.endpoint.Pools;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A record set whose addresses come from the first pool that has a healthy one.
///
/// @param source file, line and key, for messages
/// @param lastResort the record's own values, published by [FailurePolicy.Action#FALLBACK] if no
///   pool has a healthy address
/// @param pools each followed by its fallback
public record PooledRecordSet(
    String source, DomainName owner, RecordSet lastResort, List<Pool> pools, FailurePolicy policy) {

  /// What becomes of the live record set.
  public sealed interface Change {

    /// It is replaced by this one.
    record Publish(RecordSet set) implements Change {}

    /// It stays. If there is none, [#whole] is published.
    record Keep() implements Change {}

    /// It is deleted.
    record Delete() implements Change {}
  }

  /// @param warning set if too few addresses are healthy
  public record Selection(Change change, Optional<String> warning) {}

  public PooledRecordSet {
    pools = List.copyOf(pools);
  }

  /// The checks that decide over the addresses.
  public Set<HealthCheck> checks() {
    return pools.stream()
        .flatMap(pool -> pool.members().stream())
        .filter(member -> member.status() == Pool.Status.OBEY)
        .map(Pool.Member::check)
        .collect(Collectors.toSet());
  }

  /// The addresses that may be published.
  public Set<Rdata> usable() {
    return pools.stream()
        .flatMap(pool -> pool.usable().stream())
        .map(Pool.Member::address)
        .collect(Collectors.toSet());
  }

  /// Whether it may publish an address that `test` accepts.
  public boolean hasAddress(Predicate<Rdata> test) {
    return lastResort.type().isAddress()
        && (lastResort.rdata().stream().anyMatch(test)
            || pools.stream()
                .flatMap(pool -> pool.members().stream())
                .anyMatch(
                    member -> member.status() != Pool.Status.DOWN && test.test(member.address())));
  }

  /// The pools of one name as the store keeps them. An ALIAS has none.
  public static Pools stored(List<PooledRecordSet> sets) {
    if (sets.isEmpty()) {
      return Pools.NONE;
    }
    return new Pools(
        sets.stream()
            .filter(set -> !AliasRecord.is(set))
            .sorted(Comparator.comparing(set -> set.lastResort().type()))
            .flatMap(PooledRecordSet::storedPools)
            .toList());
  }

  private Stream<Pools.Pool> storedPools() {
    return Stream.concat(
            pools.stream().map(pool -> pool.usable().stream().map(Pool.Member::address).toList()),
            Stream.of(lastResort.rdata()))
        .filter(values -> !values.isEmpty())
        .map(values -> new Pools.Pool(lastResort.type(), lastResort.ttlSeconds(), values));
  }

  /// The same with the weights that backends report.
  public PooledRecordSet withWeights(Map<HealthCheck, Integer> weights) {
    List<Pool> weighted = pools.stream().map(pool -> pool.withWeights(weights)).toList();
    return new PooledRecordSet(source, owner, lastResort, weighted, policy);
  }

  /// The record set as long as no check has failed.
  public RecordSet whole() {
    return pools.stream()
        .filter(pool -> !pool.usable().isEmpty())
        .findFirst()
        .map(pool -> recordSet(pool, pool.usable()))
        .orElse(lastResort);
  }

  /// What to publish while the backends of these checks are down and some addresses are drained.
  /// Those count as members with the status [Pool.Status#DOWN], and not as failed checks, which a
  /// policy could publish again. A drain that would leave the record set without an address is
  /// ignored.
  public Selection select(Set<HealthCheck> down, Predicate<Rdata> isDrained) {
    if (!hasAddress(isDrained)) {
      return select(down);
    }
    Optional<RecordSet> own = without(lastResort, isDrained);
    PooledRecordSet rest = without(isDrained);
    if (rest.usable().isEmpty() && own.isPresent()) {
      return selection(
          new Change.Publish(own.get()), "its pools are drained, so its own values are published");
    }
    Selection left =
        new PooledRecordSet(source, owner, own.orElseGet(rest::whole), rest.pools, policy)
            .select(down);
    if (!rest.usable().isEmpty() && !(left.change() instanceof Change.Delete)) {
      return left;
    }
    Selection undrained = select(down);
    return undrained.change() instanceof Change.Delete
        ? undrained
        : selection(undrained.change(), "a drain would leave no address, so it is ignored");
  }

  /// What to publish for [Change.Keep]: the live set, without its drained addresses if there are
  /// others to publish.
  public RecordSet kept(Optional<RecordSet> live, Predicate<Rdata> isDrained) {
    if (!hasAddress(isDrained) || without(isDrained).usable().isEmpty()) {
      return live.orElseGet(this::whole);
    }
    return live.flatMap(set -> without(set, isDrained)).orElseGet(without(isDrained)::whole);
  }

  private PooledRecordSet without(Predicate<Rdata> isDrained) {
    List<Pool> left = pools.stream().map(pool -> pool.without(isDrained)).toList();
    return new PooledRecordSet(source, owner, lastResort, left, policy);
  }

  /// Empty if no address would remain that is in any answer.
  private static Optional<RecordSet> without(RecordSet set, Predicate<Rdata> isDrained) {
    List<Integer> left =
        IntStream.range(0, set.rdata().size())
            .filter(i -> !isDrained.test(set.rdata().get(i)))
            .boxed()
            .toList();
    if (left.stream().noneMatch(set::isAnswerable)) {
      return Optional.empty();
    }
    return Optional.of(
        new RecordSet(
            set.type(),
            set.ttlSeconds(),
            left.stream().map(set.rdata()::get).toList(),
            set.isWeighted() ? left.stream().map(set.weights()::get).toList() : List.of()));
  }

  /// What to publish while the backends of these checks are down.
  public Selection select(Set<HealthCheck> down) {
    for (Pool pool : pools) {
      List<Pool.Member> healthy = pool.healthy(down);
      boolean enough = policy.hasEnough(Pool.weight(healthy), Pool.weight(pool.usable()));
      if (enough) {
        return new Selection(new Change.Publish(recordSet(pool, healthy)), Optional.empty());
      }
      if (!healthy.isEmpty() && policy.action() != FailurePolicy.Action.FALLBACK) {
        return selectWithTooFew(pool, healthy);
      }
    }
    return selectWithoutPool();
  }

  private Selection selectWithTooFew(Pool pool, List<Pool.Member> healthy) {
    String reason =
        "less than %d %% of pool '%s' is healthy (%d of %d addresses), so "
            .formatted(
                policy.minHealthyPercent(), pool.name(), healthy.size(), pool.usable().size());
    return switch (policy.action()) {
      case FAIL_OPEN ->
          selection(
              new Change.Publish(recordSet(pool, pool.usable())),
              reason + "the whole pool is published");
      case KEEP_LAST -> selection(new Change.Keep(), reason + "the live addresses stay");
      case FALLBACK, FAIL_CLOSED ->
          selection(
              new Change.Publish(recordSet(pool, healthy)), reason + "only these are published");
    };
  }

  private Selection selectWithoutPool() {
    String reason = "no pool has enough healthy addresses, so ";
    return switch (policy.action()) {
      case FAIL_OPEN ->
          selection(new Change.Publish(whole()), reason + "the whole first pool is published");
      case FALLBACK ->
          selection(new Change.Publish(lastResort), reason + "its own values are published");
      case KEEP_LAST -> selection(new Change.Keep(), reason + "the live addresses stay");
      case FAIL_CLOSED ->
          selection(
              new Change.Delete(),
              reason + "the record set is deleted, which may need an override of never-empty");
    };
  }

  private RecordSet recordSet(Pool pool, List<Pool.Member> chosen) {
    return pool.recordSet(lastResort.type(), lastResort.ttlSeconds(), chosen);
  }

  private Selection selection(Change change, String warning) {
    return new Selection(
        change, Optional.of("%s %s: %s".formatted(owner, lastResort.type(), warning)));
  }
}
