package dev.holdfast.cli.console;

import java.util.Optional;

/// Arguments that narrow what a command reads or changes.
public final class Filters {

  private Filters() {}

  /// The value for the API, in which the empty string means no filter. An empty argument is
  /// refused, because an unset shell variable would otherwise select everything.
  ///
  /// @param argument the name of the option or parameter
  public static String value(String argument, Optional<String> given) {
    if (given.filter(String::isEmpty).isPresent()) {
      throw CommandException.usage(
          "%s is empty. Give it a value, or leave it out.".formatted(argument));
    }
    return given.orElse("");
  }
}
