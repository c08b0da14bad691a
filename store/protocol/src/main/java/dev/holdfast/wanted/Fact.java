package dev.holdfast.wanted;

/// What the store knows about one value of a name at one moment.
///
/// @param weight that the backend reports of itself; 0 if it reports none
/// @param isOld whether no planner checks the value any more, so that `health` is the last verdict
public record Fact(Health health, int weight, Drained drained, boolean isOld) {
  public static final Fact NONE = new Fact(Health.NO_CHECK, 0, Drained.NO);

  public Fact(Health health, int weight, Drained drained) {
    this(health, weight, drained, false);
  }

  public enum Health {
    /// The value has no check, and counts as healthy.
    NO_CHECK,
    /// The value has a check, on which the store has no verdict.
    UNCHECKED,
    UP,
    DOWN
  }

  /// The constants are in the order of their strength.
  public enum Drained {
    NO,
    YES,
    /// The value leaves the answer even if only dead ones remain.
    FORCED
  }

  public boolean isDown() {
    return health == Health.DOWN;
  }

  /// Whether the value has a check that no planner reports.
  public boolean isUnchecked() {
    return isOld || health == Health.UNCHECKED;
  }

  public boolean isDrained() {
    return drained != Drained.NO;
  }

  /// Whether clients should not get the value.
  public boolean isOut() {
    return isDown() || isDrained();
  }
}
