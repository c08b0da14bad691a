package dev.holdfast.agents.planfile.problem;

import dev.holdfast.dns.zonefile.InvalidZoneFileException;
import java.util.ArrayList;
import java.util.List;

/// Collects the problems of plan files. It keeps the first [#KEPT] problems, and only counts the
/// others.
public final class PlanProblems {

  /// How many problems the message of an error shows.
  static final int LIMIT = 100;

  private static final int KEPT = 10_000;

  private final List<PlanProblem> kept = new ArrayList<>();
  private long total;

  public void add(PlanProblem problem) {
    total++;
    if (kept.size() < KEPT) {
      kept.add(problem);
    }
  }

  public void addAll(InvalidZoneFileException invalid) {
    invalid
        .problems()
        .forEach(problem ->
            add(
                new PlanProblem(
                    problem.position().file(), problem.position().line(), "", problem.reason())));
    total += invalid.total() - invalid.problems().size();
  }

  public void addAll(InvalidPlanException invalid) {
    invalid.all().forEach(this::add);
    total += invalid.total() - invalid.all().size();
  }

  public void throwIfAny() {
    if (total > 0) {
      throw new InvalidPlanException(kept, total);
    }
  }
}
