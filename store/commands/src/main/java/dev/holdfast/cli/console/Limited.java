package dev.holdfast.cli.console;

import java.util.List;
import java.util.stream.Stream;

/// The first entries of a list, as `--limit` selects them.
///
/// @param isCut whether the list has further entries
public record Limited<T>(List<T> entries, boolean isCut) {

  /// Reads one entry more than `limit`, to find out whether there are more.
  public static <T> Limited<T> of(Stream<T> all, long limit) {
    List<T> read = (limit == Long.MAX_VALUE ? all : all.limit(limit + 1)).toList();
    return read.size() > limit
        ? new Limited<>(read.subList(0, (int) limit), true)
        : new Limited<>(read, false);
  }

  /// Whether the whole list is empty, and not only the part that is shown.
  public boolean isEmpty() {
    return entries.isEmpty() && !isCut;
  }

  /// Prints a note if the list was cut short.
  ///
  /// @param noun the name of one entry
  /// @param remedy a sentence on how to get the other entries
  public void noteCut(Console console, String noun, String remedy) {
    if (isCut) {
      console.note(
          "The list stops after %s, and there are more. %s"
              .formatted(Texts.counted(entries.size(), noun), remedy));
    }
  }
}
