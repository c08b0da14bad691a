package dev.holdfast.spec;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A configuration that a table of checks describes by its differences from a `.cfg` file:
///
/// ```
/// \* Without the fence, an older plan replaces a newer one.
/// AnyCaller with Without = {"fence"}; MaxGeneration = 2; no SYMMETRY
/// ```
///
/// @param comment the lines that begin with `\*`
/// @param base the name of the file, without `.cfg`
/// @param differences each is a constant or a section in TLC's syntax, or `no` and its name
record Derivation(List<String> comment, String base, List<String> differences) {

  private static final String REMOVAL = "no ";
  private static final Pattern BASE = Pattern.compile("(\\w+)(?: with (.+))?");

  /// Reads the indented lines of a row, which come without their indentation.
  ///
  /// @throws IllegalArgumentException if they do not have the form above
  static Derivation read(List<String> lines) {
    List<String> comment = lines.stream().takeWhile(line -> line.startsWith("\\* ")).toList();
    String rest = String.join(" ", lines.subList(comment.size(), lines.size()));
    Matcher parts = BASE.matcher(rest);
    if (comment.isEmpty() || rest.contains("\\*") || !parts.matches()) {
      throw new IllegalArgumentException(
          "the indented lines must be a comment that begins with \\*, and then 'BASE with DIFFERENCE; DIFFERENCE'");
    }
    return new Derivation(
        comment,
        parts.group(1),
        parts.group(2) == null ? List.of() : List.of(parts.group(2).split("\\s*;\\s*")));
  }

  /// The text of the configuration. If it must break or reach a property, it checks only that one,
  /// because TLC stops at the first property that breaks.
  ///
  /// @throws IllegalArgumentException if a difference is malformed or changes nothing that exists
  String text(String baseText, Expectation expected) {
    Map<String, String> settings = Configuration.settings(baseText);
    switch (expected) {
      case Expectation.Holds _ -> {}
      case Expectation.Reaches(String property) -> checkOnly(settings, "INVARIANTS", property);
      case Expectation.Breaks(Breach(Breach.Kind kind, String property)) ->
          checkOnly(settings, kind == Breach.Kind.STATE ? "INVARIANTS" : "PROPERTIES", property);
    }
    differences.forEach(difference -> apply(difference, settings));
    return String.join("\n", comment) + "\n\n" + Configuration.text(settings);
  }

  private static void checkOnly(Map<String, String> settings, String section, String property) {
    settings.remove("INVARIANTS");
    settings.remove("PROPERTIES");
    settings.put(section, property);
  }

  private void apply(String difference, Map<String, String> settings) {
    if (difference.startsWith(REMOVAL)) {
      if (settings.remove(difference.substring(REMOVAL.length())) == null) {
        throw new IllegalArgumentException(
            "'%s' removes nothing from %s, which has %s"
                .formatted(difference, base, String.join(", ", settings.keySet())));
      }
      return;
    }
    Map<String, String> setting = Configuration.settings(difference);
    if (setting.size() != 1 || setting.containsKey(Configuration.CONSTANTS)) {
      throw new IllegalArgumentException(
          "'%s' is not one difference, such as 'MaxPlan = 2', 'SPECIFICATION Spec' or 'no VIEW'"
              .formatted(difference));
    }
    settings.putAll(setting);
  }
}
