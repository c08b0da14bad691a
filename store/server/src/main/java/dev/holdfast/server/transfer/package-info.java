/// The node's side of zone transfers: which clients may transfer which zone, which secondaries are
/// notified, and the catalog zone.
///
/// The package `dev.holdfast.dns.transfer` answers the requests.
package dev.holdfast.server.transfer;
