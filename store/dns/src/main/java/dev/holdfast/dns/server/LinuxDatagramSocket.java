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
import java.nio.ByteBuffer;
import java.nio.channels.NotYetConnectedException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers datagrams in batches: one system call receives the waiting requests, and one sends their
/// responses. The thread blocks in the kernel while there are no requests.
final class LinuxDatagramSocket implements DatagramSocket {

  private static final Logger LOG = LoggerFactory.getLogger(LinuxDatagramSocket.class);

  /// The pause after a failed system call, so that a lasting failure does not occupy a processor.
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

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
  static DatagramSocket open(
      InetSocketAddress address, boolean shared, int bufferOctets, DatagramResponder responder)
      throws IOException {
    // An IPv6 socket also takes IPv4 addresses, but more slowly.
    Socket socket =
        LinuxSocket.newSocketDgram(
            address.getAddress() instanceof Inet4Address
                ? SocketProtocolFamily.INET
                : SocketProtocolFamily.INET6);
    try {
      socket.setReusePort(shared);
      socket.setReceiveBufferSize(bufferOctets);
      socket.setSendBufferSize(bufferOctets);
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

  private void answer(DatagramResponder responder) {
    try (Arena memory = Arena.ofConfined()) {
      DatagramBatch batch = new DatagramBatch(socket.intValue(), memory);
      while (!closed) {
        int received = batch.receive();
        if (received < 0) {
          LOG.debug("datagrams could not be received");
          LockSupport.parkNanos(PAUSE_NANOS);
        }
        responder.beginBatch();
        for (int i = 0; i < received; i++) {
          int octets =
              responder.respond(batch.copyReceived(i, responder.request()), batch.sender(i));
          if (octets > 0) {
            batch.addResponse(i, responder.response(), octets);
          } else {
            responder.sendLater(batch.client(i), this::send);
          }
        }
        responder.dropped(batch.send());
      }
    }
  }

  private synchronized void send(byte[] response, InetSocketAddress client) {
    if (closed) {
      return;
    }
    try {
      ByteBuffer octets = ByteBuffer.allocateDirect(response.length).put(response);
      socket.sendTo(octets, 0, response.length, client.getAddress(), client.getPort());
    } catch (IOException failed) {
      LOG.debug("a response could not be sent", failed);
    }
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
