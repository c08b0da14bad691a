package dev.holdfast.agents.planfile.yaml;

import dev.holdfast.agents.planfile.problem.PlanProblem;

/// Thrown for a problem at one position in a YAML file. The code that catches it adds the file's
/// name.
public final class YamlProblem extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int line;
  private final String key;

  public YamlProblem(int line, String key, String reason) {
    this(line, key, reason, null);
  }

  YamlProblem(int line, String key, String reason, Throwable cause) {
    super(reason, cause);
    this.line = line;
    this.key = key;
  }

  public PlanProblem in(String file) {
    return new PlanProblem(file, line, key, getMessage());
  }
}
