package dev.holdfast.spec.story;

import java.util.List;
import java.util.stream.Stream;

/// A counterexample.
///
/// @param states in order, from the initial one
record Trace(List<TraceState> states, Ending ending) {

  Trace {
    states = List.copyOf(states);
  }

  /// How a counterexample continues after its last state.
  sealed interface Ending {
    /// It ends: the last state breaks the property.
    record Stops() implements Ending {}

    /// It stays in its last state for ever.
    record Stays() implements Ending {}

    /// It returns to this state, counted from 1, for ever.
    record Returns(int state) implements Ending {}
  }

  /// The state after each step. The last step of a loop leads to an earlier state.
  List<TraceState> successors() {
    Stream<TraceState> closing =
        ending instanceof Ending.Returns(int state)
            ? Stream.of(new TraceState("Next", states.get(state - 1).variables()))
            : Stream.empty();
    return Stream.concat(states.stream().skip(1), closing).toList();
  }
}
