/// The code with which all services change the store.
///
/// [Changes] submits a command to the log, and returns its outcome with the effect that the caller
/// has asked for. [OutcomeService] finds the outcome again by the id of its request. The other
/// classes log changes, or add warnings to their responses.
///
/// Invariants: a request that cannot be read whole changes nothing; a warning never refuses a
/// change.
package dev.holdfast.server.change;
