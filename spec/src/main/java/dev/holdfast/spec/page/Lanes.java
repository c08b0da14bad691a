package dev.holdfast.spec.page;

import java.util.List;

/// Horizontal lanes of an SVG picture, one below the other. Each has a name at its left, and bars.
///
/// @param top the upper edge of the first lane
/// @param barHeight a lane is a little higher than its bars
/// @param names of the lanes, in order. A name that occurs again adds no lane
public record Lanes(double top, double barHeight, List<String> names) {

  private static final double GAP = 6;
  private static final double MIN_WIDTH = 2;

  public Lanes {
    names = names.stream().distinct().toList();
  }

  /// The upper edge of the bars in a lane.
  public double top(String lane) {
    return top + (barHeight + GAP) * names.indexOf(lane) + 1;
  }

  public double bottom() {
    return top + (barHeight + GAP) * names.size();
  }

  /// @param left where the lanes begin; the names stand before that
  public void drawNames(Markup svg, double left) {
    for (String name : names) {
      svg.add(
          "<text class='name' x='%.1f' y='%.1f'>%s</text>",
          left - 8, top(name) + barHeight / 2 + 4.5, Markup.escape(name));
    }
  }

  /// @param style the CSS classes of the bar
  /// @param title the tooltip
  public void drawBar(
      Markup svg, String lane, double from, double until, String style, String title) {
    svg.add(
        "<rect class='%s' x='%.1f' y='%.1f' width='%.1f' height='%.1f'"
            + " rx='2'><title>%s</title></rect>",
        style, from, top(lane), Math.max(MIN_WIDTH, until - from), barHeight, Markup.escape(title));
  }
}
