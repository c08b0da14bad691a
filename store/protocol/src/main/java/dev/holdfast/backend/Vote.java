package dev.holdfast.backend;

import dev.holdfast.record.Rdata;
import java.util.List;
import java.util.Optional;

/// The last result of one planner that has counted in a [Ballot].
///
/// @param planner see [Reporter#key]
/// @param checkedAfter a revision of the store that is older than the checks behind the result; 0
///   if the planner does not say
public record Vote(
    String planner, String problem, int weight, Optional<List<Rdata>> found, long checkedAfter) {

  public static Vote of(String planner, CheckResult result) {
    return new Vote(planner, result.problem(), result.weight(), result.found(), 0);
  }

  /// This vote with the earliest revision, so that it does not pass for that of an earlier release.
  public Vote ofUnknownAge() {
    return new Vote(planner, problem, weight, found, 1);
  }

  public boolean isDown() {
    return !problem.isEmpty();
  }

  public String caller() {
    return Reporter.of(planner).caller();
  }

  /// Whether this vote could not change `verdict`.
  boolean agreesWith(Verdict verdict) {
    return isDown() == verdict.isDown()
        && (weight == 0 || weight == verdict.weight())
        && (found.isEmpty() || found.equals(verdict.found()));
  }
}
