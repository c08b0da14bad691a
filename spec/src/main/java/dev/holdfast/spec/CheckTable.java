package dev.holdfast.spec;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Prints checks and their results as a table, with one line for each configuration. The widths of
/// the columns do not depend on the results, so each line can be printed as soon as it is known.
public final class CheckTable {

  private static final String NAME = "configuration";

  private final int nameWidth;

  public CheckTable(List<Check> checks) {
    nameWidth =
        checks.stream()
            .mapToInt(check -> check.configuration().length())
            .reduce(NAME.length(), Math::max);
  }

  /// The checks with their expected results, for a reader who has not run them.
  public static String list(List<Check> checks) {
    CheckTable table = new CheckTable(checks);
    List<Check> byDefault = Checks.select(Checks.Extent.DEFAULT);
    StringBuilder text =
        new StringBuilder(table.listLine(NAME, "expected", "runs with", "what it shows"));
    Optional<Check> firstLegacy = checks.stream().filter(Checks.legacy()::contains).findFirst();
    for (Check check : checks) {
      if (firstLegacy.equals(Optional.of(check))) {
        text.append("\nWith the planners or the data of earlier releases:\n");
      }
      String option = check.set() == Check.Set.LONG ? "--all" : "--thorough";
      text.append(
          table.listLine(
              check.configuration(),
              word(check.expected()),
              byDefault.contains(check) ? "default" : option,
              Sources.summary(check.configuration())));
    }
    return text.toString();
  }

  public String heading() {
    return line(NAME, "result", "states", "time", "what it shows");
  }

  /// The line of a result. An unexpected result has shown nothing, so its line gives the reason in
  /// place of the configuration's summary.
  public String row(CheckResult result) {
    Check check = result.check();
    String states = String.format(Locale.ROOT, "%,d", result.distinctStates());
    String time = String.format(Locale.ROOT, "%.1f s", result.elapsed().toMillis() / 1000.0);
    String name = check.configuration();
    return switch (result.verdict()) {
      case CheckOutcome.AsExpected() ->
          line(name, word(check.expected()), states, time, Sources.summary(name));
      case CheckOutcome.Unexpected(String why) -> line(name, "FAILED", states, time, why);
    };
  }

  /// A line that says whether all results were the expected ones, and names those that were not.
  public static String conclusion(List<CheckResult> results) {
    List<String> failed =
        results.stream()
            .filter(result -> !result.isAsExpected())
            .map(result -> result.check().configuration())
            .toList();
    if (results.size() == 1) {
      return failed.isEmpty()
          ? "This is the expected result.\n"
          : "This is not the expected result.\n";
    }
    return failed.isEmpty()
        ? "All %d configurations gave the expected result.\n".formatted(results.size())
        : "%d of %d configurations did not give the expected result: %s.\n"
            .formatted(failed.size(), results.size(), String.join(", ", failed));
  }

  private static String word(Expectation expected) {
    return switch (expected) {
      case Expectation.Holds _ -> "holds";
      case Expectation.Breaks _ -> "breaks";
      case Expectation.Reaches _ -> "reaches";
    };
  }

  private String line(String name, String result, String states, String time, String text) {
    return "%s  %-7s %9s %7s  %s\n".formatted(padded(name), result, states, time, text);
  }

  private String listLine(String name, String expected, String option, String text) {
    return "%s  %-8s  %-10s  %s\n".formatted(padded(name), expected, option, text);
  }

  private String padded(String name) {
    return name + " ".repeat(nameWidth - name.length());
  }
}
