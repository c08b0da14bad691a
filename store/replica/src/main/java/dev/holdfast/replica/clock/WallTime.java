package dev.holdfast.replica.clock;

import java.time.Duration;
import java.time.Instant;

/// One reading of a member's wall clock.
///
/// @param jump how far the clock has jumped ahead while the member was running
public record WallTime(Instant shown, Duration jump) {

  /// What the clock would show without its jump.
  Instant steady() {
    return shown.minus(jump);
  }

  WallTime plusNanos(long nanos) {
    return new WallTime(shown.plusNanos(nanos), jump);
  }
}
