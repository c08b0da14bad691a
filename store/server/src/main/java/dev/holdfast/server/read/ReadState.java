package dev.holdfast.server.read;

import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Applied;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The state that a read is answered from.
///
/// @param index the index of the last log entry in the state, or 0 if there is none
/// @param now the store's time at the read. The state's own clock lags while nothing changes
/// @param age time since the node's last contact with a leader, for reads that accept an older
///   state
public record ReadState(long index, State state, Instant now, Optional<Duration> age) {

  public ReadState {
    index = Math.max(0, index);
    now = now.isAfter(state.clock()) ? now : state.clock();
  }

  static ReadState confirmed(Applied applied, Instant now) {
    return new ReadState(applied.index(), applied.state(), now, Optional.empty());
  }

  static ReadState local(Applied applied, Instant now, Duration age) {
    return new ReadState(applied.index(), applied.state(), now, Optional.of(age));
  }
}
