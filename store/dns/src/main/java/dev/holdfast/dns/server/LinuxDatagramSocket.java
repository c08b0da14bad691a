package dev.holdfast.dns.server;

import dev.holdfast.contract.RepeatedWork;
import io.netty.channel.epoll.LinuxSocket;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.channels.NotYetConnectedException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers datagrams in batches: one system call receives the waiting requests, and one sends their
/// responses. The thread blocks in the kernel while there are no requests.
final class LinuxDatagramSocket implements DatagramSocket {

  private static final Logger LOG = LoggerFactory.getLogger(LinuxDatagramSocket.class);

  /// The pause after a failed system call, so that a lasting failure does not occupy a CPU.
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  static final int IPPROTO_IP = 0;
  private static final int IP_PKTINFO = 8;
  private static final int IP_MTU_DISCOVER = 10;

  /// The kernel then ignores the path MTU that it has learnt from ICMP for IPv4. That saves a
  /// lookup for each response, and a forged ICMP message cannot make the node send fragments.
  private static final int IP_PMTUDISC_OMIT = 5;

  private static final int IP_FREEBIND = 15;
  private static final int IPPROTO_IPV6 = 41;
  private static final int IPV6_RECVPKTINFO = 49;

  private final Socket socket;
  private final Thread thread;
  private volatile boolean closed;

  private LinuxDatagramSocket(Socket socket, DatagramResponder responder) {
    this.socket = socket;
    this.thread =
        RepeatedWork.thread("answering DNS over UDP", () -> !closed, () -> answer(responder));
  }

  /// @param shared whether several sockets are bound to this address. The kernel then distributes
  ///   the clients among them
  /// @param mayComeLater whether the machine need not have the address yet
  static DatagramSocket open(
      InetSocketAddress address,
      boolean shared,
      boolean mayComeLater,
      int bufferBytes,
      DatagramResponder responder)
      throws IOException {
    // An IPv6 socket also takes IPv4 addresses, but more slowly.
    Socket socket =
        LinuxSocket.newSocketDgram(
            address.getAddress() instanceof Inet4Address
                ? SocketProtocolFamily.INET
                : SocketProtocolFamily.INET6);
    try {
      socket.setReusePort(shared);
      socket.setReceiveBufferSize(bufferBytes);
      socket.setSendBufferSize(bufferBytes);
      if (address.getAddress().isAnyLocalAddress()) {
        boolean isIpv4 = address.getAddress() instanceof Inet4Address;
        socket.setIntOpt(
            isIpv4 ? IPPROTO_IP : IPPROTO_IPV6, isIpv4 ? IP_PKTINFO : IPV6_RECVPKTINFO, 1);
      } else if (mayComeLater) {
        socket.setIntOpt(IPPROTO_IP, IP_FREEBIND, 1);
      }
      ignorePathMtu(socket);
      socket.bind(address);
      DatagramBatch.block(socket.intValue());
      LinuxDatagramSocket bound = new LinuxDatagramSocket(socket, responder);
      bound.thread.start();
      return bound;
    } catch (IOException | RuntimeException unavailable) {
      socket.close();
      throw unavailable;
    }
  }

  private static void ignorePathMtu(Socket socket) {
    try {
      socket.setIntOpt(IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_OMIT);
    } catch (IOException unknown) {
      LOG.debug("this kernel or sandbox lacks IP_PMTUDISC_OMIT", unknown);
    }
  }

  private void answer(DatagramResponder responder) {
    try (Arena memory = Arena.ofConfined()) {
      DatagramBatch batch =
          new DatagramBatch(socket.intValue(), address().getAddress().isAnyLocalAddress(), memory);
      while (!closed) {
        int received = batch.receive();
        if (closed) {
          // The kernel reports the shutdown of the socket as an empty datagram.
          return;
        }
        if (received < 0) {
          LOG.debug("datagrams could not be received");
          LockSupport.parkNanos(PAUSE_NANOS);
        }
        responder.prefetch(batch, received);
        responder.beginBatch();
        for (int i = 0; i < received; i++) {
          int octets =
              responder.respond(
                  batch.copyReceived(i, responder.request()), batch.sender(i), batch.senderPort(i));
          if (octets > 0) {
            batch.addResponse(i, responder.response(), octets);
          } else {
            int request = i;
            responder.sendLater(() -> unlessClosed(batch.lateResponse(request)));
          }
        }
        responder.dropped(batch.send());
      }
    }
  }

  /// The file descriptor of a closed socket may belong to another file already.
  private Consumer<byte[]> unlessClosed(Predicate<byte[]> sender) {
    return response -> {
      synchronized (this) {
        if (!closed && !sender.test(response)) {
          LOG.debug("a response could not be sent");
        }
      }
    };
  }

  @Override
  public InetSocketAddress address() {
    return socket.localAddress();
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    try {
      socket.shutdown();
    } catch (IOException | NotYetConnectedException reported) {
      // For a UDP socket, shutdown fails with "not connected", but it still wakes the thread.
      LOG.trace("woke the thread of a socket", reported);
    }
    try {
      thread.join();
      socket.close();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
