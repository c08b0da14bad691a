/// What the simulations without Raft share: the [RunContext] with the time, the log and the counts,
/// the [Store] with a single copy of the state, and the product's [Agents].
///
/// Each simulation adds its own judges, and decides which agent takes a step when.
///
/// Invariant: nothing here draws a random number of the run, so a new check changes no seed's
/// history.
package dev.holdfast.chaos.simulation.single;
