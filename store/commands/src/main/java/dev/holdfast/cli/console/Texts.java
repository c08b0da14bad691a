package dev.holdfast.cli.console;

import java.util.Collection;
import java.util.stream.Collectors;

/// Small pieces of sentences.
public final class Texts {

  /// How many entries of a list a sentence names.
  private static final int NAMED = 20;

  private Texts() {}

  /// The entries with commas between them. Of a long list, only the first ones are named, unless
  /// `whole` is set. Commands set it for `--output json`.
  public static String listed(Collection<?> entries, boolean whole) {
    String named =
        entries.stream()
            .limit(whole ? entries.size() : NAMED)
            .map(Object::toString)
            .collect(Collectors.joining(", "));
    return whole || entries.size() <= NAMED
        ? named
        : "%s and %d more (--output json lists all)".formatted(named, entries.size() - NAMED);
  }

  /// A count with its noun, such as `1 name`, `2 names`, `2 addresses` or `2 queries`.
  ///
  /// @param noun in the singular
  public static String counted(long count, String noun) {
    return count + " " + (count == 1 ? noun : plural(noun));
  }

  private static String plural(String noun) {
    if (noun.endsWith("s")) {
      return noun + "es";
    }
    return noun.matches(".*[^aeiou]y") ? noun.substring(0, noun.length() - 1) + "ies" : noun + "s";
  }
}
