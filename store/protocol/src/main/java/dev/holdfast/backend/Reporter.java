package dev.holdfast.backend;

import java.util.NavigableSet;

/// Who reports backends: a planner, and the caller that runs it. Two callers may give their
/// planners the same name and do not replace each other's reports.
///
/// @param caller empty for one without a name
public record Reporter(String planner, String caller) {

  private static final String BEFORE_CALLER = " (";

  /// The text under which the store keeps the report: `planner-1 (ada)`. It divides at the first
  /// parenthesis, so the planner's own ones become brackets.
  public String key() {
    return caller.isEmpty() ? planner : beforeCaller(planner) + caller + ")";
  }

  private static String beforeCaller(String planner) {
    return planner.replace('(', '[').replace(')', ']') + BEFORE_CALLER;
  }

  /// Whether `key` is a planner's name without a caller, and `keys` has that planner with one.
  static boolean isAlsoKnownWithCaller(String key, NavigableSet<String> keys) {
    if (key.endsWith(")")) {
      return false;
    }
    String prefix = beforeCaller(key);
    String next = keys.ceiling(prefix);
    return next != null && next.startsWith(prefix);
  }

  /// Whether `key` is this planner as an early release has stored it, without its caller.
  public boolean replaces(String key) {
    return !caller.isEmpty()
        && !key.endsWith(")")
        && beforeCaller(key).equals(beforeCaller(planner));
  }

  public static Reporter of(String key) {
    int end = key.indexOf(BEFORE_CALLER);
    return end < 0 || !key.endsWith(")")
        ? new Reporter(key, "")
        : new Reporter(
            key.substring(0, end), key.substring(end + BEFORE_CALLER.length(), key.length() - 1));
  }
}
