package dev.holdfast.backend;

import dev.holdfast.collection.SortedTable;
import java.time.Duration;
import java.time.Instant;

/// The newest report of one planner.
///
/// @param results by check
/// @param isInParts whether the planner has sent a part since its last whole report. Each result is
///   then stored and summed on its own, which format versions before 6 do not do.
public record PlannerReport(
    Instant at, SortedTable<String, CheckResult> results, boolean isInParts) {

  /// How long a report counts. A planner that restarts within this time keeps its vote.
  public static final Duration VALID_FOR = Duration.ofMinutes(1);

  public boolean isExpired(Instant now) {
    return !now.isBefore(at.plus(VALID_FOR));
  }
}
