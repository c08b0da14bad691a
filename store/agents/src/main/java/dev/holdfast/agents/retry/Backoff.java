package dev.holdfast.agents.retry;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Pauses that double with each attempt, with jitter so that agents which failed together do not
/// retry together.
public final class Backoff {

  private static final Duration FIRST = Duration.ofMillis(200);
  private static final Duration MAX = Duration.ofSeconds(10);

  private int failures;

  public Duration next() {
    long ceiling = Math.min(MAX.toMillis(), FIRST.toMillis() << Math.min(failures++, 16));
    return Duration.ofMillis(ThreadLocalRandom.current().nextLong(ceiling / 2, ceiling + 1));
  }

  /// As [#next], but at least `least`, the pause that the store asked for.
  public Duration next(Optional<Duration> least) {
    return least.orElse(Duration.ZERO).plus(next());
  }

  public void reset() {
    failures = 0;
  }
}
