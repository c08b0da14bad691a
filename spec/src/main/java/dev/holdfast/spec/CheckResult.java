package dev.holdfast.spec;

import java.time.Duration;
import java.util.Optional;

/// The result of one check.
///
/// @param distinctStates the number of states that TLC had found when it stopped
/// @param unexpectedRun the output of TLC, which is kept only if the result is not the expected one
public record CheckResult(
    Check check,
    long distinctStates,
    Duration elapsed,
    CheckOutcome verdict,
    Optional<CheckRun.Outcome> unexpectedRun) {

  public boolean isAsExpected() {
    return verdict instanceof CheckOutcome.AsExpected;
  }
}
