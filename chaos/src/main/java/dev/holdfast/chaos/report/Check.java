package dev.holdfast.chaos.report;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// The result of one check.
///
/// @param name in a word or two
/// @param words the rule
/// @param counts what was checked, and how often
/// @param window if it failed, the smallest set of operations that shows it, in order
public record Check(
    String name,
    String words,
    boolean held,
    SequencedMap<String, Long> counts,
    List<String> window) {

  public Check {
    counts = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(counts));
    window = List.copyOf(window);
  }

  /// This check with one more violation.
  public Check failing(String violation) {
    return of(name, words, counts, Stream.concat(window.stream(), Stream.of(violation)).toList());
  }

  /// Passes if there are no violations.
  public static Check of(
      String name, String words, Map<String, Long> counts, List<String> against) {
    return new Check(name, words, against.isEmpty(), new LinkedHashMap<>(counts), against);
  }
}
