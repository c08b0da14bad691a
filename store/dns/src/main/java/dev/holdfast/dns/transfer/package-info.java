/// Zone transfers out: whole zones (AXFR, RFC 5936) and changes (IXFR, RFC 1995).
///
/// [dev.holdfast.dns.transfer.TransferResponder] decides what a client gets, and `TransferMessages`
/// writes it, one message at a time and only as fast as the client reads.
/// [dev.holdfast.dns.transfer.ZoneHistory] remembers recent changes.
///
/// Invariant: a transfer gives the client exactly one version of the zone. Where the history does
/// not lead from the client's version to the current one, the whole zone is sent.
package dev.holdfast.dns.transfer;
