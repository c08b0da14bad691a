package dev.holdfast.cli.console;

import com.google.protobuf.Timestamp;
import dev.holdfast.contract.TimeMessages;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses a time in the past: an age (`1h30m`), or a point in time (`2026-01-31T12:00:00Z`).
public final class PastTimes implements ITypeConverter<Timestamp> {
  @Override
  public Timestamp convert(String text) {
    try {
      Instant time =
          text.contains("T")
              ? OffsetDateTime.parse(text).toInstant()
              : Instant.now().minus(new Durations().convert(text));
      return TimeMessages.message(time);
    } catch (DateTimeException | TypeConversionException _) {
      throw new TypeConversionException(
          "'%s' is not a time; write an age such as 1h30m, or a time such as 2026-01-31T12:00:00Z"
              .formatted(text));
    }
  }
}
