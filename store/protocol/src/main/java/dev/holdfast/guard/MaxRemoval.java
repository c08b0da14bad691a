package dev.holdfast.guard;

import java.util.Optional;

/// One change takes away at most this share of an endpoint's addresses.
public final class MaxRemoval implements Guard {

  public static final String RULE = "max-removal";

  @Override
  public String rule() {
    return RULE;
  }

  @Override
  public boolean isSetIn(GuardSettings settings) {
    return settings.maxRemovalPercent().isPresent();
  }

  @Override
  public Optional<Violation> judge(GuardedChange change) {
    if (change.settings().maxRemovalPercent().isEmpty()) {
      return Optional.empty();
    }
    int percent = change.settings().maxRemovalPercent().getAsInt();
    int lost = change.reached().lost(change.reachable());
    int before = change.reached().size();
    if (!Percent.exceeds(lost, before, percent)) {
      return Optional.empty();
    }
    return Optional.of(new Violation.TooManyRemoved(percent, lost, before));
  }

  /// How many of so many addresses one change may remove.
  public static int room(GuardSettings settings, int addresses) {
    return addresses * settings.maxRemovalPercent().orElse(100) / 100;
  }
}
