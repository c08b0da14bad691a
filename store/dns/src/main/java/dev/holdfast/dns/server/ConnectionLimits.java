package dev.holdfast.dns.server;

import java.time.Duration;

/// The limits on connections. TCP and TLS connections are counted separately.
///
/// @param total how many connections may be open at a time
/// @param perClient how many of them one client may have; `OpenConnections` defines a client
/// @param idleTimeout how long a connection may stay open without a whole query or response
public record ConnectionLimits(int total, int perClient, Duration idleTimeout) {

  public static final ConnectionLimits STANDARD =
      new ConnectionLimits(512, 256, Duration.ofSeconds(10));

  public ConnectionLimits {
    if (total < 1 || perClient < 1 || !idleTimeout.isPositive()) {
      throw new IllegalArgumentException(
          "a DNS server needs at least one connection and a positive idle timeout");
    }
  }
}
