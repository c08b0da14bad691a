package dev.holdfast.chaos.judge;

import java.util.List;

/// A broken rule.
///
/// @param rule that was broken, in a few words
/// @param what happened, as a sentence
/// @param window only the operations that show it
public record RuleViolation(String rule, String what, List<String> window) {

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("%s: %s".formatted(rule, what));
    window.forEach(line -> text.append(System.lineSeparator()).append("    ").append(line));
    return text.toString();
  }
}
