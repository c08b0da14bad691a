/// The list of what runs out: certificates, tokens, keys and the last backup.
///
/// [dev.holdfast.server.expiry.ExpiryMonitor] collects the certificates that each member has seen.
/// Only [dev.holdfast.server.expiry.Expiries] decides what needs attention, so the overview, the
/// gauges and the alerts always agree.
package dev.holdfast.server.expiry;
