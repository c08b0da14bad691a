package dev.holdfast.guard;

import java.util.Optional;

/// An endpoint with addresses has at least this many. One that has fewer already may keep or add
/// addresses; one that leads out of the store cannot be counted and passes. Each variant counts by
/// itself.
public final class MinAddresses implements Guard {

  public static final String RULE = "min-addresses";

  @Override
  public String rule() {
    return RULE;
  }

  @Override
  public boolean isSetIn(GuardSettings settings) {
    return settings.minAddresses().isPresent();
  }

  @Override
  public Optional<Violation> judge(GuardedChange change) {
    return change.inAnyVariant(MinAddresses::judgeVariant);
  }

  private static Optional<Violation> judgeVariant(GuardedChange change) {
    int least = change.settings().minAddresses().orElse(0);
    int before = change.reached().size();
    int after = change.reachable().size();
    boolean concerned = before > 0 || after > 0;
    boolean noWorse = before > 0 && after >= before;
    if (!concerned || change.reachable().outside() || after >= least || noWorse) {
      return Optional.empty();
    }
    return Optional.of(new Violation.TooFewAddresses(least, after, before));
  }

  /// What the setting `least` allows, in words.
  public static String limit(int least) {
    return least == 1 ? "at least 1 address" : "at least %d addresses".formatted(least);
  }
}
