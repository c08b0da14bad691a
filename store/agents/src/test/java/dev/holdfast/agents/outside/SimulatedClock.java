package dev.holdfast.agents.outside;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// A clock on which waiting takes no time.
final class SimulatedClock implements RequestRate.Clock {

  private final AtomicLong nanos = new AtomicLong();

  @Override
  public long nanos() {
    return nanos.get();
  }

  @Override
  public void sleep(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  Duration passed() {
    return Duration.ofNanos(nanos());
  }
}
