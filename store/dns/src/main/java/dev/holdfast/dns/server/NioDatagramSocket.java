package dev.holdfast.dns.server;

import dev.holdfast.contract.RepeatedWork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers datagrams through Java's own socket, on every system.
final class NioDatagramSocket implements DatagramSocket {

  private static final Logger LOG = LoggerFactory.getLogger(NioDatagramSocket.class);

  private final DatagramChannel channel;
  private final InetSocketAddress address;
  private final Thread thread;

  private NioDatagramSocket(DatagramChannel channel, DatagramResponder responder)
      throws IOException {
    this.channel = channel;
    this.address = (InetSocketAddress) channel.getLocalAddress();
    this.thread =
        RepeatedWork.thread("answering DNS over UDP", channel::isOpen, () -> answer(responder));
  }

  static DatagramSocket open(
      InetSocketAddress address, int bufferBytes, DatagramResponder responder) throws IOException {
    DatagramChannel channel = DatagramChannel.open();
    try {
      channel.setOption(StandardSocketOptions.SO_RCVBUF, bufferBytes);
      channel.setOption(StandardSocketOptions.SO_SNDBUF, bufferBytes);
      channel.bind(address);
      if (address.getAddress().isAnyLocalAddress()) {
        LOG.warn(
            "On this platform, a UDP response at a wildcard address may come from another address than the one that was asked. List the addresses one by one in listen.dns.");
      }
      NioDatagramSocket socket = new NioDatagramSocket(channel, responder);
      socket.thread.start();
      return socket;
    } catch (IOException | RuntimeException unavailable) {
      channel.close();
      throw unavailable;
    }
  }

  private void answer(DatagramResponder responder) {
    ByteBuffer request = ByteBuffer.wrap(responder.request());
    ByteBuffer response = ByteBuffer.wrap(responder.response());
    while (channel.isOpen()) {
      try {
        InetSocketAddress client = (InetSocketAddress) channel.receive(request.clear());
        byte[] sender = client.getAddress().getAddress();
        responder.beginBatch();
        int octets = responder.respond(request.position(), sender, client.getPort());
        if (octets > 0) {
          channel.send(response.limit(octets).position(0), client);
        } else {
          responder.sendLater(() -> late -> send(late, client));
        }
      } catch (ClosedChannelException closed) {
        return;
      } catch (IOException failed) {
        LOG.debug("a datagram could not be received or sent", failed);
      }
    }
  }

  private void send(byte[] response, InetSocketAddress client) {
    try {
      channel.send(ByteBuffer.wrap(response), client);
    } catch (IOException failed) {
      LOG.debug("a response could not be sent", failed);
    }
  }

  @Override
  public InetSocketAddress address() {
    return address;
  }

  @Override
  public void close() {
    try {
      channel.close();
      // The port is free only when the thread has left its call.
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
