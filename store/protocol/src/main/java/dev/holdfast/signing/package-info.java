/// The DNSSEC keys of a zone and the timing of their rollovers (RFC 7583), as `Signing.tla`
/// specifies them. Signatures are not stored: every node derives the same ones from a zone and its
/// [dev.holdfast.signing.Signing].
///
/// Invariant: a step that depends on an earlier one waits until all servers have the earlier one,
/// and then until no cache can hold anything older.
package dev.holdfast.signing;
