package dev.holdfast.agents.health;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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
