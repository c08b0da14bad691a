package dev.holdfast.cli.console;

import com.google.protobuf.Duration;
import com.google.protobuf.Timestamp;
import dev.holdfast.contract.TimeMessages;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/// Times of the API's messages, for people.
public final class Times {

  private static final Pattern FRACTION = Pattern.compile("(T\\d\\d:\\d\\d:\\d\\d)\\.\\d+Z");

  private Times() {}

  /// Cuts the times in a stored text to whole seconds. Such a text, like the reason of a restore,
  /// is part of the state's checksum, so only its display can change.
  public static String inWholeSeconds(String text) {
    return FRACTION.matcher(text).replaceAll("$1Z");
  }

  /// In UTC, to the second; `-` where it has not happened.
  public static String print(Timestamp time) {
    return time.equals(Timestamp.getDefaultInstance())
        ? "-"
        : Instant.ofEpochSecond(time.getSeconds()).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  public static String print(Duration time) {
    return Durations.print(TimeMessages.duration(time));
  }
}
