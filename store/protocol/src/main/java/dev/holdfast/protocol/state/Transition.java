package dev.holdfast.protocol.state;

import java.util.List;

/// The effect of one command on the state, before revision and request table are updated.
///
/// @param state the next state. If the command changed nothing, this must be the same object as the
///   previous state, because `Protocol` decides by that whether the revision grows
public record Transition(State state, Outcome outcome, List<Event> events) {

  public static Transition of(State state, Outcome outcome, Event... events) {
    return new Transition(state, outcome, List.of(events));
  }

  public static Transition refused(State state, Refusal refusal) {
    return of(state, Outcome.Refused.because(refusal));
  }
}
