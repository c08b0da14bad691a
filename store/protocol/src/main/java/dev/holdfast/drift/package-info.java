/// What planners report about themselves: their zones, and the names that are not as they want.
///
/// The reports change no answer. They let operators see drift, and a planner that has stopped.
/// Names that only wait for a sealed plan are in no report, because the store knows those itself.
///
/// Invariant: the last report of a planner that has stopped stays, until another planner has taken
/// over all its zones or an operator removes it.
package dev.holdfast.drift;
