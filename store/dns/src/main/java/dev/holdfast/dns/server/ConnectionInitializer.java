package dev.holdfast.dns.server;

import dev.holdfast.connection.OpenConnections;
import dev.holdfast.contract.HostAndPort;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Transport;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sets up each accepted connection, within the limits of [OpenConnections].
///
/// The idle timer comes after the decoder in the pipeline, so only a whole request resets it. A
/// client cannot keep its connection open by sending single octets.
final class ConnectionInitializer extends ChannelInitializer<Channel> {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionInitializer.class);
  private static final int LENGTH_OCTETS = 2;
  private static final int MAX_FRAME_OCTETS = LENGTH_OCTETS + 0xffff;

  private final RequestHandler handler;
  private final Optional<Encryption> encryption;
  private final ConnectionLimits limits;
  private final OpenConnections open;
  private final LogInterval refusals = new LogInterval();

  /// @param encryption empty for plain TCP
  ConnectionInitializer(
      RequestHandler handler, DnsServerOptions options, Optional<Encryption> encryption) {
    this.handler = handler;
    this.encryption = encryption;
    this.limits = options.connections();
    this.open = new OpenConnections(limits.total(), limits.perClient());
  }

  /// @param handshakes runs the slow parts of a handshake outside the answering threads
  record Encryption(DnsServerTls tls, Executor handshakes) {

    /// Adds TLS to a connection, and returns its client.
    Client addTo(Channel channel, InetAddress address) {
      SSLEngine engine = tls.engine();
      channel.pipeline().addLast(new SslHandler(engine, handshakes));
      return new Client(Transport.TLS, address, () -> tls.callers().apply(engine.getSession()));
    }
  }

  @Override
  protected void initChannel(Channel channel) {
    InetAddress address = ((InetSocketAddress) channel.remoteAddress()).getAddress();
    Optional<OpenConnections.Connection> connection =
        open.add(address, () -> refuse(address, "an idle", channel));
    if (connection.isEmpty()) {
      refuse(address, "a new", channel);
      return;
    }
    channel.closeFuture().addListener(_ -> connection.get().closed());
    Client client =
        encryption
            .map(it -> it.addTo(channel, address))
            .orElseGet(() -> new Client(Transport.TCP, address));
    channel
        .pipeline()
        .addLast(
            new LengthFieldBasedFrameDecoder(MAX_FRAME_OCTETS, 0, LENGTH_OCTETS, 0, LENGTH_OCTETS))
        .addLast(
            new IdleStateHandler(true, 0, 0, limits.idleTimeout().toNanos(), TimeUnit.NANOSECONDS))
        .addLast(new ConnectionHandler(handler, client, connection.get()));
  }

  private void refuse(InetAddress address, String which, Channel channel) {
    handler.listener().connectionRefused();
    if (refusals.permitsLine()) {
      LOG.warn(
          "closed {} connection of {}: at most {} may be open, {} of one client",
          which,
          HostAndPort.text(address),
          limits.total(),
          limits.perClient());
    }
    channel.close();
  }
}
