package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.chaos.simulation.judge.BreachException;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The properties that the judges check.
enum Property {
  FAIL_OVER,
  STEADINESS,
  VERDICTS,
  ROOM,
  CONTAINMENT,
  UNDO,
  RETIREMENT,
  TRUTH,
  PROGRESS;

  /// @param details the values that show the breach
  BreachException broken(String what, Object... details) {
    return new BreachException(
        name().toLowerCase(Locale.ROOT).replace('_', '-'),
        Stream.of(details).map(String::valueOf).collect(Collectors.joining("; ", what + ": ", "")));
  }
}
