package dev.holdfast.protocol.write;

import dev.holdfast.format.Legacy;
import dev.holdfast.record.Clients;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.Pool.Member;
import dev.holdfast.wanted.Pool.Status;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Pools;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Builds pooled record sets from the [Pools] and answers of release 0.2.0, which has stored no
/// checks, no policies and only the weights that are in an answer.
///
/// The names of their pools mark these record sets, so the mark also reaches histories, the copies
/// of a rollout and planners. Both names are stored, and must not change.
@Legacy
public final class InheritedSets {

  private static final String CHECKED = "(inherited)";
  private static final String UNCHECKED = "(inherited, unchecked)";

  /// Every pooled record set needs valid options, even if no member uses them.
  private static final HealthCheck.Options UNUSED =
      new HealthCheck.Options(HealthCheck.Protocol.TCP, 1, "", "");

  private InheritedSets() {}

  public static boolean isInherited(PooledSet set) {
    return hasName(set, CHECKED) || lacksCheck(set);
  }

  public static boolean lacksCheck(PooledSet set) {
    return hasName(set, UNCHECKED);
  }

  private static boolean hasName(PooledSet set, String name) {
    return !set.pools().isEmpty() && set.pools().getFirst().name().equals(name);
  }

  /// The stored pools of one type, in which only the values of the answer count as healthy. It is
  /// empty if the answer does not come from these pools.
  ///
  /// @param answer empty if the record set has failed closed
  public static Optional<PooledSet> unchecked(
      Pools pools, RecordType type, Optional<RecordSet> answer) {
    List<Clients> conditions = answer.map(RecordSet::conditions).orElse(List.of());
    List<Pools.Pool> ofCatchAll = pools.of(type, 0);
    if (ofCatchAll.isEmpty()
        || pools.inOrder().stream().anyMatch(pool -> pool.values().isEmpty())
        || !pools.of(type, conditions.size() + 1).isEmpty()
        || !answer.map(pools::holds).orElse(true)) {
      return Optional.empty();
    }
    Map<Rdata, Integer> weights = answer.map(InheritedSets::weights).orElse(Map.of());

    List<List<Pool>> chains = new ArrayList<>();
    for (int variant = 0; variant <= conditions.size(); variant++) {
      Map<Rdata, Integer> own =
          answer.isPresent() ? weights(answer.get().variant(variant)) : weights;
      List<Pools.Pool> stored = pools.of(type, variant);
      // The last one holds the default answer, and is a pool only if there is no other.
      chains.add(
          stored.stream()
              .limit(Math.max(1, stored.size() - 1))
              .map(pool ->
                  new Pool(
                      UNCHECKED,
                      pool.values().stream()
                          .map(it ->
                              new Member(
                                  it,
                                  own.getOrDefault(it, weights.getOrDefault(it, 1)),
                                  weights.containsKey(it) ? Status.UP : Status.DOWN))
                          .toList()))
              .toList());
    }
    Pools.Pool last = ofCatchAll.getLast();
    List<Rdata> values = type.isAddress() ? last.values() : last.values().subList(0, 1);
    return Optional.of(
        joined(new RecordSet(type, last.ttlSeconds(), values), chains, conditions, UNUSED));
  }

  /// An [#unchecked] record set with the check and the policy of `model`. It gets no value, rule or
  /// TTL from there, and no weight that the answer shows.
  public static PooledSet checkedLike(PooledSet unchecked, PooledSet model) {
    Map<Rdata, Member> stated = members(model);
    UnaryOperator<List<Pool>> checked =
        chain -> chain.stream().map(pool -> checked(pool, stated)).toList();
    return new PooledSet(
        unchecked.lastResort(),
        checked.apply(unchecked.pools()),
        model.policy(),
        unchecked.rules().stream()
            .map(it -> new PooledSet.Rule(it.clients(), checked.apply(it.pools())))
            .toList(),
        model.check());
  }

  /// A member outside the answer may be dead, and a high weight from the edit would let the pool
  /// fail open. So it weighs at most as much as the lightest member of the answer.
  private static Pool checked(Pool pool, Map<Rdata, Member> stated) {
    int lightest =
        pool.where(_ -> true).stream().mapToInt(Member::weight).min().orElse(RecordSet.MAX_WEIGHT);
    List<Member> members = new ArrayList<>();
    for (Member member : pool.members()) {
      int weight =
          member.status() == Status.UP
              ? member.weight()
              : Math.min(lightest, stated.getOrDefault(member.value(), member).weight());
      members.add(new Member(member.value(), weight, status(member.value(), stated)));
    }
    return new Pool(CHECKED, members);
  }

  /// Makes each variant of `answer` one pool, with the check of `model`. It fails open, so it never
  /// answers with another value.
  ///
  /// @param backends the values that may be checked. All others count as healthy
  public static PooledSet within(RecordSet answer, Set<Rdata> backends, PooledSet model) {
    Map<Rdata, Member> stated = members(model);
    List<List<Pool>> chains = new ArrayList<>();
    for (RecordSet part : answer.split()) {
      Map<Rdata, Integer> weights = weights(part);
      chains.add(
          List.of(
              new Pool(
                  CHECKED,
                  part.answered().stream()
                      .map(it ->
                          new Member(
                              it,
                              weights.get(it),
                              backends.contains(it) ? status(it, stated) : Status.UP))
                      .toList())));
    }
    return joined(answer.variant(0), chains, answer.conditions(), model.check());
  }

  /// Whether both have the same TTL and rules, and the same values in the same pools.
  public static boolean haveSamePools(PooledSet one, PooledSet other) {
    return one.conditions().equals(other.conditions())
        && storedPools(one).equals(storedPools(other));
  }

  private static Pools storedPools(PooledSet set) {
    PooledSet whole = lacksCheck(set) ? checkedLike(set, set) : set;
    return Pools.of(new Definition(List.of(whole), List.of()));
  }

  private static PooledSet joined(
      RecordSet own, List<List<Pool>> chains, List<Clients> conditions, HealthCheck.Options check) {
    List<PooledSet.Rule> rules = new ArrayList<>();
    for (Clients clients : conditions) {
      rules.add(new PooledSet.Rule(clients, chains.get(rules.size() + 1)));
    }
    return new PooledSet(own, chains.getFirst(), FailurePolicy.STANDARD, rules, check);
  }

  /// The status `down` removes a value, so it is a part of the edit that has to wait.
  private static Status status(Rdata value, Map<Rdata, Member> stated) {
    return stated.containsKey(value) && stated.get(value).status() == Status.UP
        ? Status.UP
        : Status.OBEY;
  }

  private static Map<Rdata, Member> members(PooledSet set) {
    Map<Rdata, Member> members = new HashMap<>();
    set.allPools()
        .forEach(pool -> pool.members().forEach(it -> members.putIfAbsent(it.value(), it)));
    return members;
  }

  private static Map<Rdata, Integer> weights(RecordSet answer) {
    Map<Rdata, Integer> weights = new HashMap<>();
    for (RecordSet part : answer.split()) {
      for (int i = 0; i < part.rdata().size(); i++) {
        if (part.isAnswerable(i)) {
          weights.putIfAbsent(
              part.rdata().get(i), part.isWeighted() ? Math.max(1, part.weights().get(i)) : 1);
        }
      }
    }
    return weights;
  }
}
