/// The protocol: a pure state machine from a state, a request and a stamp to a new state and a
/// reply.
///
/// [dev.holdfast.protocol.Protocol#apply] has no clock, no I/O, no randomness and no logging, and
/// never iterates over an unordered collection, so every node that applies the same log has the
/// same state. A refused [dev.holdfast.protocol.state.Command] returns a
/// [dev.holdfast.protocol.state.Refusal].
///
/// Start with [dev.holdfast.protocol.core], which mirrors `Holdfast.tla`. This package is the frame
/// around it: [Protocol] has the steps of every request, `CommandTable` the method of each command,
/// and `AfterCommand` the consequences of all commands.
///
/// The subpackages build on each other in this order:
///
/// - `state` has the state, commands, outcomes and refusals.
/// - `core` has plans, direct writes, the fence and cleanup.
/// - `delta` names the changes between two states, for the code that follows the state.
/// - `verdicts` turns the reports of planners into verdicts on backends.
/// - `selection` selects the answer of a name from its definition, the verdicts and the drains.
/// - `write` has the rules for a write, such as freezes and guards.
/// - `refresh` lets answers follow verdicts and drains.
/// - `sources` orders plan files, and retires the names that leave them.
/// - `plans` has the rules for plans, and their previews.
/// - `traits` has the roles, the priority and the other traits of each command.
/// - `controls` has freezes, guards, overrides, drains, rollouts and access.
/// - `undo` rolls back names and plans.
/// - `zones` has zones, signing, and the rules for direct writes.
/// - `reports` has what planners report and read.
///
/// Classes that only earlier releases need are marked [dev.holdfast.format.Legacy].
///
/// Invariants, kept by every step: live generations only grow; live contents are held by value; a
/// refused command changes neither zones nor plans; the revision grows by one with each accepted
/// command that changed something.
package dev.holdfast.protocol;
