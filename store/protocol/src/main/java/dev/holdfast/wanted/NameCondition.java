package dev.holdfast.wanted;

import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// How the answer of a name with a [Definition] stands to the facts.
///
/// @param values all that the name may answer with
/// @param guard the rule's name if the obstacle is [Obstacle#GUARD]; otherwise empty
/// @param choices the steps that select the answer from the present facts. A freeze, a guard or a
///   pending refresh can keep the name from having that answer
public record NameCondition(
    Kind kind, List<Value> values, Obstacle obstacle, String guard, List<Choice> choices) {
  /// The condition of a name whose only pools or ALIAS were replaced manually.
  public static final NameCondition STATIC =
      new NameCondition(Kind.STATIC, List.of(), Obstacle.NONE, "", List.of());

  /// A name has the last of these that applies to it.
  public enum Kind {
    NORMAL,
    /// Some values are down or drained, and no client gets them.
    DEGRADED,
    /// Some clients get values from outside their first pool.
    ON_FALLBACK,
    /// A manual change has replaced pools or an ALIAS with static records.
    STATIC,
    /// A check has no verdict or only an old one, or an ALIAS has no addresses to follow.
    UNCHECKED,
    ANSWERS_DRAINED,
    ANSWERS_DEAD,
    /// A record has failed closed.
    WITHDRAWN
  }

  /// Why the answer is not a better one.
  public enum Obstacle {
    NONE,
    /// The next refresh changes the answer.
    REFRESH_DUE,
    FROZEN,
    GUARD,
    /// The record's failure policy asks for this answer.
    POLICY,
    /// A drain spares the last working value.
    LAST_VALUE,
    /// The name has only the pools of a planner of release 0.2.0, so the store cannot select for
    /// it.
    NO_DEFINITION
  }

  /// @param variant the number of the rule whose clients it concerns; 0 for all others
  /// @param sparesDrained whether the step had to ignore drains to find a working value
  public record Choice(RecordType type, int variant, SelectionStep step, boolean sparesDrained) {}

  public record Value(RecordType type, Rdata value, Fact fact, boolean isAnswered) {}

  /// The condition of a name that has the answer which its facts ask for.
  ///
  /// @param isUnresolved whether its ALIAS has no addresses to follow
  public static NameCondition of(
      Wanted live, List<Value> values, List<Choice> choices, boolean isUnresolved) {
    Kind kind = isUnresolved ? Kind.UNCHECKED : Kind.NORMAL;
    for (Value value : values) {
      kind = worse(kind, kind(value));
    }
    for (PooledSet set : live.definition().pooled()) {
      kind = worse(kind, kind(set, live.contents().find(set.type())));
    }
    Obstacle obstacle =
        switch (kind) {
          case NORMAL, DEGRADED, ON_FALLBACK, STATIC, UNCHECKED -> Obstacle.NONE;
          case ANSWERS_DRAINED -> Obstacle.LAST_VALUE;
          case ANSWERS_DEAD, WITHDRAWN -> Obstacle.POLICY;
        };
    return new NameCondition(kind, List.copyOf(values), obstacle, "", List.copyOf(choices));
  }

  /// The condition of a name for which no answer can be selected.
  public static NameCondition unchecked(Obstacle obstacle) {
    return new NameCondition(Kind.UNCHECKED, List.of(), obstacle, "", List.of());
  }

  private static Kind worse(Kind one, Kind other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  private static Kind kind(Value value) {
    Fact fact = value.fact();
    if (value.isAnswered() && fact.isOut()) {
      return fact.isDown() ? Kind.ANSWERS_DEAD : Kind.ANSWERS_DRAINED;
    }
    if (fact.isUnchecked()) {
      return Kind.UNCHECKED;
    }
    return fact.isOut() ? Kind.DEGRADED : Kind.NORMAL;
  }

  private static Kind kind(PooledSet set, Optional<RecordSet> answer) {
    if (answer.isEmpty()) {
      return Kind.WITHDRAWN;
    }
    // Most names answer from their first pool, which spares a second selection.
    if (set.rules().isEmpty()
        && !set.pools().isEmpty()
        && set.pools().getFirst().values().containsAll(answer.get().rdata())) {
      return Kind.NORMAL;
    }
    List<RecordSet> usual = set.whole().split();
    List<RecordSet> parts = answer.get().split();
    boolean isUsual =
        IntStream.range(0, Math.min(usual.size(), parts.size()))
            .allMatch(it -> usual.get(it).rdata().containsAll(parts.get(it).rdata()));
    return isUsual ? Kind.NORMAL : Kind.ON_FALLBACK;
  }

  /// The condition of a name that follows drains, but has pools whose check the store does not
  /// know.
  public NameCondition lackingCheck() {
    return new NameCondition(
        worse(kind, Kind.UNCHECKED),
        values,
        obstacle == Obstacle.NONE ? Obstacle.NO_DEFINITION : obstacle,
        guard,
        choices);
  }

  /// This condition at a name of which some record set was made static manually.
  public NameCondition partlyStatic() {
    return new NameCondition(worse(kind, Kind.STATIC), values, obstacle, guard, choices);
  }

  public NameCondition because(Obstacle cause) {
    return new NameCondition(kind, values, cause, "", choices);
  }

  public NameCondition heldBy(String rule) {
    return new NameCondition(kind, values, Obstacle.GUARD, rule, choices);
  }

  public boolean isNormal() {
    return kind == Kind.NORMAL && obstacle == Obstacle.NONE;
  }
}
