package dev.holdfast.cli.console;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TtlText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.text.ValueReview;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// Reads the values of records from the command line.
public final class TypedValues {

  private TypedValues() {}

  /// The values as the API has to get them.
  ///
  /// @param argument its name in the help
  public static List<String> read(String argument, RecordType type, List<String> values) {
    Set<Rdata> seen = new HashSet<>();
    List<String> meant = new ArrayList<>();
    for (String value : values) {
      meant.add(ofArgument(argument, () -> ValueReview.typed(type, value)));
      if (!seen.add(RdataText.parse(type, meant.getLast()))) {
        throw CommandException.usage(
            "%s: '%s' is given twice.".formatted(argument, Excerpt.of(value)));
      }
    }
    return meant;
  }

  public static RecordType type(String text) {
    return ofArgument("TYPE", () -> TypeText.parse(text));
  }

  /// @param argument its name in the help, or its place in a file
  public static int ttl(String argument, String text) {
    return ofArgument(argument, () -> TtlText.parse(text));
  }

  private static <T> T ofArgument(String argument, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (InvalidRecordException wrong) {
      throw new CommandException(ExitCode.USAGE, argument + ": " + wrong.getMessage(), wrong);
    }
  }
}
