package dev.holdfast.cli.console;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses and prints durations such as `500ms`, `5s`, `1h30m`, `7d`.
public final class Durations implements ITypeConverter<Duration> {

  private static final Pattern PART = Pattern.compile("([0-9]{1,9})(ms|s|m|h|d)");
  private static final Pattern WHOLE = Pattern.compile("(?:[0-9]{1,9}(?:ms|s|m|h|d)){1,5}");
  private static final Map<String, Duration> UNITS =
      Map.of(
          "ms", Duration.ofMillis(1),
          "s", Duration.ofSeconds(1),
          "m", Duration.ofMinutes(1),
          "h", Duration.ofHours(1),
          "d", Duration.ofDays(1));

  /// Commands count their time in nanoseconds, which overflow after 292 years.
  private static final Duration MAX = Duration.ofDays(36_500);

  /// Parses an interval or a timeout, which must not be 0.
  public static final class Positive implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
      Duration time = new Durations().convert(text);
      if (time.isZero()) {
        throw new TypeConversionException("'%s' is too short; the minimum is 1ms".formatted(text));
      }
      return time;
    }
  }

  @Override
  public Duration convert(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    if (!WHOLE.matcher(lower).matches()) {
      throw new TypeConversionException(
          "'%s' is not a duration; write a number with ms, s, m, h or d, such as 5s or 1h30m"
              .formatted(text));
    }
    Duration sum = Duration.ZERO;
    Matcher parts = PART.matcher(lower);
    while (parts.find()) {
      sum = sum.plus(UNITS.get(parts.group(2)).multipliedBy(Long.parseLong(parts.group(1))));
    }
    if (sum.compareTo(MAX) > 0) {
      throw new TypeConversionException(
          "'%s' is too long; the maximum is %dd".formatted(text, MAX.toDays()));
    }
    return sum;
  }

  /// Prints the largest unit and the next smaller one.
  public static String print(Duration time) {
    if (time.compareTo(Duration.ofSeconds(1)) < 0) {
      return time.toMillis() + "ms";
    }
    if (time.compareTo(Duration.ofMinutes(1)) < 0) {
      return time.toSeconds() + "s";
    }
    if (time.compareTo(Duration.ofHours(1)) < 0) {
      return "%dm%ds".formatted(time.toMinutes(), time.toSecondsPart());
    }
    return time.compareTo(Duration.ofDays(1)) < 0
        ? "%dh%dm".formatted(time.toHours(), time.toMinutesPart())
        : "%dd%dh".formatted(time.toDays(), time.toHoursPart());
  }
}
