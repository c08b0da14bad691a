package dev.holdfast.chaos.simulation.protections;

import java.util.Collections;
import java.util.SortedSet;

/// What is found at a backend: the truth, the result of one planner, or the health state of all.
///
/// @param addresses those of a name; empty if the backend is an address
record BackendResult(boolean isDown, SortedSet<String> addresses) {
  static final BackendResult UP = new BackendResult(false, Collections.emptySortedSet());
  static final BackendResult DOWN = new BackendResult(true, Collections.emptySortedSet());
}
