package dev.holdfast.agents.outside;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/// A token bucket for requests to a service that limits them. Each refusal halves the rate; it
/// recovers with the requests that succeed.
final class RequestRate {

  private static final double LEAST_PER_SECOND = 0.2;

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

  private final double most;
  private final Clock clock;
  private double perSecond;
  private double tokens;
  private long last;

  /// @param most the highest rate in requests a second, and the largest burst after a pause
  RequestRate(double most, Clock clock) {
    this.most = most;
    this.clock = clock;
    this.perSecond = most;
    this.tokens = most;
    this.last = clock.nanos();
  }

  /// Returns when the next request may be sent.
  void take() throws InterruptedException {
    long now = clock.nanos();
    tokens = Math.min(most, tokens + (now - last) / 1e9 * perSecond) - 1;
    last = now;
    if (tokens < 0) {
      clock.sleep(Duration.ofNanos((long) (-tokens / perSecond * 1e9)));
    }
  }

  void refused() {
    perSecond = Math.max(LEAST_PER_SECOND, perSecond / 2);
    // Writers that were refused together must not try again together.
    tokens = Math.min(tokens, 0) - ThreadLocalRandom.current().nextDouble();
  }

  void succeeded() {
    perSecond = Math.min(most, perSecond * 1.2);
  }
}
