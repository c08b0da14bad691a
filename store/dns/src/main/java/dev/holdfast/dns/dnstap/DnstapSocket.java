package dev.holdfast.dns.dnstap;

import dev.holdfast.dns.dnstap.FrameStreams.Control;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/// A connection to a reader that listens at a Unix socket or a TCP port.
public final class DnstapSocket implements DnstapOutput {
  /// For connecting over TCP, and for each reply of the reader.
  private static final int TIMEOUT_MILLIS = 10_000;

  private final SocketAddress address;
  private SocketChannel channel;
  private InputStream replies;

  /// @param address its host name, if it has one, is resolved anew for each connection
  public DnstapSocket(SocketAddress address) {
    this.address = address;
  }

  /// Finds out why no reader can be reached at a Unix socket, without connecting. A missing socket
  /// is no fault, because its reader may start later.
  public static Optional<String> check(Path path) {
    try {
      if (!Files.readAttributes(path, BasicFileAttributes.class).isOther()) {
        return Optional.of(path + " is not a socket; name the socket that the reader creates");
      }
      return Files.isWritable(path)
          ? Optional.empty()
          : Optional.of("this user may not write to %s; change its group or mode".formatted(path));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (AccessDeniedException _) {
      return Optional.of("this user may not enter a directory that leads to " + path);
    } catch (IOException unusable) {
      return Optional.of(unusable.getMessage());
    }
  }

  @Override
  public void open() throws IOException {
    if (address instanceof InetSocketAddress tcp) {
      connect(tcp);
    } else {
      channel = SocketChannel.open(address);
      replies = Channels.newInputStream(channel);
    }
    write(FrameStreams.control(Control.READY));
    FrameStreams.expect(Control.ACCEPT, replies);
    write(FrameStreams.control(Control.START));
  }

  /// Only the channel's [Socket] has timeouts. Keepalive probes end an idle connection if the
  /// collector's machine is gone.
  private void connect(InetSocketAddress tcp) throws IOException {
    InetAddress host = InetAddress.getByName(tcp.getHostString());
    channel = SocketChannel.open();
    Socket socket = channel.socket();
    socket.setKeepAlive(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.connect(new InetSocketAddress(host, tcp.getPort()), TIMEOUT_MILLIS);
    replies = socket.getInputStream();
  }

  @Override
  public void write(byte[] frames) throws IOException {
    FrameStreams.write(frames, channel);
  }

  @Override
  public void finish() throws IOException {
    write(FrameStreams.control(Control.STOP));
    FrameStreams.expect(Control.FINISH, replies);
  }

  @Override
  public void close() throws IOException {
    if (channel != null) {
      channel.close();
    }
  }

  @Override
  public String toString() {
    return address instanceof InetSocketAddress tcp
        ? "the collector at %s, port %d".formatted(tcp.getHostString(), tcp.getPort())
        : "the socket " + address;
  }
}
