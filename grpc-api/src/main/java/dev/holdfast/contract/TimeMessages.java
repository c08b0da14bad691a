package dev.holdfast.contract;

import com.google.protobuf.Timestamp;
import java.time.Duration;
import java.time.Instant;

/// Converts durations and instants to the messages of Protobuf, and back.
public final class TimeMessages {

  private static final int NANOS_PER_SECOND = 1_000_000_000;

  private TimeMessages() {}

  /// In protobuf both parts of a negative duration are negative; in Java only the seconds are.
  public static com.google.protobuf.Duration message(Duration duration) {
    long seconds = duration.getSeconds();
    int nanos = duration.getNano();
    boolean mixed = seconds < 0 && nanos > 0;
    return com.google.protobuf.Duration.newBuilder()
        .setSeconds(mixed ? seconds + 1 : seconds)
        .setNanos(mixed ? nanos - NANOS_PER_SECOND : nanos)
        .build();
  }

  public static Timestamp message(Instant instant) {
    return Timestamp.newBuilder()
        .setSeconds(instant.getEpochSecond())
        .setNanos(instant.getNano())
        .build();
  }

  public static Duration duration(com.google.protobuf.Duration message) {
    return Duration.ofSeconds(message.getSeconds(), message.getNanos());
  }

  public static Instant instant(Timestamp message) {
    return Instant.ofEpochSecond(message.getSeconds(), message.getNanos());
  }
}
