package dev.holdfast.dns.dnstap;

import dev.holdfast.dns.dnstap.FrameStreams.Control;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/// A connection to a reader that listens at a Unix socket.
public final class DnstapSocket implements DnstapOutput {
  private final Path path;
  private SocketChannel channel;

  public DnstapSocket(Path path) {
    this.path = path;
  }

  @Override
  public void open() throws IOException {
    channel = SocketChannel.open(UnixDomainSocketAddress.of(path));
    write(FrameStreams.control(Control.READY));
    FrameStreams.expect(Control.ACCEPT, Channels.newInputStream(channel));
    write(FrameStreams.control(Control.START));
  }

  @Override
  public void write(byte[] frames) throws IOException {
    FrameStreams.write(frames, channel);
  }

  @Override
  public void finish() throws IOException {
    write(FrameStreams.control(Control.STOP));
    FrameStreams.expect(Control.FINISH, Channels.newInputStream(channel));
  }

  @Override
  public void close() throws IOException {
    if (channel != null) {
      channel.close();
    }
  }

  @Override
  public String toString() {
    return "the socket " + path;
  }
}
