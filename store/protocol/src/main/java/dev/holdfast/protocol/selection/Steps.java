package dev.holdfast.protocol.selection;

import static dev.holdfast.wanted.SelectionStep.AWAITING_CHECKS;
import static dev.holdfast.wanted.SelectionStep.FAIL_CLOSED;
import static dev.holdfast.wanted.SelectionStep.FAIL_OPEN;
import static dev.holdfast.wanted.SelectionStep.FALLBACK_POOL;
import static dev.holdfast.wanted.SelectionStep.FEW_HEALTHY;
import static dev.holdfast.wanted.SelectionStep.FIRST_POOL;
import static dev.holdfast.wanted.SelectionStep.KEEP_LAST;
import static dev.holdfast.wanted.SelectionStep.LAST_WORKING_ANSWER;
import static dev.holdfast.wanted.SelectionStep.OTHER_POOL;
import static dev.holdfast.wanted.SelectionStep.OWN_VALUES;
import static dev.holdfast.wanted.SelectionStep.POOLS_OUT_OF_USE;

import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.wanted.FailurePolicy.Action;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.SelectionStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Takes the steps of [SelectionStep] for the clients of one variant.
final class Steps {

  /// @param values empty if the record fails closed, or if all its values are drained
  record Chosen(SelectionStep step, Optional<RecordSet> values) {}

  private final Backends backends;
  private final PooledSet set;
  private final Action policy;
  private final int variant;
  private final List<Pool> own;
  private final Optional<RecordSet> previous;
  private final boolean hasVerdicts;
  private final Predicate<Rdata> isPrivate;

  /// @param hasVerdicts whether the format has stored verdicts
  /// @param isPrivate the values that must be kept from the clients of public pools
  Steps(
      Backends backends,
      int variant,
      Optional<RecordSet> previous,
      boolean hasVerdicts,
      Predicate<Rdata> isPrivate) {
    this.backends = backends;
    this.set = backends.set();
    this.policy = set.policy().action();
    this.variant = variant;
    this.own = set.poolsOf(variant);
    this.previous = previous;
    this.hasVerdicts = hasVerdicts;
    this.isPrivate = isPrivate;
  }

  /// The list in `docs/explanations/failover.md`.
  Chosen select() {
    Optional<Pool> pool = bestPool();
    return step(FIRST_POOL, pool.filter(this::isFirst).flatMap(this::ifEnough))
        .or(() -> step(FALLBACK_POOL, pool.flatMap(this::ifEnough)))
        .or(() -> step(LAST_WORKING_ANSWER, pool.flatMap(_ -> keepLast()).filter(backends::works)))
        .or(() -> step(FEW_HEALTHY, pool.flatMap(backends::healthyPart)))
        .or(() -> step(POOLS_OUT_OF_USE, workingOwnValues().filter(_ -> arePoolsOutOfUse())))
        .or(() -> step(OTHER_POOL, otherPool()))
        .or(() -> step(AWAITING_CHECKS, last().filter(_ -> backends.awaitsChecks())))
        .or(() -> step(KEEP_LAST, keepLast()))
        .or(this::failClosed)
        .or(() -> step(OWN_VALUES, ownValues()))
        .orElseGet(() -> new Chosen(FAIL_OPEN, failOpen()));
  }

  private static Optional<Chosen> step(SelectionStep step, Optional<RecordSet> values) {
    return values.map(_ -> new Chosen(step, values));
  }

  /// The first of these clients' pools that has enough healthy members. The policies `keep-last`
  /// and `fail-closed` pass no pool that has any.
  private Optional<Pool> bestPool() {
    boolean takesFew = policy == Action.KEEP_LAST || policy == Action.FAIL_CLOSED;
    return own.stream()
        .filter(pool -> (takesFew ? backends.healthyPart(pool) : ifEnough(pool)).isPresent())
        .findFirst();
  }

  private boolean isFirst(Pool pool) {
    return own.stream().takeWhile(it -> !it.equals(pool)).allMatch(it -> it.values().isEmpty());
  }

  /// Clients whose answer works do not move to a pool because of its first few verdicts.
  private Optional<RecordSet> ifEnough(Pool pool) {
    boolean hasEnough =
        backends.hasEnough(pool, true)
            || backends.hasEnough(pool, false) && !(hasVerdicts && worksWithout(pool));
    return hasEnough ? backends.healthyPart(pool) : Optional.empty();
  }

  private boolean worksWithout(Pool pool) {
    return last()
        .flatMap(it -> it.without(pool.values()::contains))
        .filter(backends::works)
        .isPresent();
  }

  private boolean arePoolsOutOfUse() {
    return first(own, backends::wholePool).isEmpty();
  }

  private Optional<RecordSet> workingOwnValues() {
    return set.lastResort().without(value -> backends.isDrained(value) || !backends.works(value));
  }

  /// The clients of a dead region get a healthy one, unless their policy names another answer.
  private Optional<RecordSet> otherPool() {
    boolean mayBorrow =
        policy == Action.FAIL_OPEN || policy == Action.FAIL_CLOSED || arePoolsOutOfUse();
    return mayBorrow ? first(borrowable(), this::ifEnough) : Optional.empty();
  }

  /// The pools of all rules that may answer these clients. Clients whose own pools are public get
  /// no private address: they could not reach it, and split-horizon must not reveal it.
  private List<Pool> borrowable() {
    return own.stream().noneMatch(this::hasPrivateAddress)
        ? set.allPools().stream().filter(pool -> !hasPrivateAddress(pool)).toList()
        : set.allPools();
  }

  private boolean hasPrivateAddress(Pool pool) {
    return pool.members().stream().anyMatch(it -> isPrivate.test(it.value()));
  }

  private Optional<RecordSet> keepLast() {
    return policy == Action.KEEP_LAST ? last() : Optional.empty();
  }

  /// No variant can be empty, so only a record without rules is withdrawn.
  private Optional<Chosen> failClosed() {
    if (policy != Action.FAIL_CLOSED) {
      return Optional.empty();
    }
    return set.rules().isEmpty()
        ? Optional.of(new Chosen(FAIL_CLOSED, Optional.empty()))
        : step(FAIL_CLOSED, first(borrowable(), backends::healthyPart));
  }

  private Optional<RecordSet> ownValues() {
    return policy == Action.FALLBACK || policy == Action.FAIL_CLOSED
        ? backends.ownValues()
        : Optional.empty();
  }

  /// A whole pool, and if possible one in which something works.
  private Optional<RecordSet> failOpen() {
    Function<Pool, Optional<RecordSet>> partlyHealthy =
        pool -> backends.healthyPart(pool).flatMap(_ -> backends.wholePool(pool));
    return first(own, partlyHealthy)
        .or(() -> first(borrowable(), partlyHealthy))
        .or(() -> first(own, backends::wholePool))
        .or(backends::ownValues);
  }

  private static Optional<RecordSet> first(
      List<Pool> pools, Function<Pool, Optional<RecordSet>> answer) {
    return pools.stream().map(answer).flatMap(Optional::stream).findFirst();
  }

  /// The previous answer for the same clients, without what is drained or no longer wanted.
  private Optional<RecordSet> last() {
    Set<Rdata> wanted = set.values();
    return previous
        .flatMap(was ->
            was.forClientsOf(set.conditions(), variant)
                .without(value -> backends.isDrained(value) || !wanted.contains(value)))
        .map(kept -> kept.withTtl(set.lastResort().ttlSeconds()));
  }
}
