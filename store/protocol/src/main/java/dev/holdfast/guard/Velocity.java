package dev.holdfast.guard;

import java.util.Optional;

/// Within a sliding window of stamped time, at most this share of an endpoint's addresses goes: of
/// those it has now and those it lost within the window. So many small removals count like one
/// large one. It counts where the addresses are held, from when it is set; at an alias only the
/// change itself counts.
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
}
