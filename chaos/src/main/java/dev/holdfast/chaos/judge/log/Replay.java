package dev.holdfast.chaos.judge.log;

import dev.holdfast.chaos.history.Position;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.replica.codec.LogEntry;

/// Applies the committed log to the state of its checkpoint.
public final class Replay {

  private Replay() {}

  /// Receives every step in order.
  public interface Audience {

    /// A command was applied or refused.
    default void carriedOut(Position at, Request request, State before, Step step) {}

    /// A whole entry was applied; it may be one of Raft's own.
    default void reached(long index, State state) {}
  }

  /// @return the last state
  public static State of(CommittedLog log, Audience audience) {
    State state = log.start().state();
    if (log.start().index() >= 0) {
      audience.reached(log.start().index(), state);
    }
    for (var indexed : log.entries().entrySet()) {
      LogEntry entry = indexed.getValue();
      state = Protocol.reaching(state, entry.formatVersion());
      int offset = 0;
      for (Request request : entry.requests()) {
        Step step = Protocol.apply(state, request, entry.stamp());
        audience.carriedOut(new Position(indexed.getKey(), offset++), request, state, step);
        state = step.state();
      }
      audience.reached(indexed.getKey(), state);
    }
    return state;
  }
}
