package dev.holdfast.spec.conformance;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The state machine in the terms of one module of the specification.
///
/// Values of the specification are plain Java values here: numbers, strings, booleans and sets.
/// Functions, records and sequences are maps.
///
/// @param <S> a state of the state machine, with whatever else is needed to continue from it
public interface Counterpart<S> {
  S start();

  /// The state after the commands for which this action stands, whether they are accepted or not.
  S after(S state, String action, List<Object> arguments);

  /// The value that the module's operator `Compared` must have in this state.
  Object compared(S state);

  /// The rules that have refused the action which led to this state. The result is absent if the
  /// counterpart does not record them, for example because an action stands for several commands.
  default Optional<Set<String>> refusals(S state) {
    return Optional.empty();
  }
}
