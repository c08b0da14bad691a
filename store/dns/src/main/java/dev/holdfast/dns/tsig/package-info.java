/// Signed messages (TSIG, RFC 8945): verifies requests and signs their responses. dnsjava does the
/// cryptography; the keys come from the store's tokens.
///
/// Invariant: a principal's name comes only from a signature that a valid key of that principal
/// made.
package dev.holdfast.dns.tsig;
