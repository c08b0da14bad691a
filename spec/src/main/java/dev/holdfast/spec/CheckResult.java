package dev.holdfast.spec;

import java.time.Duration;

/// The result of one check.
///
/// @param distinctStates the number of states that TLC had found when it stopped
public record CheckResult(Check check, long distinctStates, Duration elapsed, Verdict verdict) {

  public boolean isAsExpected() {
    return verdict instanceof Verdict.AsExpected;
  }
}
