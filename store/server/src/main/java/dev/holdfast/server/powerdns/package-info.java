/// A subset of PowerDNS's HTTP API, for the tools that have a provider for it.
///
/// `PowerDnsApi` routes the requests. Every change is one call of the node's own gRPC services, so
/// roles, guards, forwarding, limits and the audit log apply as they do for any client. A read
/// first makes a call too, and then takes its data from the immutable state; `Store` says why.
///
/// Invariant: a request is carried out whole, or refused with the name of what is not supported. No
/// request changes a record set with pools, weights, variants or an ALIAS.
package dev.holdfast.server.powerdns;
