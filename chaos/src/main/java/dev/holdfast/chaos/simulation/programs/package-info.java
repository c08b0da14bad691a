/// Simulates the programs that write records directly, under the settings that the manual
/// recommends. It stands beside the simulations of the protections and of sources, and like them
/// runs the state machine with one copy of the state.
///
/// Invariant: the judge takes the purpose of an update from its sender, and never from the rules by
/// which the store recognises routine.
package dev.holdfast.chaos.simulation.programs;
