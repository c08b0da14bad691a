package dev.holdfast.dns.zonefile;

import java.util.Set;

/// One entry of a zone file: a record or directive, on one line or, within parentheses, on several.
sealed interface Entry {

  /// The line it starts on.
  int line();

  /// A whole entry.
  ///
  /// @param indented whether it starts with white space, which means that it has the previous owner
  /// @param text the entry on one line, without comments and grouping parentheses
  record Whole(int line, boolean indented, String text, Set<AmbiguousSpelling> ambiguities)
      implements Entry {}

  /// An entry without a recognisable end.
  record Broken(int line, String reason) implements Entry {}
}
