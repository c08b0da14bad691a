package dev.holdfast.cli.console;

import dev.holdfast.dns.text.TtlText;
import dev.holdfast.record.InvalidRecordException;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses a TTL or another time of a zone as zone files have it: `300`, `5m` or `1h30m`.
public final class Seconds implements ITypeConverter<Integer> {

  /// For the TTL options that also take the forms of [Durations], such as `60000ms`.
  public static final class OrDuration implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
      try {
        return Duration.ofSeconds(TtlText.parse(text));
      } catch (InvalidRecordException _) {
        return new Durations().convert(text);
      }
    }
  }

  @Override
  public Integer convert(String text) {
    try {
      return TtlText.parse(text);
    } catch (InvalidRecordException _) {
      throw new TypeConversionException(
          "'%s' is not a whole number of seconds from 0 to %d, nor such a time with units, as in 5m or 1h30m"
              .formatted(text, Integer.MAX_VALUE));
    }
  }
}
