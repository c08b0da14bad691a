package dev.holdfast.agents.health;

import java.time.Duration;

/// The times at which one backend is checked: once in each interval, at a fixed offset in it.
///
/// @param originNanos one of these times, as of [System#nanoTime]
record CheckTimes(long originNanos, Duration interval) {

  /// Backends are checked in this many groups. Waking up costs more than one check.
  private static final int GROUPS = 20;

  /// More backends get more groups, so that no burst of connections overruns a network or a host.
  private static final int MAX_GROUP = 50;

  /// Spreads `count` backends over the interval.
  ///
  /// @param index of this one among them, from 0
  static CheckTimes spread(long nowNanos, Duration interval, int index, int count) {
    long groups = Math.max(GROUPS, Math.ceilDiv(count, MAX_GROUP));
    long group = groups * index / count;
    return new CheckTimes(nowNanos + interval.toNanos() / groups * group, interval);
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
