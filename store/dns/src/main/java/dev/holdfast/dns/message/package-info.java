/// Reads queries and writes responses in the wire format (RFC 1035, section 4; for EDNS, RFC 6891).
///
/// The reader checks every length and never follows a compression pointer. For a message that it
/// cannot read, it returns a value that says which reply is permitted. The writer compresses names
/// where receivers must support that (RFC 3597, section 4), and leaves out whole record sets that
/// do not fit.
///
/// Invariant: no octets make the reader throw, and no response is longer than the limit it was
/// written to.
package dev.holdfast.dns.message;
