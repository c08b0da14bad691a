/// Compares a node's private zones with the store, for the log, the metrics and the status. The
/// package [dev.holdfast.dns.view] hides the zones.
///
/// Invariant: nothing here changes an answer.
package dev.holdfast.server.privatezone;
