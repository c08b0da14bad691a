package dev.holdfast.agents.health;

import java.time.Duration;

/// The times at which one backend is checked: once in each interval, at a fixed place in it.
///
/// @param originNanos one of these times, as of [System#nanoTime]
record CheckTimes(long originNanos, Duration interval) {

  /// Backends are checked in this many groups. Waking up costs more than one check.
  private static final int GROUPS = 20;

  /// Spreads `count` backends over the interval.
  ///
  /// @param place of this one among them, from 0
  static CheckTimes spread(long nowNanos, Duration interval, int place, int count) {
    long group = (long) GROUPS * place / count;
    return new CheckTimes(nowNanos + interval.toNanos() / GROUPS * group, interval);
  }

  /// The time until the next check. One that has begun late or taken long does not move later ones,
  /// but two begin at least half an interval apart: a short failure must not count twice.
  ///
  /// @param lastNanos when the last check began
  Duration untilNext(long lastNanos, long nowNanos) {
    long earliest = lastNanos + interval.toNanos() / 2;
    long next = earliest + Math.floorMod(originNanos - earliest, interval.toNanos());
    return Duration.ofNanos(Math.max(0, next - nowNanos));
  }
}
