package dev.holdfast.verification.chaos;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses a seed. Unlike all other numbers on the command line, a seed may be negative.
final class Seeds implements ITypeConverter<Long> {

  @Override
  public Long convert(String text) {
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException _) {
      throw new TypeConversionException(
          "'%s' is not a whole number, or is too large".formatted(text));
    }
  }
}
