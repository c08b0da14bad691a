package dev.holdfast.chaos.measure;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats the lines of a Markdown table. Each line ends with a line break, so that a benchmark can
/// print a row as soon as it is measured.
public final class Table {

  private Table() {}

  /// The first column names the rows. The others hold figures, and are aligned to the right.
  public static String heading(String... columns) {
    return row(columns) + "|---|" + "--:|".repeat(columns.length - 1) + "\n";
  }

  public static String row(String... cells) {
    return Stream.of(cells)
        .map(cell -> cell.isEmpty() ? " " : " " + cell + " ")
        .collect(Collectors.joining("|", "|", "|\n"));
  }

  /// A number with two decimals, or with none from 100 on.
  public static String number(double value) {
    return String.format(Locale.ROOT, value >= 100 ? "%.0f" : "%.2f", value);
  }

  public static String number(double value, String unit) {
    return number(value) + " " + unit;
  }
}
