package dev.holdfast.agents.health;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;

/// Asks the planner's own kernel whether it can send to an address at all.
///
/// The error of a TCP connection cannot tell: "Network is unreachable" comes from a machine without
/// IPv6, and also from a router in front of a dead site. Connecting a UDP socket selects the route
/// and the source address in the same way, but sends nothing, so only the first case fails.
final class Routes {

  /// Any port will do.
  private static final int DISCARD = 9;

  private Routes() {}

  static boolean leadTo(InetAddress address) {
    try (DatagramChannel channel = DatagramChannel.open()) {
      channel.connect(new InetSocketAddress(address, DISCARD));
      // A machine can have a default route for IPv6, but no address at which answers would arrive.
      InetAddress source = ((InetSocketAddress) channel.getLocalAddress()).getAddress();
      return address.isLinkLocalAddress()
          || source instanceof Inet4Address
          || !source.isLinkLocalAddress();
    } catch (IOException | UnsupportedAddressTypeException _) {
      return false;
    }
  }
}
