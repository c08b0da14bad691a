/// Simulates plans whose names belong together: atomic plans, and new names below a wildcard or a
/// delegation. It stands beside the simulations of the protections and of sources, and like them
/// runs the state machine with one copy of the state.
///
/// Invariant: the judges know what was submitted and read the live records. They never ask the
/// rules by which the store orders names, or the status that it keeps of a plan.
package dev.holdfast.chaos.simulation.plans;
