package dev.holdfast.replica.clock;

import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;

/// Notices when this node's wall clock jumps ahead, by comparing it with the monotonic clock.
final class ClockJumps {

  /// A smaller step counts as time that has passed. A virtual machine makes such a step after it
  /// has moved to another host.
  static final Duration MIN = Duration.ofMinutes(1);

  private final LongSupplier nanos;

  /// The latest wall time at which the monotonic clock can have been zero. It does not follow a
  /// clock that goes back, so the return of such a clock is no jump.
  private volatile Instant origin;

  ClockJumps(Instant wall, LongSupplier nanos) {
    this.nanos = nanos;
    accept(wall);
  }

  /// How far `wall`, which the caller has just read, is ahead because of jumps.
  Duration in(Instant wall) {
    Instant implied = wall.minusNanos(nanos.getAsLong());
    Duration step = Duration.between(origin, implied);
    if (step.compareTo(MIN) >= 0) {
      return step;
    }
    if (step.isPositive()) {
      origin = implied;
    }
    return Duration.ZERO;
  }

  /// Takes `wall` as the right time.
  void accept(Instant wall) {
    origin = wall.minusNanos(nanos.getAsLong());
  }
}
