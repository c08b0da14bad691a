package dev.holdfast.dns.transfer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/// Where a secondary listens.
///
/// @param address has the host name under which the secondary is listed, if any
/// @param key the id of the TSIG key that signs messages to it
/// @param source the local address of messages to it; empty for the node's DNS address
public record SecondaryAddress(
    InetSocketAddress address, Optional<String> key, Optional<InetAddress> source) {

  public SecondaryAddress(InetSocketAddress address, Optional<String> key) {
    this(address, key, Optional.empty());
  }
}
