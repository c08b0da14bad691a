package dev.holdfast.spec.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// An event that the specification does not permit.
///
/// @param line of the file
/// @param event its number in its section; 0 for the start
/// @param action its name
/// @param subject the name, head or health check at which `Holdfast.tla` rejects it; empty if
///   `Trace.tla` does
/// @param rules those of `Holdfast.tla` and `AnswerTrace.tla` that it breaks
/// @param text the whole explanation
public record UnexplainedEvent(
    int line, int event, String action, String subject, List<String> rules, String text) {

  private static final Pattern PRINTED = Pattern.compile("^\"?evaluated (\\w+) (.*?)\"?$");
  private static final Pattern REASON =
      Pattern.compile("\\[rule \\|-> \"([^\"]*)\", at \\|-> \\{([^}]*)}]");
  private static final int MAX = 600;

  static UnexplainedEvent of(
      Section section,
      Translation.Translated translated,
      List<String> names,
      Row row,
      List<String> output) {
    Map<String, String> printed = new TreeMap<>();
    for (String loose : output) {
      var match = PRINTED.matcher(loose);
      if (match.matches()) {
        printed.put(match.group(1), match.group(2).replace("\\\"", "\""));
      }
    }
    Fields record = row.event() == 0 ? section.start() : section.events().get(row.event() - 1);
    String action = row.event() == 0 ? "the start" : record.text("action");
    List<String> lines = new ArrayList<>();
    lines.add(
        "Nothing explains event %d (line %d), %s.".formatted(row.event(), record.line(), action));
    if (row.event() > 0) {
      lines.add("  asked    " + shortened(record.fields("arguments").object().toString()));
      lines.add("  recorded " + shortened(record.fields("outcome").object().toString()));
      lines.add("  after    " + shortened(record.fields("after").object().toString()));
    }
    Words words = new Words(names, translated.endpoints());
    lines.addAll(verdict(row, printed, words));
    return new UnexplainedEvent(
        record.line(),
        row.event(),
        action,
        "",
        List.of(),
        String.join(System.lineSeparator(), lines) + System.lineSeparator());
  }

  private static List<String> verdict(Row row, Map<String, String> printed, Words words) {
    List<String> lines = new ArrayList<>();
    lines.add("The specification, in the state before it:");
    if (printed.containsKey("step")) {
      String why = printed.getOrDefault("why", "{}");
      lines.add(
          printed.get("step").equals("TRUE")
              ? "  takes the step %s".formatted(row.action())
              : why.equals("{}") ? "  finds nothing left to do" : "  refuses it");
      if (!why.equals("{}")) {
        lines.add(
            "  refused: "
                + words.spell(REASON.matcher(why).replaceAll("$1 at $2")).replace(" at ,", ","));
      }
    }
    String recorded = row.fields().getOrDefault("step", "");
    if (printed.getOrDefault("step", "").equals(recorded)
        && printed.containsKey("misfits")
        && !printed.get("misfits").equals("{}")) {
      lines.add("  and then differs from the record in: " + words.spell(printed.get("misfits")));
      if (!printed.getOrDefault("endpoints", "<<>>").equals("<<>>")) {
        lines.add("  where it has: " + words.spell(printed.get("endpoints")));
      }
      if (printed.get("misfits").contains("last_generation")) {
        lines.add("  where it has last generation " + printed.get("last"));
      }
    }
    return lines;
  }

  private static String shortened(String text) {
    return text.length() <= MAX ? text : text.substring(0, MAX) + " ...";
  }

  /// Replaces TLC's names of endpoints by their own.
  private record Words(List<String> names, Endpoints endpoints) {

    private static final Pattern NAME = Pattern.compile("\\b(e[0-9]+)\\b");

    String spell(String text) {
      Map<String, Set<String>> owners = new TreeMap<>();
      for (int endpoint = 0; endpoint < names.size(); endpoint++) {
        owners
            .computeIfAbsent(names.get(endpoint), _ -> new TreeSet<>())
            .add(endpoints.name(endpoint));
      }
      return shortened(
          NAME.matcher(text)
              .replaceAll(match -> {
                Set<String> alike = owners.getOrDefault(match.group(1), Set.of(match.group(1)));
                String first = alike.iterator().next().replace("\\", "\\\\").replace("$", "\\$");
                return alike.size() == 1
                    ? first
                    : "%s and %d alike".formatted(first, alike.size() - 1);
              }));
    }
  }
}
