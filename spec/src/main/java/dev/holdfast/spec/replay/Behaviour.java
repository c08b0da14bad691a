package dev.holdfast.spec.replay;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import tlc2.tool.TLCState;

/// A counterexample as an infinite sequence of states. Positions are counted from 0.
///
/// @param loopStart the position that follows the last one; empty if the last state repeats
record Behaviour(List<TLCState> states, OptionalInt loopStart) {

  int last() {
    return states.size() - 1;
  }

  /// The number of steps, including the one that closes the loop.
  int steps() {
    return loopStart.isPresent() ? states.size() : last();
  }

  Transition at(int position) {
    int next = position < last() ? position + 1 : loopStart.orElse(last());
    return new Transition(states.get(position), states.get(next));
  }

  /// The positions that occur from `position` on.
  IntStream from(int position) {
    return IntStream.rangeClosed(Math.min(position, loopStart.orElse(last())), last());
  }
}
