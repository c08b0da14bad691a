package dev.holdfast.protocol.selection;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Removals;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.Velocity;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.NameState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Applies the guards on removals to an [Answer]. They exist to keep capacity when checks are
/// wrong, so they keep some addresses in it, where they would refuse an edit as a whole.
///
/// `max-removal` and `velocity` count the net loss of a pool that stays in use. A move to another
/// pool is no removal. `min-addresses` holds for the clients of each variant.
public final class RemovalLimit {
  /// @param guard the rule that keeps an address in `contents`, if one does
  /// @param removals the count of `velocity` after the change
  public record Result(RecordSets contents, Optional<String> guard, Removals removals) {}

  private final NameState name;
  private final Answer answer;
  private final GuardSettings guards;
  private final Predicate<String> isLifted;
  private final boolean hasWorkingAnswers;
  private final Instant now;
  private RecordSets contents;
  private Optional<String> guard = Optional.empty();

  private RemovalLimit(NameState name, Answer answer, Predicate<String> isLifted, State state) {
    this.name = name;
    this.answer = answer;
    this.guards = name.settings();
    this.isLifted = isLifted;
    this.hasWorkingAnswers = state.has(Feature.WORKING_ANSWERS);
    this.now = state.clock();
    this.contents = answer.contents();
  }

  /// @param isLifted whether an override lifts a rule at the name
  public static Result apply(
      NameState name,
      Definition definition,
      Answer answer,
      Predicate<String> isLifted,
      State state) {
    Removals removals = name.endpoint().map(Endpoint::removals).orElse(Removals.NONE);
    return name.settings().guardsEndpoints()
        ? new RemovalLimit(name, answer, isLifted, state).apply(definition, removals)
        : new Result(answer.contents(), Optional.empty(), removals);
  }

  private Result apply(Definition definition, Removals removals) {
    List<RecordSet> limited = new ArrayList<>(2);
    for (PooledSet set : definition.pooled()) {
      name.contents()
          .find(set.type())
          .filter(was -> was.type().isAddress() && was.conditions().equals(set.conditions()))
          .ifPresent(was -> limited.add(was.withTtl(set.lastResort().ttlSeconds())));
    }
    Set<Rdata> before = Answer.valuesIn(name.contents());
    Set<Rdata> after = Answer.valuesIn(contents);
    int entering = (int) after.stream().filter(it -> !before.contains(it)).count();
    List<Rdata> lost =
        bestFirst(
            limited.stream()
                .flatMap(was -> lostWithinPools(definition.pooled(was.type()).orElseThrow(), was))
                .filter(it -> !after.contains(it)));
    List<Rdata> kept = lost.subList(0, excess(lost.size() - entering, before.size(), removals));
    limited.forEach(was -> keep(definition.pooled(was.type()).orElseThrow(), was, kept));

    Set<Rdata> written = Answer.valuesIn(contents);
    int net = (int) lost.stream().filter(it -> !written.contains(it)).count() - entering;
    return new Result(
        contents,
        guard,
        guards
            .velocity()
            .map(limit -> removals.without(-net).with(net, limit.window(), now))
            .orElse(removals));
  }

  /// The dead and drained addresses of those variants that do not move to another pool.
  private Stream<Rdata> lostWithinPools(PooledSet set, RecordSet was) {
    Optional<RecordSet> next = contents.find(was.type());
    return IntStream.rangeClosed(0, was.variants().size())
        .boxed()
        .flatMap(number ->
            was.variant(number).answered().stream()
                .filter(it ->
                    next.isEmpty()
                        || !leavesPoolOf(it, set, was.variant(number), next.get().variant(number))))
        .filter(it -> answer.facts().getOrDefault(it, Fact.NONE).isOut());
  }

  /// After an edit, an answer can have addresses of several pools. So it can leave the pool of one
  /// address, and still keep others.
  private static boolean leavesPoolOf(Rdata address, PooledSet set, RecordSet was, RecordSet next) {
    return Collections.disjoint(was.rdata(), next.rdata())
        || Stream.concat(
                set.allPools().stream()
                    .map(pool -> pool.members().stream().map(Pool.Member::value).toList()),
                Stream.of(set.lastResort().rdata()))
            .filter(pool -> pool.contains(address))
            .allMatch(pool -> Collections.disjoint(pool, next.rdata()));
  }

