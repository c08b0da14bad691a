package dev.holdfast.replica.trace;

import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;

/// Receives every command as it is applied. Implementations must neither wait nor throw.
public interface Recorder extends AutoCloseable {

  /// Records nothing.
  Recorder OFF =
      new Recorder() {
        @Override
        public void begin(long index, State state) {
          // Recording is off.
        }

        @Override
        public void record(long index, Request request, State before, Step step) {
          // Recording is off.
        }

        @Override
        public void close() {
          // Nothing is open.
        }
      };

  /// Begins a section with `state`.
  ///
  /// @param index the log index up to which it has been applied
  void begin(long index, State state);

  /// Records a request with the state before it and its effect.
  ///
  /// @param index of the request's log entry
  void record(long index, Request request, State before, Step step);

  @Override
  void close();
}
