package dev.holdfast.server.translation;

import dev.holdfast.v1.DriftEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A next step for an operator, with commands that can be pasted into a shell.
///
/// The text has placeholders in capitals, as in `holdfast health NAME`, so that a list can print it
/// once for many names. A placeholder stays if it has no value, or if a shell would change the
/// value.
public final class Advice {

  private static final Pattern PLACEHOLDER = Pattern.compile("\\b[A-Z]+\\b");
  private static final Pattern PLAIN = Pattern.compile("[\\w./][\\w./@:,+-]*");

  /// Texts put commands in single quotes, so values get double ones.
  private static final Pattern QUOTABLE = Pattern.compile("(?!-)[\\p{L}\\w./@:,+*()\\[\\] -]+");

  private final String template;
  private final Map<String, String> values = new HashMap<>();

  private Advice(String template) {
    this.template = template;
  }

  public static Advice of(String template) {
    return new Advice(template);
  }

  /// The next step of `entry`, for its own name, plan, planner and source.
  public static String forDrift(DriftEntry entry) {
    return of(entry.getNextStep())
        .with("NAME", entry.getName())
        .with("PLAN", entry.getGeneration() == 0 ? "" : entry.getGeneration())
        .with("PLANNER", entry.getPlanner())
        .with("SOURCE", entry.getSource())
        .text();
  }

  public Advice with(String placeholder, Object value) {
    String word = value.toString();
    if (PLAIN.matcher(word).matches()) {
      values.put(placeholder, word);
    } else if (QUOTABLE.matcher(word).matches()) {
      values.put(placeholder, '"' + word + '"');
    }
    return this;
  }

  public String text() {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(it -> Matcher.quoteReplacement(values.getOrDefault(it.group(), it.group())));
  }
}
