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

  /// `1 endpoint`, `2 endpoints`.
  public static String counted(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
