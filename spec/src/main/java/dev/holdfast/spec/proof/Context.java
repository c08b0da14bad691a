package dev.holdfast.spec.proof;

import dev.holdfast.spec.proof.PathCondition.Premise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The states in which an expression is translated, and what is known there.
///
/// @param current the variables by name
/// @param next the primed variables that have got a value so far
/// @param isPrimed whether the expression is under a prime, so that its variables mean `next`
/// @param conditions receives the claims without which the translation would be wrong
record Context(
    Map<String, Value> current,
    Map<String, Value> next,
    boolean isPrimed,
    PathCondition path,
    Consumer<Claim> conditions) {

  static Context in(Map<String, Value> state, Consumer<Claim> conditions) {
    return new Context(state, Map.of(), false, PathCondition.EMPTY, conditions);
  }

  /// The state in which the expression reads its variables.
  Map<String, Value> state() {
    return isPrimed ? next : current;
  }

  Optional<Value> variable(String name) {
    return Optional.ofNullable(state().get(name));
  }

  Context primed() {
    if (isPrimed) {
      throw new Unsupported("it has a prime where only a state is known");
    }
    return new Context(current, next, true, path, conditions);
  }

  Context assigned(String variable, Value value) {
    Map<String, Value> more = new HashMap<>(next);
    more.put(variable, value);
    return new Context(current, more, isPrimed, path, conditions);
  }

  Context given(String formula) {
    return given(new Premise(List.of(), formula));
  }

  Context given(Premise premise) {
    return new Context(current, next, isPrimed, path.and(premise), conditions);
  }

  Context reportingTo(Consumer<Claim> receiver) {
    return new Context(current, next, isPrimed, path, receiver);
  }

  /// For an expression whose conditions have been reported already.
  Context silent() {
    return reportingTo(_ -> {});
  }

  /// The context of the action in `ENABLED`, which has a next state and a path of its own.
  Context forOtherStep() {
    return in(state(), claim -> require(claim.source(), claim.formula()));
  }

  void require(Expression source, String formula) {
    conditions.accept(new Claim(source, path.always(formula)));
  }
}
