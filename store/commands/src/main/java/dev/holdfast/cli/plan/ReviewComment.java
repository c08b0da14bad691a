package dev.holdfast.cli.plan;

import dev.holdfast.cli.console.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes a diff as a comment for a pull request. If the diff is too long, the comment keeps the
/// entries that a reviewer must not miss.
final class ReviewComment {

  /// GitHub accepts comments of up to 65 536 characters.
  private static final int MAX_CHARACTERS = 60_000;

  private static final int MAX_CUT_LINE = 1_000;
  private static final int LINES_AT_EACH_END = 6;
  private static final Pattern LINE_BREAK = Pattern.compile("\\R");
  private static final Pattern TICKS = Pattern.compile("`+");

  /// In the order in which a comment that is cut shows them.
  enum Kind {
    NOTICE,
    REFUSAL,
    DELETION,
    CHANGE
  }

  /// Lines that are only of use together, such as those of one name.
  ///
  /// @param cause separates the entries of one kind, such as refusals by their rules
  record Entry(Kind kind, String cause, List<String> lines) {
    static Entry of(Kind kind, String cause, String line) {
      return new Entry(kind, cause, List.of(line));
    }

    private long length() {
      return lines.stream().mapToLong(line -> line.length() + 1L).sum();
    }

    /// Keeps both ends, because the name is in the first line and its refusals are in the last.
    private Entry shortened() {
      List<String> kept = new ArrayList<>(lines);
      int excess = lines.size() - 2 * LINES_AT_EACH_END;
      if (excess > 1) {
        kept.subList(LINES_AT_EACH_END, LINES_AT_EACH_END + excess).clear();
        kept.add(LINES_AT_EACH_END, "... %d more lines".formatted(excess));
      }
      kept.replaceAll(
          it -> it.length() > MAX_CUT_LINE ? it.substring(0, MAX_CUT_LINE) + "..." : it);
      return new Entry(kind, cause, kept);
    }
  }

  private ReviewComment() {}

  static Stream<String> lines(List<Entry> entries) {
    return entries.stream().flatMap(it -> it.lines().stream());
  }

  /// @param summary must have no text of users
  static String of(String summary, List<String> warnings, List<Entry> details) {
    List<Entry> all =
        Stream.concat(
                warnings.stream().map(it -> Entry.of(Kind.NOTICE, "warning", "! " + it)),
                details.stream())
            .toList();
    String head = "### DNS changes\n\n" + summary;
    String whole = block(all);
    if (whole.length() <= MAX_CHARACTERS) {
      return head + whole;
    }
    List<Entry> shown = new ArrayList<>();
    long free = MAX_CHARACTERS;
    for (Entry entry : byUrgency(all)) {
      Entry cut = entry.shortened();
      free -= cut.length();
      if (free < 0) {
        break;
      }
      shown.add(cut);
    }
    shown.sort(Comparator.comparing(Entry::kind));
    long refusals = count(all, Kind.REFUSAL) - count(shown, Kind.REFUSAL);
    long deletions = count(all, Kind.DELETION) - count(shown, Kind.DELETION);
    return head
        + block(shown)
        + "\n\nThis comment is cut. It leaves out %s, %s and %s. `holdfast plan diff` shows everything."
            .formatted(
                Texts.counted(refusals, "refusal"),
                Texts.counted(deletions, "deletion"),
                Texts.counted(all.size() - shown.size() - refusals - deletions, "other item"));
  }

  /// Plain changes come last. Before them the causes take turns, so that a thousand refusals by one
  /// rule hide neither a refusal by another rule nor a deletion.
  private static List<Entry> byUrgency(List<Entry> entries) {
    Map<String, Integer> seen = new HashMap<>();
    SortedMap<Integer, List<Entry>> turns = new TreeMap<>();
    for (Entry entry : entries) {
      int turn =
          entry.kind() == Kind.CHANGE
              ? Integer.MAX_VALUE
              : seen.merge(entry.kind() + entry.cause(), 1, Integer::sum);
      turns.computeIfAbsent(turn, _ -> new ArrayList<>()).add(entry);
    }
    return turns.values().stream().flatMap(List::stream).toList();
  }

  private static long count(List<Entry> entries, Kind kind) {
    return entries.stream().filter(it -> it.kind() == kind).count();
  }

  /// All text of users is in a code block, whose fence is longer than any row of backticks in it.
  private static String block(List<Entry> entries) {
    // The sign at the start of a line gives it its colour.
    String text =
        lines(entries)
            .map(it -> LINE_BREAK.matcher(it.stripLeading()).replaceAll(" "))
            .collect(Collectors.joining("\n"));
    int longest =
        TICKS.matcher(text).results().mapToInt(it -> it.end() - it.start()).max().orElse(0);
    String fence = "`".repeat(Math.max(3, longest + 1));
    return text.isEmpty() ? "" : "\n\n" + fence + "diff\n" + text + "\n" + fence;
  }
}
