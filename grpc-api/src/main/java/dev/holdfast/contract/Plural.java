package dev.holdfast.contract;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Formats messages whose nouns and verbs agree with their counts.
public final class Plural {

  /// A placeholder for a value, an escaped percent sign, or a choice of singular and plural.
  private static final Pattern PART = Pattern.compile("(%[ds])|%%|\\{([^{|}]*)\\|([^{|}]*)}");

  private Plural() {}

  /// Like [String#formatted] with `%d` and `%s`, but `{singular|plural}` in the template follows
  /// the last number before it: `%d {name is|names are} frozen` gives `1 name is frozen`. Braces in
  /// the values stay as they are.
  public static String format(String template, Object... values) {
    StringBuilder chosen = new StringBuilder();
    Matcher part = PART.matcher(template);
    int next = 0;
    boolean isOne = false;
    while (part.find()) {
      if (part.group(1) != null) {
        if (values[next] instanceof Number count) {
          isOne = count.longValue() == 1;
        }
        next++;
      } else if (part.group(2) != null) {
        part.appendReplacement(chosen, Matcher.quoteReplacement(part.group(isOne ? 2 : 3)));
      }
    }
    return part.appendTail(chosen).toString().formatted(values);
  }
}
