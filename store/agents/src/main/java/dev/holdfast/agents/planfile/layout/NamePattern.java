package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// A user's regular expression for names, with a time limit for each name.
///
/// Java's matcher backtracks, so `^(.*a){20}$` can take minutes for one name. The limit counts the
/// characters that the matcher reads, and consults no clock. So a busy or paused machine gets the
/// same result as an idle one, `plan check` agrees with every planner, and the number of names does
/// not matter.
final class NamePattern {

  /// They take about a second of CPU time. An ordinary expression needs a few hundred.
  private static final int MAX_STEPS = 100_000_000;

  private final Pattern pattern;
  private final String file;
  private final int line;
  private final String key;

  /// The texts that have hit the limit. Planners try a failed zone again and again.
  private final Set<String> tooSlow = ConcurrentHashMap.newKeySet();

  /// @param key the path of the expression in the YAML file
  /// @throws java.util.regex.PatternSyntaxException if `regex` is invalid
  NamePattern(String regex, String file, int line, String key) {
    this.pattern = Pattern.compile(regex);
    this.file = file;
    this.line = line;
    this.key = key;
  }

  /// Whether the expression matches some part of `text`.
  ///
  /// @param name the one that `text` stands for
  /// @throws InvalidPlanException at the limit. That stops the whole zone, also where invalid
  ///   entries are skipped, because either result could publish or retire the wrong records
  boolean isFoundIn(String text, DomainName name) {
    if (tooSlow.contains(text)) {
      throw failure(name);
    }
    try {
      return pattern.matcher(new CountedText(text)).find();
    } catch (OutOfSteps _) {
      tooSlow.add(text);
      throw failure(name);
    }
  }

  private InvalidPlanException failure(DomainName name) {
    String reason =
        ("the regular expression exceeds its time limit of %d million steps at the name %s;"
                + " write /%s/ with fewer repetitions that can match the same text, such as [^a]*a in place of .*a")
            .formatted(MAX_STEPS / 1_000_000, name, pattern);
    return new InvalidPlanException(List.of(new PlanProblem(file, line, key, reason)), 1);
  }

  /// A planner compares configurations, to notice a change.
  @Override
  public boolean equals(Object other) {
    return other instanceof NamePattern that && identity().equals(that.identity());
  }

  @Override
  public int hashCode() {
    return identity().hashCode();
  }

  private List<Object> identity() {
    return List.of(pattern.pattern(), file, line, key);
  }

  private static final class OutOfSteps extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /// A matcher cannot be interrupted, but the text that it reads can end it.
  private static final class CountedText implements CharSequence {
    private final String text;
    private int steps;

    CountedText(String text) {
      this.text = text;
    }

    @Override
    public char charAt(int index) {
      if (++steps > MAX_STEPS) {
        throw new OutOfSteps();
      }
      return text.charAt(index);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.subSequence(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
