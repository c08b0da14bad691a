package dev.holdfast.guard;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Limits the share of a zone's answering endpoints that one plan or one command may change. With a
/// window, the same share is also a budget for all changes within that time. New endpoints do not
/// count, nor do those whose contents stay the same.
///
/// The share has a floor, which is one endpoint unless the zone sets another. A fifth of a zone of
/// nine names is one name, so without a higher floor each edit of two names would need an override.
public final class MaxEndpointsChanged {

  public static final String RULE = "max-endpoints-changed";

  private MaxEndpointsChanged() {}

  /// @param changed how many of the zone's answering endpoints the change touches
  /// @param answering how many there are
  public static Optional<Guard.Violation> judge(GuardSettings zone, int changed, int answering) {
    int percent = zone.maxEndpointsChangedPercent().orElse(100);
    if (changed <= budget(zone, answering)) {
      return Optional.empty();
    }
    return Optional.of(
        new Guard.Violation.TooManyChanged(percent, changed, answering, zone.changeFloor()));
  }

  /// How many endpoints may change at once, and within one window.
  public static int budget(GuardSettings zone, int answering) {
    long share = (long) zone.maxEndpointsChangedPercent().orElse(100) * answering / 100;
    return Math.max(zone.changeFloor().orElse(1), (int) share);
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
    int allowed = budget(zone, answering);
    int spent = usage.within(window, now);
    if (spent + endpoints <= allowed) {
      return Optional.empty();
    }
    Instant fitsAt = usage.whenDownTo(allowed - endpoints, window, now);
    return Optional.of(
        new Guard.Violation.OverBudget(
            percent, window, endpoints, spent, answering, fitsAt, zone.changeFloor()));
  }
}
