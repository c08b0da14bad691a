package dev.holdfast.dns.text;

import java.util.Locale;

/// Formats a count with its noun, for messages.
public final class Plural {

  private Plural() {}

  /// Returns `1 name` or `2 names`.
  ///
  /// @param noun in the singular; its plural must be formed by adding an s
  public static String of(long count, String noun) {
    return count + " " + noun(count, noun);
  }

  /// Like [#of], with separators of thousands: `10,000 names`.
  public static String grouped(long count, String noun) {
    return String.format(Locale.ROOT, "%,d %s", count, noun(count, noun));
  }

  private static String noun(long count, String singular) {
    return count == 1 ? singular : singular + "s";
  }
}
