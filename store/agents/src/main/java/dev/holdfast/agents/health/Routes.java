package dev.holdfast.agents.health;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;

/// Whether the planner's own machine can send to an address at all.
interface Routes {

  /// @throws NotCheckedException if the planner cannot find out
  boolean leadTo(InetAddress address) throws NotCheckedException;

  /// Asks the kernel.
  ///
  /// The error of a TCP connection cannot tell: "Network is unreachable" comes from a machine
  /// without IPv6, and also from a router in front of a dead site. Connecting a UDP socket selects
  /// the route and the source address in the same way, but sends nothing, so only the first case
  /// fails.
  static boolean ofKernel(InetAddress address) throws NotCheckedException {
    int anyPort = 9;
    try (DatagramChannel channel = open()) {
      channel.connect(new InetSocketAddress(address, anyPort));
      // A machine can have a default route for IPv6, but no address at which answers would arrive.
      InetAddress source = ((InetSocketAddress) channel.getLocalAddress()).getAddress();
      return address.isLinkLocalAddress()
          || source instanceof Inet4Address
          || !source.isLinkLocalAddress();
    } catch (IOException | UnsupportedAddressTypeException _) {
      return false;
    }
  }

  private static DatagramChannel open() throws NotCheckedException {
    try {
      return DatagramChannel.open();
    } catch (IOException failed) {
      throw NotCheckedException.withoutSocket(failed);
    }
  }
}
