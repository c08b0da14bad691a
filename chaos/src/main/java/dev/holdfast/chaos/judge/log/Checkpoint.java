package dev.holdfast.chaos.judge.log;

import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;

/// The state after an index of the committed log. It replaces the entries up to that index, so that
/// a long run can delete them.
///
/// @param state replayed from the log, and never read from a node
public record Checkpoint(long index, State state) {

  /// The checkpoint before the first entry of a new cluster.
  public static final Checkpoint BEGINNING = new Checkpoint(-1, State.begunIn(Formats.OLDEST));
}
