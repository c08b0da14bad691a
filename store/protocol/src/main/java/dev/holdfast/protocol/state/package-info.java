/// The vocabulary of the state machine: the [State], each [Command] that can change it, and the
/// [Outcome] or [Refusal] that a command ends with.
///
/// All other packages of the protocol build on this one. Everything here is an immutable value.
package dev.holdfast.protocol.state;
