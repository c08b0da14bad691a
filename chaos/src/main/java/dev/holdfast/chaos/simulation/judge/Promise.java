package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;

/// A rule that every command keeps.
public interface Promise {

  /// @throws BreachException if the step broke it
  void judge(State before, Request request, Step step);
}
