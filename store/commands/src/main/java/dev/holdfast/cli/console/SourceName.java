package dev.holdfast.cli.console;

import dev.holdfast.source.Source;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Checks the name of a source on the command line, before anything is read or sent.

public final class SourceName implements ITypeConverter<String> {
  @Override
  public String convert(String text) {
    try {
      Source.checkName(text);
      return text;
    } catch (IllegalArgumentException invalid) {
      throw new TypeConversionException("'%s': %s".formatted(text, invalid.getMessage()));
    }
  }
}
