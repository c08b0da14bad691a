package dev.holdfast.spec;

import java.time.Duration;
import java.util.Optional;

/// The result of one check.
///
/// @param distinctStates the number of states that TLC had found when it stopped
/// @param brokenRun the output of TLC, which is kept only if it has a counterexample
public record CheckResult(
    Check check,
    long distinctStates,
    Duration elapsed,
    CheckOutcome verdict,
    Optional<CheckRun.Outcome> brokenRun) {

  public boolean isAsExpected() {
    return verdict instanceof CheckOutcome.AsExpected;
  }
}
