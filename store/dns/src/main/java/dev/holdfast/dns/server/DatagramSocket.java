package dev.holdfast.dns.server;

import java.io.Closeable;
import java.net.InetSocketAddress;

/// A bound UDP socket with a thread that answers its datagrams until it is closed.
interface DatagramSocket extends Closeable {

  InetSocketAddress address();

  /// Stops the thread and frees the port.
  @Override
  void close();
}
