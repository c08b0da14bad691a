package dev.holdfast.tls;

import dev.holdfast.contract.LogLimit;
import dev.holdfast.contract.Plural;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/// Warns that a certificate expires soon: once a day in the last tenth of its validity.
///
/// The certificates of a cluster are often created, and so expire, on the same day, after which its
/// nodes refuse each other.
final class ExpiryWarning {

  private static final int LAST_PART = 10;
  private static final Duration AGAIN_AFTER = Duration.ofDays(1);

  private final InstantSource clock;
  private final LogLimit limit;

  ExpiryWarning(InstantSource clock) {
    this.clock = clock;
    this.limit = LogLimit.of(1, AGAIN_AFTER, clock);
  }

  /// The warning to log now, if any, for a certificate valid from `begin` to `end`.
  Optional<String> check(Instant begin, Instant end) {
    Instant now = clock.instant();
    Instant near = end.minus(Duration.between(begin, end).dividedBy(LAST_PART));
    if (now.isBefore(near) || limit.next().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        now.isBefore(end)
            ? "expires at %s, in %s".formatted(end, text(now, end))
            : "expired at %s".formatted(end));
  }

  private static String text(Instant now, Instant end) {
    Duration left = Duration.between(now, end);
    return left.toDays() > 1
        ? left.toDays() + " days"
        : left.toHours() > 1
            ? left.toHours() + " hours"
            : Plural.format("%d {minute|minutes}", left.toMinutes());
  }
}
