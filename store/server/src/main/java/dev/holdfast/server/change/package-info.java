/// The code with which all services change the store.
///
/// [Changes] submits a command to the log, and returns its outcome with the effect that the caller
/// has asked for. [OutcomeService] finds the outcome again by the id of its request. [Reviews] runs
/// the record checks for changes and their previews, and the other classes log changes or hold
/// single checks.
///
/// Invariants: a request that cannot be read whole changes nothing; a warning refuses a change only
/// if the request asks for that.
package dev.holdfast.server.change;
