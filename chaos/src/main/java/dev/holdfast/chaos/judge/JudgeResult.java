package dev.holdfast.chaos.judge;

import dev.holdfast.contract.Plural;
import java.util.List;
import java.util.SortedMap;

/// The result of one judge.
///
/// @param judge its name
/// @param counts of what it checked, by name
/// @param violations the first of them; empty if all was right
/// @param found how many there were
public record JudgeResult(
    String judge, SortedMap<String, Long> counts, List<RuleViolation> violations, long found) {

  public boolean held() {
    return found == 0;
  }

  /// How often something was checked; 0 for an unknown name.
  public long count(String name) {
    return counts.getOrDefault(name, 0L);
  }

  @Override
  public String toString() {
    StringBuilder text =
        new StringBuilder(
            held()
                ? "%s: held %s".formatted(judge, counts)
                : Plural.format("%s: %d {violation|violations} %s", judge, found, counts));
    violations.forEach(
        violation -> text.append(System.lineSeparator()).append("  ").append(violation));
    return text.toString();
  }
}
