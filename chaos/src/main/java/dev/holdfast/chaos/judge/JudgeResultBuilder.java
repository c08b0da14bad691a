package dev.holdfast.chaos.judge;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Collects the counts and violations of a judge.
public final class JudgeResultBuilder {

  /// How many violations are listed; a broken store gives thousands of the same kind.
  private static final int LISTED = 10;

  private final SortedMap<String, Long> counts = new TreeMap<>();
  private final List<RuleViolation> violations = new ArrayList<>();
  private long found;

  public void count(String name) {
    count(name, 1);
  }

  public void count(String name, long more) {
    counts.merge(name, more, Long::sum);
  }

  /// @param window the operations that show it
  public void found(String rule, String what, Object... window) {
    found++;
    if (violations.size() < LISTED) {
      violations.add(
          new RuleViolation(rule, what, Stream.of(window).map(Object::toString).toList()));
    }
  }

  public JudgeResult judgeResult(String judge) {
    return new JudgeResult(judge, counts, List.copyOf(violations), found);
  }
}
