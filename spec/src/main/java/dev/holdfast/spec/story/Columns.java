package dev.holdfast.spec.story;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/// The horizontal axis of a story's picture. Column 0 is the start, and each step has one more.
///
/// @param edges the left edge of each column, and then the right edge of the last
record Columns(List<Double> edges) {

  static Columns of(int steps, IntToDoubleFunction width) {
    List<Double> edges = new ArrayList<>(List.of(0.0));
    for (int column = 0; column <= steps; column++) {
      edges.add(edges.getLast() + width.applyAsDouble(column));
    }
    return new Columns(edges);
  }

  double left(int column) {
    return edges.get(column);
  }

  double right(int column) {
    return edges.get(column + 1);
  }

  double width() {
    return edges.getLast();
  }
}
