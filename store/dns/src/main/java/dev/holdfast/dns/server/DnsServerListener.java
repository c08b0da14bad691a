package dev.holdfast.dns.server;

import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.traffic.TrafficSampler;

/// Receives the events of a DNS server, for metrics. Called on the answering threads:
/// implementations must be quick and must not block or throw.
public interface DnsServerListener {

  DnsServerListener NONE = new DnsServerListener() {};

  /// Called once for each object in which the server counts replies. Each answering thread has its
  /// own, and replies that are sent later share one.
  default void counts(ReplyCounts counts) {}

  /// Creates the sampler of one answering thread.
  default TrafficSampler sampler() {
    return TrafficSampler.none();
  }

  /// A reply was cut because it was too long for its client.
  default void truncated(Transport transport) {}

  /// A message was not a request and got no reply.
  default void ignored(Transport transport) {}

  /// A reply was dropped because the network did not accept earlier ones.
  default void dropped(Transport transport) {}

  /// Answering failed, which is a bug; the request got no reply.
  default void failed(Transport transport) {}

  /// A connection was closed because too many were open.
  default void connectionRefused() {}
}
