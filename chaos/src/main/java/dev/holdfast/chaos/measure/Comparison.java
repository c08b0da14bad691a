package dev.holdfast.chaos.measure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The measurements of two candidates that take turns at the same work. Every ratio is the figure
/// of our candidate divided by that of the other one.
public final class Comparison {

  /// Something that is measured for both candidates.
  ///
  /// @param unit such as `ms`, or `/s` for a rate
  public record Quantity(String name, String unit) {}

  /// All rounds of one quantity.
  public record Row(Quantity quantity, Series ours, Series theirs) {

    public Series ratios() {
      return ours.dividedBy(theirs);
    }
  }

  private final String ourName;
  private final String theirName;
  private final Rounds rounds;
  private final Map<Quantity, Row> rows = new LinkedHashMap<>();

  /// @param rounds logs each pair of figures when it is added
  public Comparison(String ourName, String theirName, Rounds rounds) {
    this.ourName = ourName;
    this.theirName = theirName;
    this.rounds = rounds;
  }

  /// Adds the two figures of one round.
  public void add(Quantity quantity, double ours, double theirs) {
    Row row = rows.computeIfAbsent(quantity, _ -> new Row(quantity, new Series(), new Series()));
    row.ours().add(ours);
    row.theirs().add(theirs);
    rounds.log(
        "  %s: %s %.2f, %s %.2f %s, ratio %.2f",
        quantity.name(), ourName, ours, theirName, theirs, quantity.unit(), ours / theirs);
  }

  /// The rows in the order in which their quantities were first measured.
  public List<Row> rows() {
    return List.copyOf(rows.values());
  }

  /// A Markdown table with the medians of all rounds, and with the range of the ratios.
  public String markdown() {
    StringBuilder table =
        new StringBuilder(
            Table.heading("work", ourName, theirName, "ratio", "range of ratios", "rounds"));
    for (Row row : rows()) {
      table.append(
          Table.row(
              row.quantity().name(),
              Table.number(row.ours().median(), row.quantity().unit()),
              Table.number(row.theirs().median(), row.quantity().unit()),
              Table.number(row.ratios().median()),
              row.ratios().range(),
              Integer.toString(row.ours().values().size())));
    }
    return table.toString();
  }
}
