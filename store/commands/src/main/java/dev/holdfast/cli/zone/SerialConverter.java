package dev.holdfast.cli.zone;

import dev.holdfast.zone.Serial;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads the serial of a zone from the command line.
final class SerialConverter implements ITypeConverter<Serial> {

  @Override
  public Serial convert(String text) {
    if (!text.matches("[1-9][0-9]{0,9}") || Long.parseLong(text) > 0xffff_ffffL) {
      throw new TypeConversionException(
          "'%s' is not a serial from 1 to 4294967295".formatted(text));
    }
    return Serial.of(Long.parseLong(text));
  }
}
