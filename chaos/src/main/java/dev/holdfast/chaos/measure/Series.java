package dev.holdfast.chaos.measure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/// The values of one quantity, with one value for each round.
public final class Series {

  private final List<Double> values = new ArrayList<>();

  public void add(double value) {
    values.add(value);
  }

  /// The values in the order of their rounds.
  public List<Double> values() {
    return List.copyOf(values);
  }

  /// The middle value, or the mean of the two middle values if their number is even.
  public double median() {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  /// The smallest and the largest value, such as `0.95 to 1.20`.
  public String range() {
    return String.format(
        Locale.ROOT, "%.2f to %.2f", Collections.min(values), Collections.max(values));
  }

  /// The ratio of the two values of each round. The median of these ratios depends less on other
  /// load of the machine than the ratio of the two medians does.
  public Series dividedBy(Series other) {
    if (other.values.size() != values.size()) {
      throw new IllegalArgumentException(
          "cannot compare %d rounds with %d".formatted(values.size(), other.values.size()));
    }
    Series ratios = new Series();
    for (int round = 0; round < values.size(); round++) {
      ratios.add(values.get(round) / other.values.get(round));
    }
    return ratios;
  }
}
