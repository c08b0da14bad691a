/// The commands that sign a zone with DNSSEC, replace or export its keys, and end the signing.
///
/// A command only starts a procedure. The nodes take the later steps, and `SigningText` prints the
/// next one.
///
/// Invariant: no command prints a private key. `zone export-keys` writes keys to files that only
/// their owner can read.
package dev.holdfast.cli.signing;
