/// Carries out DNS UPDATE messages (RFC 2136).
///
/// [dev.holdfast.server.update.DnsUpdates] verifies the signature and writes the response.
/// [dev.holdfast.server.update.UpdateQueue] decides when an update runs.
/// [dev.holdfast.server.update.UpdateTransaction] reads the store, evaluates the message and sends
/// the result to the leader as a transaction of the caller.
/// [dev.holdfast.server.update.UpdateReports] keeps the problems that the status shows.
///
/// Invariant: a message takes effect at most once and completely, and only if no name that it
/// depends on has changed since it was evaluated.
package dev.holdfast.server.update;
