package dev.holdfast.protocol;

import java.util.List;

/// The effect of one command on the state, before revision and request table are updated.
///
/// @param state the very state that was given, where nothing changed
record Transition(State state, Outcome outcome, List<Event> events) {

  static Transition of(State state, Outcome outcome, Event... events) {
    return new Transition(state, outcome, List.of(events));
  }

  static Transition refused(State state, Refusal refusal) {
    return of(state, Outcome.Refused.because(refusal));
  }
}
