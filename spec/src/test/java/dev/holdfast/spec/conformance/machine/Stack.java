package dev.holdfast.spec.conformance.machine;

import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import java.time.Instant;

/// The path of a request to the state machine.
@FunctionalInterface
public interface Stack {

  /// The result of `request` in `state` with the leader's `stamp`.
  Step apply(State state, Request request, Instant stamp);
}
