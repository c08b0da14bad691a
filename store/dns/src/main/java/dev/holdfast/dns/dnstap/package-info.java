/// Writes sampled requests and responses in the format dnstap, to a file, a Unix socket or a TCP
/// collector.
///
/// The answering threads only add to the bounded queue of the [DnstapWriter], so no disk and no
/// reader can delay an answer. Every message is counted as written or as lost.
package dev.holdfast.dns.dnstap;
