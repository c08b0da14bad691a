package dev.holdfast.chaos.simulation.protections;

import java.util.Collections;
import java.util.SortedSet;

/// What is found at a backend: the truth, the result of one planner, or the verdict of all.
///
/// @param addresses those of a name; empty if the backend is an address
record Finding(boolean isDown, SortedSet<String> addresses) {
  static final Finding UP = new Finding(false, Collections.emptySortedSet());
  static final Finding DOWN = new Finding(true, Collections.emptySortedSet());
}
