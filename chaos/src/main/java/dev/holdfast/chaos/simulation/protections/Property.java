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
  SECRECY,
  ADVICE,
  ATOMICITY,
  AUDIT,
  NEVER_EMPTY,
  PROGRESS;

  /// @param details the values that show the breach
  BreachException broken(String what, Object... details) {
    return new BreachException(
        // The simulation with Raft has the same name for that promise.
        name().toLowerCase(Locale.ROOT).replace('_', this == NEVER_EMPTY ? ' ' : '-'),
        Stream.of(details).map(String::valueOf).collect(Collectors.joining("; ", what + ": ", "")));
  }
}
