/// Dynamic updates (RFC 2136): what a message changes in one version of the zones.
///
/// [dev.holdfast.dns.update.UpdateEvaluation] checks the prerequisites and computes the new record
/// sets. It changes nothing; the server makes one transaction of the result, which fails if a name
/// that was read has changed since.
///
/// Invariant: a message that is rejected has no effect, and the result depends only on the names
/// that it lists.
package dev.holdfast.dns.update;
