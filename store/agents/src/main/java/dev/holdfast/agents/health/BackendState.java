package dev.holdfast.agents.health;

/// Counts the results of one check. By default a backend goes down sooner than it comes back, so
/// that one that fails now and then stays out.
///
/// A series is `rise` successes or `fall` failures in a row. The store accepts a result against the
/// backend's health state only if a whole series has begun late enough, so this class also dates
/// the last series.
final class BackendState {

  enum Health {
    /// It has neither succeeded once nor failed often enough.
    UNKNOWN,
    UP,
    DOWN
  }

  private final int rise;
  private final int fall;
  private Health health = Health.UNKNOWN;

  // The series in progress: its kind, its checks so far, and the revision before the first of them.
  private boolean isRising;
  private int seriesLength;
  private long seriesAfter;

  private long checkedAfter;
  private boolean isTentative;
  private long repeatAfter;

  /// @param rise successes in a row that bring it back
  /// @param fall failures in a row that take it down
  BackendState(int rise, int fall) {
    this.rise = rise;
    this.fall = fall;
  }

  Health health() {
    return health;
  }

  /// The revision before the last whole series or, while there is none, before the first success.
  long checkedAfter() {
    return checkedAfter;
  }

  /// Whether the backend is up by its first success, and has not completed a series.
  boolean isTentative() {
    return isTentative;
  }

  /// Begins a new series with the first check after `revision`. That delays no change of health.
  void repeatAfter(long revision) {
    repeatAfter = revision;
  }

  /// Adds a result and returns whether the health has changed.
  ///
  /// @param revision of the store, as known before this check began
  boolean add(boolean succeeded, long revision) {
    Health before = health;
    Health found = succeeded ? Health.UP : Health.DOWN;
    boolean isOutdated = found == health && seriesAfter < repeatAfter;
    if (seriesLength == 0 || succeeded != isRising || isOutdated) {
      isRising = succeeded;
      seriesLength = 0;
      seriesAfter = revision;
    }
    seriesLength++;
    boolean isWhole = seriesLength == (succeeded ? rise : fall);
    if (isWhole || (succeeded && health == Health.UNKNOWN)) {
      health = found;
      checkedAfter = seriesAfter;
      isTentative = !isWhole;
    }
    if (isWhole) {
      seriesLength = 0;
    }
    return health != before;
  }
}
