package dev.holdfast.spec.trace;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// Shrinks the generations of a restored cluster to TLC's 32 bits.
///
/// A restore lets generations leap by a billion or more. The specification only compares them and
/// adds one, so it judges the same if wide gaps between large numbers are closed.
final class LargeNumbers {

  private static final Pattern LARGE = Pattern.compile("(?<![\\w.\"])[1-9][0-9]{9,17}(?![\\w.])");
  private static final long FIRST = 1_000_000_000;
  private static final long WIDEST_GAP = 10;

  private final Map<String, String> shrunk = new HashMap<>();
  private final Map<String, String> recorded = new HashMap<>();

  /// @param data the module with all numbers that are to be shrunk
  LargeNumbers(String data) {
    long last = FIRST;
    long small = FIRST;
    for (long large :
        LARGE
            .matcher(data)
            .results()
            .mapToLong(it -> Long.parseLong(it.group()))
            .sorted()
            .toArray()) {
      small += Math.min(large - last, WIDEST_GAP);
      last = large;
      shrunk.put(Long.toString(large), Long.toString(small));
      recorded.put(Long.toString(small), Long.toString(large));
    }
  }

  String shrink(String data) {
    return replace(data, shrunk);
  }

  /// `text` from TLC, with the numbers of the trace.
  String restore(String text) {
    return replace(text, recorded);
  }

  private static String replace(String text, Map<String, String> numbers) {
    return LARGE.matcher(text).replaceAll(it -> numbers.getOrDefault(it.group(), it.group()));
  }
}