  /// Those that are still wanted: healthy ones first, then drained ones, then dead ones.
  private List<Rdata> bestFirst(Stream<Rdata> addresses) {
    return addresses
        .distinct()
        .filter(answer.facts()::containsKey)
        .sorted(
            Comparator.comparing(
                answer.facts()::get,
                Comparator.comparing(Fact::isDown).thenComparing(Fact::drained)))
        .toList();
  }

  /// How many of `lost` removals the guards do not allow.
  private int excess(int lost, int addresses, Removals removals) {
    int excess = beyond(MaxRemoval.RULE, lost - MaxRemoval.room(guards, addresses));
    int lately = guards.velocity().map(limit -> removals.within(limit.window(), now)).orElse(0);
    return Math.max(excess, beyond(Velocity.RULE, lost - Velocity.room(guards, addresses, lately)));
  }

  /// Returns 0 if there is no excess, or if an override lifts the rule.
  private int beyond(String rule, int excess) {
    if (excess <= 0 || isLifted.test(rule)) {
      return 0;
    }
    guard = Optional.of(rule);
    return excess;
  }

  /// Leaves `kept` in the variants that had them, and as many more as `min-addresses` needs.
  private void keep(PooledSet pooled, RecordSet was, List<Rdata> kept) {
    if (kept.isEmpty() && guards.minAddresses().isEmpty()) {
      return;
    }
    List<RecordSet> parts = new ArrayList<>();
    for (RecordSet old : was.split()) {
      int variant = parts.size();
      Optional<RecordSet> next = contents.find(was.type()).map(set -> set.variant(variant));
      List<Rdata> selected = next.map(RecordSet::rdata).orElse(List.of());
      List<Rdata> staying =
          new ArrayList<>(
              old.answered().stream()
                  .filter(kept::contains)
                  .filter(it -> !selected.contains(it))
                  .toList());
      List<Rdata> spare =
          bestFirst(
              old.answered().stream().filter(it -> !selected.contains(it) && !kept.contains(it)));
      // A failover to a larger pool must not raise the minimum for the way back.
      boolean isUsual =
          hasWorkingAnswers
              && selected.equals(pooled.usual(variant).rdata())
              && answer.working().containsAll(selected);
      int least =
          isUsual
              ? 0
              : Math.min(guards.minAddresses().orElse(0), size(name.contents(), was, variant));
      int missing = least - size(contents, was, variant) - staying.size();
      staying.addAll(spare.subList(0, beyond(MinAddresses.RULE, Math.min(missing, spare.size()))));
      if (next.isEmpty() && staying.isEmpty()) {
        return;
      }
      parts.add(staying.isEmpty() ? next.get() : joined(next, old, staying));
    }
    contents = contents.with(RecordSet.joined(parts, was.conditions()));
  }

  /// The addresses of both families that the clients of one variant of `set` get.
  private static int size(RecordSets contents, RecordSet set, int variant) {
    return contents.asList().stream()
        .filter(it -> it.type().isAddress())
        .mapToInt(it ->
            it.conditions().equals(set.conditions())
                ? it.variant(variant).answerable()
                : it.split().stream().mapToInt(RecordSet::answerable).min().orElseThrow())
        .sum();
  }

  /// Pools have different scales of weights. So a kept address gets at most the weight of the
  /// lightest healthy one, and none if the selected addresses have none.
  private RecordSet joined(Optional<RecordSet> next, RecordSet old, List<Rdata> staying) {
    Map<Rdata, Integer> weights = new TreeMap<>();
    next.ifPresent(set -> set.rdata().forEach(it -> weights.put(it, weight(set, it))));
    staying.forEach(it -> weights.put(it, weight(old, it)));
    boolean isWeighted = old.isWeighted() || next.filter(RecordSet::isWeighted).isPresent();
    if (hasWorkingAnswers && next.isPresent()) {
      isWeighted = next.get().isWeighted();
      int most =
          weights.keySet().stream()
              .filter(answer.working()::contains)
              .mapToInt(weights::get)
              .filter(it -> it > 0)
              .min()
              .orElse(RecordSet.MAX_WEIGHT);
      staying.forEach(it -> weights.merge(it, most, Math::min));
    }
    return new RecordSet(
        old.type(),
        old.ttlSeconds(),
        List.copyOf(weights.keySet()),
        isWeighted ? List.copyOf(weights.values()) : List.of());
  }

  private static int weight(RecordSet set, Rdata address) {
    return set.isWeighted() ? set.weights().get(set.rdata().indexOf(address)) : 1;
  }
}
