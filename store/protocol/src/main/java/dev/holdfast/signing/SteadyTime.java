package dev.holdfast.signing;

import java.time.Duration;
import java.time.Instant;

/// A span in which a node has seen the store's time run no faster than its own monotonic clock.
public record SteadyTime(Instant since, Instant until) {

  /// Readings of the two clocks differ by less.
  private static final Duration TOLERANCE = Duration.ofSeconds(1);

  public static SteadyTime at(Instant now) {
    return new SteadyTime(now, now);
  }

  /// This span after `elapsed` on the monotonic clock; a new one if the store's time has jumped.
  public SteadyTime extendedTo(Instant now, Duration elapsed) {
    boolean jumped = now.isBefore(until) || now.isAfter(until.plus(elapsed).plus(TOLERANCE));
    return jumped ? at(now) : new SteadyTime(since, now);
  }

  /// How much of the time between `from` and `to` lies outside this span.
  Duration outside(Instant from, Instant to) {
    Duration inside =
        Duration.between(from.isAfter(since) ? from : since, to.isBefore(until) ? to : until);
    return Duration.between(from, to).minus(inside.isNegative() ? Duration.ZERO : inside);
  }
}
