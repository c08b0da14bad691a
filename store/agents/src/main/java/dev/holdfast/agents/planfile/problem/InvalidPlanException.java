package dev.holdfast.agents.planfile.problem;

import java.util.List;
import java.util.stream.Collectors;

/// Thrown for unusable plan files, with their problems. Nothing of the files has been used.
public final class InvalidPlanException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient List<PlanProblem> problems;
  private final long total;

  public InvalidPlanException(List<PlanProblem> problems, long total) {
    super(message(first(problems), total));
    this.problems = List.copyOf(problems);
    this.total = total;
  }

  /// The problems in the order in which they were found; at most [PlanProblems#LIMIT].
  public List<PlanProblem> problems() {
    return first(problems);
  }

  /// The problems for a report that is not cut to the size of a screen.
  public List<PlanProblem> all() {
    return problems;
  }

  private static List<PlanProblem> first(List<PlanProblem> all) {
    return all.subList(0, Math.min(all.size(), PlanProblems.LIMIT));
  }

  /// How many problems were found, those beyond the limit included.
  public long total() {
    return total;
  }

  private static String message(List<PlanProblem> problems, long total) {
    String lines = problems.stream().map(PlanProblem::toString).collect(Collectors.joining("\n"));
    String more = total > problems.size() ? "\nand %d more".formatted(total - problems.size()) : "";
    return lines + more;
  }
}
