package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;

/// Receives each applied command before it is checked.
@FunctionalInterface
public interface CommandListener {
  void carriedOut(State before, Request request, Step step);
}
