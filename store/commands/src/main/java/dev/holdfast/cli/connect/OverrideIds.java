package dev.holdfast.cli.connect;

import java.util.Map;
import java.util.Stack;
import java.util.regex.Pattern;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// Refuses a value of `--override` in which an id is missing, as in `--override "$ID"` with an
/// empty variable.
///
/// A converter cannot do this. Where the value of an option is optional, picocli takes a word that
/// it cannot convert for the next argument, and the option would then count as given without an id.
final class OverrideIds implements IParameterPreprocessor {

  private static final Pattern MEANT_AS_IDS = Pattern.compile("[\\d,\\s\\h]*");
  private static final Pattern IDS = Pattern.compile("\\d+(,\\d+)*,*");

  @Override
  public boolean preprocess(
      Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
    if (arguments.isEmpty()) {
      return false;
    }
    String value = arguments.peek();
    if (MEANT_AS_IDS.matcher(value).matches() && !IDS.matcher(value).matches()) {
      throw new ParameterException(
          command.commandLine(),
          "%s. Give the ids that 'holdfast override grant' has printed, separated by commas, or leave the option out."
              .formatted(
                  value.isBlank()
                      ? "--override is empty"
                      : "--override has the invalid ids '%s'".formatted(value)));
    }
    return false;
  }
}
