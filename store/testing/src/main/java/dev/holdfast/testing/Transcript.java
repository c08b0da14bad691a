package dev.holdfast.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A command that a page shows in a `console` block, and the output that the page shows for it.
public record Transcript(String command, String output) {

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\n(.*?)^```$");

  /// A command begins with a prompt, and continues after a backslash at the end of a line, or up to
  /// the end of its here-document.
  private static final Pattern ENTRY =
      Pattern.compile("(?m)^\\$ (.*<<'END'\n(?s:.*?)\nEND|(?:.*\\\\\n)*.*)\n((?:(?!\\$ ).*\n)*)");

  /// What differs from run to run: generations, commits, times, durations, and the times in the
  /// model checker's table.
  private static final Pattern VARYING =
      Pattern.compile(
          String.join(
              "|",
              "(?<=commit )\\p{XDigit}{8}",
              "[\\d-]{10}T[\\d:]{8}Z",
              "(?<=[Pp]lan |generation |enact |\"generation\": \")\\d+",
              "\\d\\d:\\d\\d(?= UTC)",
              "(?<=after )[\\d.]+(?= s)",
              "(?<= )\\d+\\.\\d(?= s  )"));

  private static final Pattern GAP = Pattern.compile("\\.\\.\\.|" + VARYING.pattern());

  public static List<Transcript> in(String page) {
    return BLOCK
        .matcher(page)
        .results()
        .flatMap(block -> ENTRY.matcher(block.group(1)).results())
        .map(entry -> new Transcript(entry.group(1), entry.group(2)))
        .toList();
  }

  /// Whether `printed` is the output that the page shows, apart from white space and from numbers
  /// that vary. Three dots in the page stand for any text.
  public boolean shows(String printed) {
    List<String> parts = new ArrayList<>();
    Matcher gap = GAP.matcher(output);
    int from = 0;
    while (gap.find()) {
      parts.add(Pattern.quote(compact(output.substring(from, gap.start()))));
      parts.add(gap.group().equals("...") ? ".*" : "[\\da-f.:TZ-]+");
      from = gap.end();
    }
    parts.add(Pattern.quote(compact(output.substring(from))));
    return compact(printed).matches(String.join("", parts));
  }

  private static String compact(String text) {
    return text.replaceAll("(?U)\\s", "");
  }
}
