package dev.holdfast.protocol.selection;

import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.PooledSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Selects the answer of one record set. It takes the [Steps] for each variant, and takes them
/// again where a drain would do harm.
public final class Selection {

  /// @param answer empty if the record fails closed
  record Result(Optional<RecordSet> answer, List<NameCondition.Choice> choices) {}

  private final Optional<RecordSet> previous;
  private final boolean hasVerdicts;
  private final Predicate<Rdata> isPrivate;

  /// @param hasVerdicts whether the format has stored verdicts
  /// @param isPrivate the values that must be kept from the clients of public pools
  Selection(Optional<RecordSet> previous, boolean hasVerdicts, Predicate<Rdata> isPrivate) {
    this.previous = previous;
    this.hasVerdicts = hasVerdicts;
    this.isPrivate = isPrivate;
  }

  /// The answer under assumed facts; empty if the record fails closed. [Backends] describes the
  /// arguments. Without a store, every target of a CNAME counts as public.
  public static Optional<RecordSet> of(
      PooledSet set,
      Map<Rdata, Fact> facts,
      Optional<RecordSet> previous,
      Predicate<Rdata> isTrusted) {
    return new Selection(previous, true, value -> Network.isPrivate(set.type(), value))
        .select(new Backends(set, facts, isTrusted, Fact.Drained.NO))
        .answer();
  }

  /// The addresses of an ALIAS's target without the drained ones, which are spared as in a pool.
  static RecordSet ofAlias(RecordSet target, Map<Rdata, Fact> facts) {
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

  Result select(Backends backends) {
    PooledSet set = backends.set();
    List<RecordSet> parts = new ArrayList<>();
    List<NameCondition.Choice> choices = new ArrayList<>();
    for (int variant = 0; variant <= set.rules().size(); variant++) {
      Steps.Chosen chosen = withoutMovingOnOldVerdicts(backends, variant);
      chosen.values().ifPresent(parts::add);
      choices.add(
          new NameCondition.Choice(
              set.type(), variant, chosen.step(), has(chosen, backends::isDrained)));
    }
    return new Result(
        parts.isEmpty() ? Optional.empty() : Optional.of(RecordSet.joined(parts, set.conditions())),
        choices);
  }

  /// A drain moves no client to a backend that only an old verdict calls healthy, unless nothing
  /// else works. The record would otherwise fail open, and bring dead backends back.
  private Steps.Chosen withoutMovingOnOldVerdicts(Backends backends, int variant) {
    Steps.Chosen chosen = sparingTheLast(backends, variant);
    if (!has(chosen, backends::workedOnce)) {
      return chosen;
    }
    Steps.Chosen undrained = steps(backends.ignoring(Fact.Drained.FORCED), variant);
    Predicate<Rdata> isStale =
        value -> backends.workedOnce(value) && !has(undrained, value::equals);
    if (!has(chosen, isStale)) {
      return chosen;
    }
    Backends withoutStale = backends.withoutStale(isStale);
    Steps.Chosen conservative = sparingTheLast(withoutStale, variant);
    return has(conservative, withoutStale::works) ? conservative : chosen;
  }

  /// A drain spares the last working value unless it is forced, and always spares the last value.
  private Steps.Chosen sparingTheLast(Backends backends, int variant) {
    Steps.Chosen drained = steps(backends, variant);
    if (has(drained, backends::works)) {
      return drained;
    }
    Steps.Chosen spared = steps(backends.ignoring(Fact.Drained.YES), variant);
    if (has(spared, backends::works)) {
      return spared;
    }
    return Stream.of(drained, spared)
        .filter(it -> it.values().isPresent())
        .findFirst()
        .orElseGet(() -> steps(backends.ignoring(Fact.Drained.FORCED), variant));
  }

  private Steps.Chosen steps(Backends backends, int variant) {
    return new Steps(backends, variant, previous, hasVerdicts, isPrivate).select();
  }

  private static boolean has(Steps.Chosen chosen, Predicate<Rdata> test) {
    return chosen.values().filter(it -> it.answered().stream().anyMatch(test)).isPresent();
  }
}
