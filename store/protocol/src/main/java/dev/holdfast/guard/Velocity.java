package dev.holdfast.guard;

import java.util.Optional;

/// Limits the share of an endpoint's addresses that may be removed within a sliding window, so that
/// many small removals count like one large one. The whole is the present addresses together with
/// those removed within the window.
///
/// Removals are recorded at each endpoint that has the guard, also at an alias, from the time when
/// the guard is set. Addresses that return in a failover take the latest removals back.
public final class Velocity implements Guard {

  public static final String RULE = "velocity";

  @Override
  public String rule() {
    return RULE;
  }

  @Override
  public boolean isSetIn(GuardSettings settings) {
    return settings.velocity().isPresent();
  }

  @Override
  public Optional<Violation> judge(GuardedChange change) {
    return change.settings().velocity().flatMap(limit -> tooMuch(limit, change));
  }

  private static Optional<Violation> tooMuch(VelocityLimit limit, GuardedChange change) {
    int lost = change.reached().lost(change.reachable());
    int lostLately = lost + change.lostLately();
    int before = change.reached().size() + change.lostLately();
    return lost == 0 || !Percent.exceeds(lostLately, before, limit.percent())
        ? Optional.empty()
        : Optional.of(
            new Violation.RemovedTooFast(
                limit.percent(), limit.window(), lostLately, before, change.lostLately()));
  }

  /// How many of so many addresses may be removed, after `lately` others within the window.
  public static int room(GuardSettings settings, int addresses, int lately) {
    int percent = settings.velocity().map(VelocityLimit::percent).orElse(100);
    return Math.max(0, (addresses + lately) * percent / 100 - lately);
  }
}
