package dev.holdfast.agents.outside;

import java.time.Duration;

/// A clock on which waiting takes no time.
final class SimulatedClock implements RequestRate.Clock {

  private long nanos;

  @Override
  public long nanos() {
    return nanos;
  }

  @Override
  public void sleep(Duration time) {
    nanos += time.toNanos();
  }

  Duration passed() {
    return Duration.ofNanos(nanos);
  }
}
