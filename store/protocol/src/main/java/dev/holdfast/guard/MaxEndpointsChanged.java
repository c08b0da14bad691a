package dev.holdfast.guard;

import java.util.Optional;

/// Limits the share of a zone's answering endpoints that one change may alter. A single endpoint
/// may always change. New endpoints do not count, nor do those whose contents stay the same. The
/// guard checks a change as a whole, so its refusal names the zone's apex and stops all of the
/// change.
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
}
