package dev.holdfast.dns.traffic;

import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import java.time.Instant;

/// A request with its reply.
///
/// @param request the octets as received, which need not be a DNS message
/// @param reply never a [Reply.Later]
public record DnsExchange(
    Client client, byte[] request, Reply reply, Instant receivedAt, Instant repliedAt) {}
