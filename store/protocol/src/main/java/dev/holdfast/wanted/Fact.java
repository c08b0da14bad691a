package dev.holdfast.wanted;

/// What the store knows about one value of a name at one moment.
///
/// @param weight that the backend reports of itself; 0 if it reports none
public record Fact(Health health, int weight, Drained drained) {
  public static final Fact NONE = new Fact(Health.NO_CHECK, 0, Drained.NO);

  public enum Health {
    /// The value has no check, and counts as healthy.
    NO_CHECK,
    /// The value has a check, of which no planner has a result.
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

  public boolean isDrained() {
    return drained != Drained.NO;
  }

  /// Whether clients should not get the value.
  public boolean isOut() {
    return isDown() || isDrained();
  }
}
