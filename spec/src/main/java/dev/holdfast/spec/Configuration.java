package dev.holdfast.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The constants and properties in a TLC configuration.
///
/// TLC silently accepts a value for a constant that no module declares, so misspelled constants
/// must be reported here.
record Configuration(List<String> constants, List<String> invariants, List<String> properties) {

  private static final Pattern COMMENT = Pattern.compile("\\\\\\*.*|(?s:\\(\\*.*?\\*\\))");
  private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|\\w+|<-|=|\\S");

  Configuration {
    constants = List.copyOf(constants);
    invariants = List.copyOf(invariants);
    properties = List.copyOf(properties);
  }

  static Configuration read(String text) {
    List<String> tokens =
        TOKEN
            .matcher(COMMENT.matcher(text).replaceAll(""))
            .results()
            .map(MatchResult::group)
            .toList();
    List<String> constants = new ArrayList<>();
    List<String> invariants = new ArrayList<>();
    List<String> properties = new ArrayList<>();
    String section = "";
    for (int i = 0; i < tokens.size(); i++) {
      String token = tokens.get(i);
      if (isKeyword(token)) {
        section = token;
        continue;
      }
      switch (section) {
        case "CONSTANT", "CONSTANTS" -> {
          if (i + 1 < tokens.size() && List.of("=", "<-").contains(tokens.get(i + 1))) {
            constants.add(token);
          }
        }
        case "INVARIANT", "INVARIANTS" -> invariants.add(token);
        case "PROPERTY", "PROPERTIES" -> properties.add(token);
        default -> {}
      }
    }
    return new Configuration(constants, invariants, properties);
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

  private static boolean isKeyword(String token) {
    return switch (token) {
      case "CONSTANT", "CONSTANTS", "INVARIANT", "INVARIANTS", "PROPERTY", "PROPERTIES" -> true;
      case "SPECIFICATION", "INIT", "NEXT", "SYMMETRY", "VIEW", "CHECK_DEADLOCK" -> true;
      case "CONSTRAINT", "CONSTRAINTS", "ACTION_CONSTRAINT", "ACTION_CONSTRAINTS" -> true;
      default -> false;
    };
  }
}
