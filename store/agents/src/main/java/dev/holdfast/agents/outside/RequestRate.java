package dev.holdfast.agents.outside;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/// A token bucket that mirrors a limit of a service. Other programs may use the same limit, so each
/// refusal halves the rate; it recovers with the requests that succeed.
final class RequestRate {

  /// The clock and the way to wait, which tests replace.
  interface Clock {

    Clock SYSTEM =
        new Clock() {
          @Override
          public long nanos() {
            return System.nanoTime();
          }

          @Override
          public void sleep(Duration time) throws InterruptedException {
            Thread.sleep(time);
          }
        };

    long nanos();

    void sleep(Duration time) throws InterruptedException;
  }

  private final double burst;
  private final double most;
  private final double least;
  private final Clock clock;
  private double perSecond;
  private double tokens;
  private long last;

  /// @param burst the most tokens that gather during a pause
  /// @param most the highest rate in tokens per second
  /// @param least the lowest rate to which refusals lead
  RequestRate(double burst, double most, double least, Clock clock) {
    this.burst = burst;
    this.least = least;
    this.most = most;
    this.clock = clock;
    this.perSecond = most;
    this.tokens = burst;
    this.last = clock.nanos();
  }

  /// Returns when a request that costs `cost` tokens may be sent.
  void take(int cost) throws InterruptedException {
    refill();
    tokens -= cost;
    if (cost > 0 && tokens < 0) {
      clock.sleep(Duration.ofNanos((long) (-tokens / perSecond * 1e9)));
    }
  }

  private void refill() {
    long now = clock.nanos();
    tokens = Math.min(burst, tokens + (now - last) / 1e9 * perSecond);
    last = now;
  }

  void refused() {
    refill();
    perSecond = Math.max(least, perSecond / 2);
    // Writers that were refused together must not try again together.
    tokens = Math.min(tokens, 0) - ThreadLocalRandom.current().nextDouble();
  }

  void succeeded() {
    perSecond = Math.min(most, perSecond * 1.2);
  }
}
