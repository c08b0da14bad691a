package dev.holdfast.spec;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The constants and properties in a TLC configuration.
///
/// TLC silently accepts a value for a constant that no module declares, so misspelled constants
/// must be reported here.
record Configuration(List<String> constants, List<String> invariants, List<String> properties) {

  static final String CONSTANTS = "CONSTANTS";

  /// The keywords of TLC's sections, in the order in which [#text] writes them.
  private static final List<String> SECTIONS =
      List.of(
          "SPECIFICATION",
          "INIT",
          "NEXT",
          CONSTANTS,
          "SYMMETRY",
          "VIEW",
          "CONSTRAINT",
          "ACTION_CONSTRAINT",
          "INVARIANTS",
          "PROPERTIES",
          "CHECK_DEADLOCK");

  private static final Map<String, String> SYNONYMS =
      Map.of(
          "CONSTANT", CONSTANTS,
          "CONSTRAINTS", "CONSTRAINT",
          "ACTION_CONSTRAINTS", "ACTION_CONSTRAINT",
          "INVARIANT", "INVARIANTS",
          "PROPERTY", "PROPERTIES");

  private static final Pattern COMMENT = Pattern.compile("\\\\\\*.*|(?s:\\(\\*.*?\\*\\))");
  private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|\\w+|<-|=|\\S");

  Configuration {
    constants = List.copyOf(constants);
    invariants = List.copyOf(invariants);
    properties = List.copyOf(properties);
  }

  static Configuration read(String text) {
    Map<String, String> settings = settings(text);
    return new Configuration(
        constantsOf(settings), names(settings, "INVARIANTS"), names(settings, "PROPERTIES"));
  }

  /// The text that follows each constant and each section's keyword, in the order of `text`. For
  /// example, `MaxPlan` has `= 3`, and `INVARIANTS` has `TypeOK NeverEmpty`. Text that belongs to
  /// no constant and no other section has the key [#CONSTANTS].
  static Map<String, String> settings(String text) {
    String plain = COMMENT.matcher(text).replaceAll("");
    List<MatchResult> tokens = TOKEN.matcher(plain).results().toList();
    Map<String, String> settings = new LinkedHashMap<>();
    String key = CONSTANTS;
    int end = 0;
    for (int i = 0; i < tokens.size(); i++) {
      MatchResult token = tokens.get(i);
      String word = SYNONYMS.getOrDefault(token.group(), token.group());
      String next = i + 1 < tokens.size() ? tokens.get(i + 1).group() : "";
      if (SECTIONS.contains(word) || next.equals("=") || next.equals("<-")) {
        key = word;
      } else {
        settings.merge(key, plain.substring(end, token.end()), String::concat);
      }
      end = token.end();
    }
    settings.replaceAll((_, value) -> value.strip());
    return settings;
  }

  /// The text of a `.cfg` file with these [settings][#settings]. Constants keep their order, which
  /// decides the order of TLC's search, and thereby the counterexample that it finds.
  static String text(Map<String, String> settings) {
    StringBuilder text = new StringBuilder();
    for (String section : SECTIONS) {
      if (section.equals(CONSTANTS)) {
        text.append("\nCONSTANTS\n");
        for (String constant : constantsOf(settings)) {
          text.append("    %s %s\n".formatted(constant, settings.get(constant)));
        }
        text.append('\n');
      } else if (settings.containsKey(section)) {
        List<String> names = names(settings, section);
        String separator = names.size() == 1 ? " " : "\n    ";
        text.append(section).append(separator).append(String.join(separator, names)).append('\n');
      }
    }
    return text.toString();
  }

  private static List<String> constantsOf(Map<String, String> settings) {
    return settings.keySet().stream().filter(key -> !SECTIONS.contains(key)).toList();
  }

  private static List<String> names(Map<String, String> settings, String section) {
    return TOKEN
        .matcher(settings.getOrDefault(section, ""))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  /// `text` with another value for one of its constants, and without its comments.
  static String with(String text, String constant, String value) {
    String plain = COMMENT.matcher(text).replaceAll("");
    Matcher assignment =
        Pattern.compile("\\b" + Pattern.quote(constant) + "\\s*(=|<-)").matcher(plain);
    List<String> constants = read(text).constants();
    if (!constants.contains(constant) || !assignment.find()) {
      throw new CheckException(
          "The configuration has no constant %s. Its constants are %s."
              .formatted(constant, String.join(", ", constants)));
    }
    if (endOfValue(value, 0) != value.stripTrailing().length()) {
      throw new CheckException(
          "'%s' is no value for %s. Give a number, a name, a \"text\" or a set such as '{a, b}'."
              .formatted(value, constant));
    }
    int end = Math.max(assignment.end(), endOfValue(plain, assignment.end()));
    return plain.substring(0, assignment.start()) + constant + " = " + value + plain.substring(end);
  }

  /// The end of the word, text or set that begins at `from`; -1 if there is none.
  private static int endOfValue(String text, int from) {
    Matcher token = TOKEN.matcher(text).region(from, text.length());
    int depth = 0;
    while (token.find()) {
      depth += token.group().equals("{") ? 1 : token.group().equals("}") ? -1 : 0;
      if (depth == 0) {
        return token.end();
      }
    }
    return -1;
  }
}
