/// The faults of a simulation, with their time, target and duration. They are drawn from a seed
/// before a run begins, so that a run can be repeated with fewer of them.
///
/// Invariant: a [Fault] is complete in itself; removing one does not change the others.
package dev.holdfast.chaos.simulation.fault;
