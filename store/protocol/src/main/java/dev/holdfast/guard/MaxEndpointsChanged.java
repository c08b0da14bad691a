package dev.holdfast.guard;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Limits the share of a zone's answering endpoints that one plan or one command may change. With a
/// window, the same share is also a budget for all changes within that time. A single endpoint may
/// always change. New endpoints do not count, nor do those whose contents stay the same.
public final class MaxEndpointsChanged {

  public static final String RULE = "max-endpoints-changed";

  private MaxEndpointsChanged() {}

  /// @param changed how many of the zone's answering endpoints the change touches
  /// @param answering how many there are
  public static Optional<Guard.Violation> judge(GuardSettings zone, int changed, int answering) {
    int percent = zone.maxEndpointsChangedPercent().orElse(100);
    if (changed <= 1 || !Percent.exceeds(changed, answering, percent)) {
      return Optional.empty();
    }
    return Optional.of(new Guard.Violation.TooManyChanged(percent, changed, answering));
  }

  /// How many endpoints may change within one window.
  public static int budget(int percent, int answering) {
    return Math.max(1, (int) ((long) percent * answering / 100));
  }

  /// Checks the budget, for a change that has passed [#judge].
  ///
  /// @param endpoints how many endpoints are still to be changed
  public static Optional<Guard.Violation> judgeBudget(
      GuardSettings zone, BudgetUsage usage, int endpoints, int answering, Instant now) {
    if (zone.changeWindow().isEmpty()) {
      return Optional.empty();
    }
    Duration window = zone.changeWindow().get();
    int percent = zone.maxEndpointsChangedPercent().orElseThrow();
    int allowed = budget(percent, answering);
    int spent = usage.within(window, now);
    if (spent + endpoints <= allowed) {
      return Optional.empty();
    }
    Instant fitsAt = usage.whenDownTo(allowed - endpoints, window, now);
    return Optional.of(
        new Guard.Violation.OverBudget(percent, window, endpoints, spent, answering, fitsAt));
  }
}
