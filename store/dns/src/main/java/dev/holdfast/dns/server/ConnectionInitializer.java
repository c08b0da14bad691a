package dev.holdfast.dns.server;

import dev.holdfast.connection.OpenConnections;
import dev.holdfast.contract.HostAndPort;
import dev.holdfast.contract.LogLimit;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.record.Network;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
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
  private final LogLimit refusals = LogLimit.oncePerMinute();

  /// The sender of each open connection.
  private final Map<Channel, InetAddress> senders = new ConcurrentHashMap<>();

  private volatile Proxies proxies;

  /// @param encryption empty for plain TCP
  ConnectionInitializer(
      RequestHandler handler, DnsServerOptions options, Optional<Encryption> encryption) {
    this.handler = handler;
    this.encryption = encryption;
    this.proxies = new Proxies(options.proxies(), handler.listener());
    this.limits = options.connections();
    this.open = new OpenConnections(limits.total(), limits.perClient());
  }

  /// @param handshakes runs the slow parts of a handshake outside the answering threads
  record Encryption(DnsServerTls tls, Executor handshakes) {

    /// Adds TLS to a connection, and returns its client.
    Client addTo(Channel channel, InetAddress address, int port) {
      SSLEngine engine = tls.engine();
      channel.pipeline().addLast(new SslHandler(engine, handshakes));
      return new Client(
          Transport.TLS, address, port, () -> tls.callers().apply(engine.getSession()));
    }
  }

  @Override
  protected void initChannel(Channel channel) {
    InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
    InetAddress address = remote.getAddress();
    Optional<OpenConnections.Connection> connection = admit(channel, address);
    if (connection.isEmpty()) {
      return;
    }
    // The sender is noted first, so that a concurrent change of the proxies cannot miss it.
    senders.put(channel, address);
    channel.closeFuture().addListener(_ -> senders.remove(channel));
    if (proxies.contains(address.getAddress())) {
      channel.pipeline().addLast(new ProxyHeaderDecoder(address, connection.get(), false));
    } else {
      serve(channel, client(channel, address, remote.getPort()), connection.get());
    }
  }

  /// Replaces the proxies, and closes the connections of each sender that has become a proxy or has
  /// ceased to be one. Such a connection would otherwise keep the rights of the wrong address.
  void useProxies(List<Network> networks) {
    Proxies before = proxies;
    Proxies after = new Proxies(networks, handler.listener());
    proxies = after;
    senders.forEach((channel, sender) -> {
      if (before.contains(sender.getAddress()) != after.contains(sender.getAddress())) {
        channel.eventLoop().execute(() -> closeAtOnce(channel));
      }
    });
  }

  /// Counts the connection for `address`, or closes it if there are too many.
  private Optional<OpenConnections.Connection> admit(Channel channel, InetAddress address) {
    Optional<OpenConnections.Connection> connection =
        open.add(address, () -> refuse(address, "an idle", channel));
    connection.ifPresentOrElse(
        it -> channel.closeFuture().addListener(_ -> it.closed()),
        () -> refuse(address, "a new", channel));
    return connection;
  }

  /// Adds TLS if the port has it, and returns the client.
  private Client client(Channel channel, InetAddress address, int port) {
    return encryption
        .map(it -> it.addTo(channel, address, port))
        .orElseGet(() -> new Client(Transport.TCP, address, port));
  }

  private void serve(Channel channel, Client client, OpenConnections.Connection connection) {
    channel
        .pipeline()
        .addLast(
            new LengthFieldBasedFrameDecoder(MAX_FRAME_OCTETS, 0, LENGTH_OCTETS, 0, LENGTH_OCTETS))
        .addLast(
            new IdleStateHandler(true, 0, 0, limits.idleTimeout().toNanos(), TimeUnit.NANOSECONDS))
        .addLast(new ConnectionHandler(handler, client, connection));
  }

  private void refuse(InetAddress address, String which, Channel channel) {
    handler.listener().connectionRefused();
    refusals.log(leftOut ->
        LOG.warn(
            "closed {} connection of {}: at most {} may be open, {} of one client{}",
            which,
            HostAndPort.text(address),
            limits.total(),
            limits.perClient(),
            leftOut));
    closeAtOnce(channel);
  }

  /// Closes the socket itself. The TLS handler would go on reading until its last message is sent,
  /// and a client could pass off its own data as a second PROXY header.
  private static void closeAtOnce(Channel channel) {
    ChannelHandlerContext tls = channel.pipeline().context(SslHandler.class);
    if (tls == null) {
      channel.close();
    } else {
      tls.close();
    }
  }

  /// Waits for the header of a proxy's connection, and then sets the connection up for the client
  /// in that header. At the TLS port, a proxy that passes TLS through sends the header before the
  /// handshake, and dnsdist sends it afterwards.
  private final class ProxyHeaderDecoder extends ByteToMessageDecoder {
    private final InetAddress proxy;
    private final OpenConnections.Connection ofProxy;
    private final boolean isInsideTls;
    private Future<?> timeout;

    ProxyHeaderDecoder(InetAddress proxy, OpenConnections.Connection ofProxy, boolean isInsideTls) {
      this.proxy = proxy;
      this.ofProxy = ofProxy;
      this.isInsideTls = isInsideTls;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      Runnable close = context::close;
      timeout =
          context.executor().schedule(close, limits.idleTimeout().toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
      timeout.cancel(false);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
        throws UnknownHostException {
      int start = in.readerIndex();
      if (!context.channel().isOpen()) {
        in.skipBytes(in.readableBytes());
      } else if (ProxyLine.mayBeginWith(in.getByte(start))) {
        decodeVersion1(context, in);
      } else if (encryption.isPresent()
          && !isInsideTls
          && !ProxyHeader.mayBeginWith(in.getByte(start))) {
        encryption.get().addTo(context.channel(), proxy, 0);
        context.pipeline().addLast(new ProxyHeaderDecoder(proxy, ofProxy, true)).remove(this);
      } else if (in.readableBytes() >= ProxyHeader.FIXED_OCTETS) {
        decodeVersion2(context, in);
      }
    }

    private void decodeVersion1(ChannelHandlerContext context, ByteBuf in) {
      int end = in.bytesBefore(Math.min(in.readableBytes(), ProxyLine.MAX_OCTETS), (byte) '\n');
      if (end >= 0) {
        ProxyLine.client(ByteBufUtil.getBytes(in.readSlice(end + 1)))
            .ifPresentOrElse(
                client -> accept(context, client.getAddress(), client.getPort()),
                () -> reject(context));
      } else if (in.readableBytes() >= ProxyLine.MAX_OCTETS) {
        in.skipBytes(in.readableBytes());
        reject(context);
      }
    }

    private void decodeVersion2(ChannelHandlerContext context, ByteBuf in)
        throws UnknownHostException {
      int length =
          ProxyHeader.length(ByteBufUtil.getBytes(in, in.readerIndex(), ProxyHeader.FIXED_OCTETS));
      if (length > in.readableBytes()) {
        return;
      }
      byte[] octets = ByteBufUtil.getBytes(in.readSlice(length < 0 ? in.readableBytes() : length));
      ProxyHeader header = new ProxyHeader();
      if (header.read(octets, octets.length, proxy.getAddress()) < 0) {
        reject(context);
      } else {
        accept(context, InetAddress.getByAddress(header.client()), header.port());
      }
    }

    private void reject(ChannelHandlerContext context) {
      proxies.rejected(encryption.isPresent() ? Transport.TLS : Transport.TCP, proxy.getAddress());
      closeAtOnce(context.channel());
    }

    private void accept(ChannelHandlerContext context, InetAddress address, int port) {
      Channel channel = context.channel();
      ofProxy.closed();
      admit(channel, address)
          .ifPresent(connection -> {
            // If the proxy has made the handshake, its certificate must give the client no rights.
            serve(
                channel,
                isInsideTls
                    ? new Client(Transport.TLS, address, port)
                    : client(channel, address, port),
                connection);
            context.pipeline().remove(this);
          });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      ConnectionHandler.closeAfter(cause, context);
    }
  }
}
