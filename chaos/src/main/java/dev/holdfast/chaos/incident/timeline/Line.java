package dev.holdfast.chaos.incident.timeline;

/// One sentence in a column of the timeline.
public record Line(String text, Style style) {

  /// How the sentence is to be read: a good or a bad result.
  public enum Style {
    PLAIN,
    GOOD,
    BAD
  }

  public static Line plain(String format, Object... args) {
    return new Line(format.formatted(args), Style.PLAIN);
  }

  public static Line good(String format, Object... args) {
    return new Line(format.formatted(args), Style.GOOD);
  }

  public static Line bad(String format, Object... args) {
    return new Line(format.formatted(args), Style.BAD);
  }
}
