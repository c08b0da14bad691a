package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.chaos.simulation.judge.BreachException;
import java.util.Arrays;
import java.util.Locale;

/// The properties that the judges check.
enum Property {
  NO_WAY_BACK,
  PRODUCTION_BRANCH,
  NEWEST_OR_LISTED,
  KEEPS_ANSWERING,
  RETIREMENT,
  FULLY_APPLIED,
  PROGRESS;

  /// @param details the values that show the breach
  BreachException broken(String what, Object... details) {
    return new BreachException(
        name().toLowerCase(Locale.ROOT).replace('_', ' '), what + ": " + Arrays.toString(details));
  }
}
