package dev.holdfast.agents.health;

import java.util.OptionalInt;

/// The last usable weight that a backend has reported.
final class BackendWeight {

  /// Smaller changes are ignored, because each one changes answers.
  static final int MIN_CHANGE_PERCENT = 10;

  /// A weight that grows or shrinks by a greater factor may be a fault of the backend.
  static final int MAX_FACTOR = 10;

  /// This many consecutive answers confirm such a change.
  static final int CONFIRMATIONS = 3;

  private int weight;
  private int unconfirmed;
  private String problem = "";

  /// Empty until there is one.
  OptionalInt weight() {
    return weight == 0 ? OptionalInt.empty() : OptionalInt.of(weight);
  }

  /// Whether this problem has not been reported since the last usable weight.
  boolean isNewProblem(String now) {
    boolean isDifferent = !problem.equals(now);
    problem = now;
    return isDifferent;
  }

  /// @throws IllegalArgumentException with the reason if the weight stays as it is for now
  void add(int reported) {
    if (weight > 0 && isSudden(reported) && ++unconfirmed < CONFIRMATIONS) {
      throw new IllegalArgumentException(
          "%d after %d is more than a tenfold change; it counts after %d answers in a row"
              .formatted(reported, weight, CONFIRMATIONS));
    }
    unconfirmed = 0;
    problem = "";
    long change = Math.abs((long) reported - weight);
    if (100 * change >= (long) MIN_CHANGE_PERCENT * weight) {
      weight = reported;
    }
  }

  private boolean isSudden(int reported) {
    long greater = Math.max(reported, weight);
    long smaller = Math.min(reported, weight);
    return greater > MAX_FACTOR * smaller;
  }
}
