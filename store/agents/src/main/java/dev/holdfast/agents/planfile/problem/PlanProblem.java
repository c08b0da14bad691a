package dev.holdfast.agents.planfile.problem;

import dev.holdfast.dns.review.Warning;
import dev.holdfast.dns.zonefile.FilePosition;
import dev.holdfast.dns.zonefile.Problem;
import java.util.Optional;

/// A problem or remark on a plan file, with its position.
///
/// @param line counted from 1, or 0 for the file as a whole
/// @param key the path within a YAML file, such as `www.values[1]`; empty for other files
/// @param reason like the key, it is shortened if it is long, because both may quote arbitrary text
///   from the file
/// @param group the same for problems that have one cause, and differ only in their positions
/// @param warning present if a record check has found the problem
public record PlanProblem(
    String file, int line, String key, String reason, String group, Optional<Warning> warning) {

  private static final int MAX_CHARACTERS = 500;

  public PlanProblem {
    key = cut(key);
    reason = cut(reason);
  }

  public PlanProblem(String file, int line, String key, String reason) {
    this(file, line, key, reason, cut(reason));
  }

  public PlanProblem(String file, int line, String key, String reason, String group) {
    this(file, line, key, reason, group, Optional.empty());
  }

  public static PlanProblem of(FilePosition position, Warning warning) {
    return new PlanProblem(
        position.file(),
        position.line(),
        "",
        warning.text(),
        warning.group(),
        Optional.of(warning));
  }

  public static PlanProblem of(Problem remark) {
    FilePosition position = remark.position();
    return new PlanProblem(
        position.file(), position.line(), "", remark.reason(), remark.reason(), remark.warning());
  }

  /// Whether `--strict` fails for this warning.
  public boolean isStrict() {
    return warning.map(it -> it.check().isStrict()).orElse(true);
  }

  public String place() {
    return line > 0 ? file + ":" + line : file;
  }

  private static String cut(String text) {
    return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "...";
  }

  @Override
  public String toString() {
    return place() + ": " + (key.isEmpty() ? "" : key + ": ") + reason;
  }
}
