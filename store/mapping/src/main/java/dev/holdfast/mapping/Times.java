package dev.holdfast.mapping;

import com.google.protobuf.Timestamp;
import dev.holdfast.contract.TimeMessages;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;

/// Reads durations and instants, and checks their range in requests.
public final class Times {

  /// Bounds of `google.protobuf.Duration`, some ten thousand years.
  private static final long MAX_SECONDS = 315_576_000_000L;

  private static final int NANOS_PER_SECOND = 1_000_000_000;

  private static final long FIRST_SECOND = Instant.parse("0001-01-01T00:00:00Z").getEpochSecond();

  private static final long LAST_SECOND = Instant.parse("9999-12-31T23:59:59Z").getEpochSecond();

  private Times() {}

  public static Duration duration(
      Field field, com.google.protobuf.Duration message, Duration least, Duration most) {
    if (!field.isOfRequest()) {
      return TimeMessages.duration(message);
    }
    if (message.getSeconds() < -MAX_SECONDS || message.getSeconds() > MAX_SECONDS) {
      throw field
          .child("seconds")
          .invalid("%d is not a valid duration".formatted(message.getSeconds()));
    }
    if (message.getNanos() <= -NANOS_PER_SECOND || message.getNanos() >= NANOS_PER_SECOND) {
      throw field.child("nanos").invalid("%d is a second or more".formatted(message.getNanos()));
    }
    Duration duration = TimeMessages.duration(message);
    if (duration.compareTo(least) < 0 || duration.compareTo(most) > 0) {
      throw field.invalid(
          "%s is not in %s to %s".formatted(readable(duration), readable(least), readable(most)));
    }
    return duration;
  }

  /// A time in the range of `google.protobuf.Timestamp`: from year 1 to year 9999.
  public static Instant instant(Field field, Timestamp message) {
    if (!field.isOfRequest()) {
      return TimeMessages.instant(message);
    }
    if (message.getSeconds() < FIRST_SECOND
        || message.getSeconds() > LAST_SECOND
        || message.getNanos() < 0
        || message.getNanos() >= NANOS_PER_SECOND) {
      throw field.invalid("is not a time in the years 1 to 9999");
    }
    return TimeMessages.instant(message);
  }

  /// Whole days as such, all else in seconds.
  public static String readable(Duration duration) {
    long days = duration.toDays();
    if (days > 0 && duration.equals(Duration.ofDays(days))) {
      return days + " d";
    }
    BigDecimal seconds =
        BigDecimal.valueOf(duration.getSeconds())
            .add(BigDecimal.valueOf(duration.getNano(), 9))
            .stripTrailingZeros();
    return seconds.toPlainString() + " s";
  }
}
