package dev.holdfast.wanted;

import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A record set whose values come from pools, as health and drains allow.
///
/// @param lastResort the default answer, with its type and TTL
/// @param pools those of the default rule, each followed by its fallback
/// @param rules one for each variant
/// @param check how the members with the status `OBEY` are checked
public record PooledSet(
    RecordSet lastResort,
    List<Pool> pools,
    FailurePolicy policy,
    List<Rule> rules,
    HealthCheck.Options check) {
  private static final int FNV_PRIME = 16_777_619;

  /// @param pools each followed by its fallback
  public record Rule(Clients clients, List<Pool> pools) {
    public Rule {
      pools = List.copyOf(pools);
    }
  }

  /// Every answer must be a valid record set, or selecting it would fail on all nodes at once.
  public PooledSet {
    lastResort = lastResort.canonical();
    pools = List.copyOf(pools);
    rules = List.copyOf(rules);
    policy = CommonParts.shared(policy);
    check = CommonParts.shared(check);
    if (!RecordSet.canVary(lastResort.type()) || lastResort.hasVariants()) {
      throw new InvalidRecordException(
          "a record with pools has the type A, AAAA or CNAME, and no variants of its own");
    }
    RecordType type = lastResort.type();
    pools.forEach(pool -> validate(type, pool));
    rules.forEach(rule -> rule.pools().forEach(pool -> validate(type, pool)));
    if (!rules.isEmpty()) {
      var _ =
          RecordSet.joined(
              Collections.nCopies(rules.size() + 1, lastResort),
              rules.stream().map(Rule::clients).toList());
    }
  }

  private static void validate(RecordType type, Pool pool) {
    List<Rdata> values = Pool.valuesOf(pool.members());
    var _ = new RecordSet(type, 0, values, Collections.nCopies(values.size(), 1));
  }

  public RecordType type() {
    return lastResort.type();
  }

  PooledSet withTtl(int seconds) {
    return new PooledSet(lastResort.withTtl(seconds), pools, policy, rules, check);
  }

  public List<Clients> conditions() {
    return rules.isEmpty() ? List.of() : rules.stream().map(Rule::clients).toList();
  }

  /// The pools of one variant in the order of preference; 0 is the default rule.
  public List<Pool> poolsOf(int variant) {
    return variant == 0 ? pools : rules.get(variant - 1).pools();
  }

  /// The pools of the default rule and of all rules, each once.
  public List<Pool> allPools() {
    return rules.isEmpty()
        ? pools
        : Stream.concat(pools.stream(), rules.stream().flatMap(rule -> rule.pools().stream()))
            .distinct()
            .toList();
  }

  /// All values that may be in an answer, those of the pools first.
  public Set<Rdata> values() {
    Set<Rdata> values = new LinkedHashSet<>();
    allPools().forEach(pool -> values.addAll(pool.values()));
    values.addAll(lastResort.rdata());
    return values;
  }

  /// The check of each value that has one.
  public Map<Rdata, HealthCheck> checks() {
    Map<Rdata, HealthCheck> checks = new LinkedHashMap<>();
    for (Pool pool : allPools()) {
      for (Pool.Member member : pool.where(it -> it.status() == Pool.Status.OBEY)) {
        checks.computeIfAbsent(member.value(), this::checkOf);
      }
    }
    return checks;
  }

  public HealthCheck checkOf(Rdata value) {
    return type().isAddress() ? check.at(value) : check.at(DomainName.fromWire(value.toBytes()));
  }

  /// The answer while everything is healthy.
  public RecordSet whole() {
    return RecordSet.joined(
        IntStream.rangeClosed(0, rules.size()).mapToObj(this::usual).toList(), conditions());
  }

  /// The answer of one variant while everything is healthy.
  public RecordSet usual(int variant) {
    return poolsOf(variant).stream()
        .flatMap(pool -> answer(pool, _ -> true, Pool.Member::weight).stream())
        .findFirst()
        .orElse(lastResort);
  }

  /// The answer with those members of `pool` that `isChosen` accepts; empty if there are none.
  ///
  /// A pool of equal weights gives a record set without weights, so that each response has all
  /// addresses. A response has only one target of a CNAME, so several always have weights.
  public Optional<RecordSet> answer(
      Pool pool, Predicate<Pool.Member> isChosen, ToIntFunction<Pool.Member> weight) {
    List<Pool.Member> chosen = pool.where(isChosen);
    if (chosen.isEmpty()) {
      return Optional.empty();
    }
    int usual = weight.applyAsInt(pool.members().getFirst());
    boolean isWeighted =
        type().isAddress()
            ? pool.members().stream().anyMatch(member -> weight.applyAsInt(member) != usual)
            : chosen.size() > 1;
    return Optional.of(
        new RecordSet(
            type(),
            lastResort.ttlSeconds(),
            Pool.valuesOf(chosen),
            isWeighted ? chosen.stream().map(weight::applyAsInt).toList() : List.of()));
  }

  /// Whether `answer` has the TTL and the variants of this record, and only its values.
  public boolean couldAnswer(RecordSet answer) {
    return answer.ttlSeconds() == lastResort.ttlSeconds()
        && answer.conditions().equals(conditions())
        && values().containsAll(answer.answered());
  }

  /// The usual hash of bytes is the same for many neighbouring addresses, and tables of definitions
  /// would become slow. This one also leaves out what seldom differs.
  @Override
  public int hashCode() {
    int hash = 31 * (31 * check.host().hashCode() + check.path().hashCode()) + check.port();
    for (Rdata value : lastResort.rdata()) {
      hash = mixed(hash, value);
    }
    for (int variant = 0; variant <= rules.size(); variant++) {
      for (Pool pool : poolsOf(variant)) {
        hash += pool.name().hashCode();
        for (Pool.Member member : pool.members()) {
          hash = mixed(hash + member.weight(), member.value());
        }
      }
    }
    return hash;
  }

  private static int mixed(int start, Rdata value) {
    int hash = start;
    for (byte octet : value.toBytes()) {
      hash = (hash ^ Byte.toUnsignedInt(octet)) * FNV_PRIME;
    }
    return hash;
  }
}
