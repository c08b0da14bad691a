package dev.holdfast.dns.server;

import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/// The socket implementation. Linux's native sockets move many datagrams in one system call. Java's
/// own sockets serve where the native ones are not available.
enum SocketKind {
  EPOLL {
    @Override
    IoHandlerFactory ioHandlers() {
      return EpollIoHandler.newFactory();
    }

    @Override
    Class<? extends ServerChannel> listener() {
      return EpollServerSocketChannel.class;
    }

    @Override
    DatagramSocket datagrams(
        InetSocketAddress address,
        boolean shared,
        boolean mayComeLater,
        DatagramResponder responder)
        throws IOException {
      return LinuxDatagramSocket.open(
          address, shared, mayComeLater, SOCKET_BUFFER_BYTES, responder);
    }

    @Override
    int datagramSockets(int threads) {
      return threads;
    }
  },

  NIO {
    @Override
    IoHandlerFactory ioHandlers() {
      return NioIoHandler.newFactory();
    }

    @Override
    Class<? extends ServerChannel> listener() {
      return NioServerSocketChannel.class;
    }

    @Override
    DatagramSocket datagrams(
        InetSocketAddress address,
        boolean shared,
        boolean mayComeLater,
        DatagramResponder responder)
        throws IOException {
      return NioDatagramSocket.open(address, SOCKET_BUFFER_BYTES, responder);
    }

    @Override
    int datagramSockets(int threads) {
      return 1;
    }
  };

  private static final int SOCKET_BUFFER_BYTES = 1 << 20;

  /// The kinds that work on this machine, the best first.
  static List<SocketKind> available() {
    return Epoll.isAvailable() ? List.of(EPOLL, NIO) : List.of(NIO);
  }

  static SocketKind best() {
    return available().getFirst();
  }

  abstract IoHandlerFactory ioHandlers();

  abstract Class<? extends ServerChannel> listener();

  /// Listens on `address` over UDP, and answers in a thread of its own.
  ///
  /// @param shared whether several sockets listen on this address
  /// @param mayComeLater whether the machine need not have the address yet, which only Linux allows
  abstract DatagramSocket datagrams(
      InetSocketAddress address, boolean shared, boolean mayComeLater, DatagramResponder responder)
      throws IOException;

  /// How many datagram sockets an address gets.
  abstract int datagramSockets(int threads);
}
