package dev.holdfast.agents.health;

import dev.holdfast.endpoint.Pools;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A record set whose addresses come from the first pool that has a healthy one.
///
/// @param source file, line and key, for messages
/// @param lastResort the record's own values, published by [FailurePolicy.Action#FALLBACK] if no
///   pool has a healthy address
/// @param pools those of the catch-all, each followed by its fallback
/// @param rules one for each variant. Each chooses among its pools as a record set of its own would
public record PooledRecordSet(
    String source,
    DomainName owner,
    RecordSet lastResort,
    List<Pool> pools,
    FailurePolicy policy,
    List<Rule> rules) {
  /// @param pools each followed by its fallback
  public record Rule(Clients clients, List<Pool> pools) {
    public Rule {
      pools = List.copyOf(pools);
    }
  }

  /// What becomes of the live record set.
  public sealed interface Change {

    /// It is replaced by this one.
    record Publish(RecordSet set) implements Change {}

    /// It stays. If there is none, [#whole] is published.
    record Keep() implements Change {}

    /// It is deleted.
    record Delete() implements Change {}

    /// Some variants stay, and others may be replaced; see [#published].
    ///
    /// @param byVariant a [Publish] or a [Keep] for each variant, by number
    record KeepSome(List<Change> byVariant) implements Change {}
  }

  /// @param warning set if too few addresses are healthy
  public record Selection(Change change, Optional<String> warning) {}

  public PooledRecordSet {
    pools = List.copyOf(pools);
    rules = List.copyOf(rules);
  }

  /// A record set that is the same for all clients.
  public PooledRecordSet(
      String source,
      DomainName owner,
      RecordSet lastResort,
      List<Pool> pools,
      FailurePolicy policy) {
    this(source, owner, lastResort, pools, policy, List.of());
  }

  /// The pools of the catch-all and of all rules, each once.
  public List<Pool> allPools() {
    return rules.isEmpty()
        ? pools
        : Stream.concat(pools.stream(), rules.stream().flatMap(rule -> rule.pools().stream()))
            .distinct()
            .toList();
  }

  public List<Clients> conditions() {
    return rules.isEmpty() ? List.of() : rules.stream().map(Rule::clients).toList();
  }

  /// The catch-all and each rule as a record set without rules, by the number of the variant.
  public List<PooledRecordSet> split() {
    if (rules.isEmpty()) {
      return List.of(this);
    }
    return Stream.concat(Stream.of(pools), rules.stream().map(Rule::pools))
        .map(chain -> new PooledRecordSet(source, owner, lastResort, chain, policy))
        .toList();
  }

  /// The checks that decide over the addresses.
  public Set<HealthCheck> checks() {
    return allPools().stream()
        .flatMap(pool -> pool.members().stream())
        .filter(member -> member.status() == Pool.Status.OBEY)
        .map(Pool.Member::check)
        .collect(Collectors.toSet());
  }

  /// The addresses that may be published.
  public Set<Rdata> usable() {
    Set<Rdata> addresses = new HashSet<>();
    allPools().forEach(pool -> addresses.addAll(Pool.addresses(pool.usable())));
    return addresses;
  }

  /// Whether it may publish an address that `test` accepts.
  public boolean hasAddress(Predicate<Rdata> test) {
    if (!lastResort.type().isAddress()) {
      return false;
    }
    for (Rdata address : lastResort.rdata()) {
      if (test.test(address)) {
        return true;
      }
    }
    for (Pool pool : allPools()) {
      for (Pool.Member member : pool.usable()) {
        if (test.test(member.address())) {
          return true;
        }
      }
    }
    return false;
  }

  /// The pools of one name as the store keeps them. An ALIAS has none.
  public static Pools stored(List<PooledRecordSet> sets) {
    if (sets.isEmpty()) {
      return Pools.NONE;
    }
    List<PooledRecordSet> byType = new ArrayList<>(sets);
    byType.removeIf(AliasRecord::is);
    byType.sort(Comparator.comparing(set -> set.lastResort().type()));
    List<Pools.Pool> stored = new ArrayList<>();
    for (PooledRecordSet set : byType) {
      List<PooledRecordSet> parts = set.split();
      for (int variant = 0; variant < parts.size(); variant++) {
        parts.get(variant).addStoredPools(variant, stored);
      }
    }
    return new Pools(stored);
  }

  private void addStoredPools(int variant, List<Pools.Pool> stored) {
    RecordType type = lastResort.type();
    for (Pool pool : pools) {
      List<Rdata> values = Pool.addresses(pool.usable());
      if (!values.isEmpty()) {
        stored.add(new Pools.Pool(type, lastResort.ttlSeconds(), values, variant));
      }
    }
    stored.add(new Pools.Pool(type, lastResort.ttlSeconds(), lastResort.rdata(), variant));
  }

  /// The same with the weights that backends report.
  public PooledRecordSet withWeights(Map<HealthCheck, Integer> weights) {
    UnaryOperator<List<Pool>> weighted =
        chain -> chain.stream().map(pool -> pool.withWeights(weights)).toList();
    return new PooledRecordSet(
        source,
        owner,
        lastResort,
        weighted.apply(pools),
        policy,
        rules.stream()
            .map(rule -> new Rule(rule.clients(), weighted.apply(rule.pools())))
            .toList());
  }

  /// The record set as long as no check has failed.
  public RecordSet whole() {
    if (!rules.isEmpty()) {
      return RecordSet.joined(split().stream().map(PooledRecordSet::whole).toList(), conditions());
    }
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
    if (!rules.isEmpty()) {
      return selectByRule(down, isDrained);
    }
    if (!hasAddress(isDrained)) {
      return select(down);
    }
    Optional<RecordSet> own = lastResort.without(isDrained);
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

  /// No variant can be empty, so one that the policy would delete gets the record's own values.
  private Selection selectByRule(Set<HealthCheck> down, Predicate<Rdata> isDrained) {
    List<Change> changes = new ArrayList<>();
    List<RecordSet> published = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    for (PooledRecordSet part : split()) {
      Selection one = part.select(down, isDrained);
      if (one.change() instanceof Change.Delete) {
        one =
            selection(
                new Change.Publish(lastResort.without(isDrained).orElse(lastResort)),
                "no pool has a healthy address, so its own values are published");
      }
      String rule = changes.isEmpty() ? " (catch-all)" : " (rule %d)".formatted(changes.size());
      one.warning().ifPresent(text -> warnings.add(text + rule));
      changes.add(one.change());
      if (one.change() instanceof Change.Publish(RecordSet set)) {
        published.add(set);
      }
    }
    return new Selection(
        published.size() == changes.size()
            ? new Change.Publish(RecordSet.joined(published, conditions()))
            : new Change.KeepSome(changes),
        warnings.stream().reduce((one, other) -> one + "; " + other));
  }

  /// The record set after `change`; empty if it is deleted.
  public Optional<RecordSet> published(
      Change change, Optional<RecordSet> live, Predicate<Rdata> isDrained) {
    return switch (change) {
      case Change.Publish(RecordSet set) -> Optional.of(set);
      case Change.Keep() -> Optional.of(kept(live.map(set -> set.variant(0)), isDrained));
      case Change.Delete() -> Optional.empty();
      case Change.KeepSome(List<Change> byVariant) -> {
        List<PooledRecordSet> parts = split();
        List<RecordSet> sets =
            IntStream.range(0, parts.size())
                .mapToObj(number ->
                    parts
                        .get(number)
                        .published(
                            byVariant.get(number),
                            live.flatMap(set -> variantIn(set, number)),
                            isDrained)
                        .orElseThrow())
                .toList();
        yield Optional.of(RecordSet.joined(sets, conditions()).withTtl(lastResort.ttlSeconds()));
      }
    };
  }

  /// The variant of `live` that has the same clients as this record set's variant `number`.
  private Optional<RecordSet> variantIn(RecordSet live, int number) {
    if (number == 0) {
      return Optional.of(live.variant(0));
    }
    int index = live.conditions().indexOf(rules.get(number - 1).clients());
    return index < 0 ? Optional.empty() : Optional.of(live.variant(index + 1));
  }

  /// What to publish for [Change.Keep]: the live set, without its drained addresses if there are
  /// others to publish.
  public RecordSet kept(Optional<RecordSet> live, Predicate<Rdata> isDrained) {
    if (!hasAddress(isDrained) || without(isDrained).usable().isEmpty()) {
      return live.orElseGet(this::whole);
    }
    return live.flatMap(set -> set.without(isDrained)).orElseGet(without(isDrained)::whole);
  }

  private PooledRecordSet without(Predicate<Rdata> isDrained) {
    List<Pool> left = pools.stream().map(pool -> pool.without(isDrained)).toList();
    return new PooledRecordSet(source, owner, lastResort, left, policy);
  }

  /// What to publish while the backends of these checks are down.
  public Selection select(Set<HealthCheck> down) {
    if (!rules.isEmpty()) {
      return selectByRule(down, _ -> false);
    }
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
