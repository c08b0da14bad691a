/// The DNS server: UDP, TCP and TLS sockets, which pass requests to a
/// [dev.holdfast.dns.responder.Responder].
///
/// Netty serves TCP and TLS. Each UDP socket has a thread of its own, which waits in the kernel and
/// answers most queries from the cache of a [dev.holdfast.dns.responder.CachedResponder].
///
/// Each query is answered from the current zones, which come from a supplier that must neither
/// block nor wait for the cluster. Everything a client can use up is bounded: open connections,
/// unread responses, and time without a whole query.
///
/// Invariant: no request can stop the server or change the answers to later queries.
package dev.holdfast.dns.server;
