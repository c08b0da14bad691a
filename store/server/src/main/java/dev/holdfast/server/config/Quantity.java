package dev.holdfast.server.config;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Numbers with a unit, as configuration files write them: `500ms`, `2s`, `24h`, `64MiB`.
final class Quantity {

  private static final Pattern FORM = Pattern.compile("([0-9]{1,12}) ?([A-Za-z]+)");
  private static final Map<String, ChronoUnit> TIMES =
      Map.of(
          "ms", ChronoUnit.MILLIS,
          "s", ChronoUnit.SECONDS,
          "m", ChronoUnit.MINUTES,
          "h", ChronoUnit.HOURS,
          "d", ChronoUnit.DAYS);
  private static final Map<String, Long> OCTETS =
      Map.of("B", 1L, "KiB", 1L << 10, "MiB", 1L << 20, "GiB", 1L << 30);

  private Quantity() {}

  /// @throws IllegalArgumentException if `text` is no duration
  static Duration duration(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches() || !TIMES.containsKey(form.group(2))) {
      throw new IllegalArgumentException(
          "'%s' is not a duration; write one such as 500ms, 2s, 10m, 24h or 7d".formatted(text));
    }
    return Duration.of(Long.parseLong(form.group(1)), TIMES.get(form.group(2)));
  }

  /// @throws IllegalArgumentException if `text` is no number of bytes
  static long octets(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches() || !OCTETS.containsKey(form.group(2))) {
      throw new IllegalArgumentException(
          "'%s' is not a size; write one such as 512KiB, 64MiB or 1GiB".formatted(text));
    }
    long unit = OCTETS.get(form.group(2));
    long count = Long.parseLong(form.group(1));
    if (count > Long.MAX_VALUE / unit) {
      throw new IllegalArgumentException("'%s' is too large".formatted(text));
    }
    return count * unit;
  }

  static String print(Duration duration) {
    if (duration.toMillis() % 1000 != 0) {
      return duration.toMillis() + "ms";
    }
    return duration.toSeconds() + "s";
  }
}
