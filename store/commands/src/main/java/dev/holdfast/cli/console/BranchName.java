package dev.holdfast.cli.console;

import dev.holdfast.source.Branch;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Checks the name of a git branch on the command line, before anything is read or sent.
public final class BranchName implements ITypeConverter<String> {
  @Override
  public String convert(String text) {
    try {
      Branch.checkName(text);
      return text;
    } catch (IllegalArgumentException invalid) {
      throw new TypeConversionException("'%s': %s".formatted(text, invalid.getMessage()));
    }
  }
}
