package dev.holdfast.server.http;

import dev.holdfast.connection.OpenConnections;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/// Takes requests over HTTP until it is closed.
public final class HttpPort implements AutoCloseable {

  private static final int BACKLOG = 256;
  private static final int CLOSE_SECONDS = 2;

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("http", true), NioIoHandler.newFactory());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final RequestBody.Quota bodies = new RequestBody.Quota();
  private final Optional<SSLContext> tls;
  private final HttpHandler handler;
  private final OpenConnections open;
  private final OpenConnections streams;
  private final List<Channel> listeners = new ArrayList<>();

  private HttpPort(
      List<InetSocketAddress> addresses,
      Optional<SSLContext> tls,
      int connections,
      OpenConnections streams,
      HttpHandler handler) {
    this.tls = tls;
    this.handler = handler;
    this.streams = streams;
    this.open = new OpenConnections(connections, (connections + 1) / 2);
    addresses.forEach(address -> listeners.add(listen(address)));
  }

  /// @param tls empty for plain HTTP
  /// @param connections how many may be open; one client may have half of them
  /// @param streams counts a connection instead, once it has a response without a time limit
  public static HttpPort open(
      List<InetSocketAddress> addresses,
      Optional<SSLContext> tls,
      int connections,
      OpenConnections streams,
      HttpHandler handler) {
    return new HttpPort(addresses, tls, connections, streams, handler);
  }

  private Channel listen(InetSocketAddress address) {
    ChannelInitializer<Channel> connection =
        new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel channel) {
            begin(channel);
          }
        };
    var bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(connection)
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close();
      throw new UncheckedIOException(
          "cannot listen for HTTP at " + address, new IOException(bound.cause()));
    }
    return bound.channel();
  }

  private void begin(Channel channel) {
    Optional<OpenConnections.Connection> place =
        Optional.ofNullable((InetSocketAddress) channel.remoteAddress())
            .flatMap(from -> open.add(from.getAddress(), channel::close));
    if (place.isEmpty()) {
      channel.close();
      return;
    }
    channel.closeFuture().addListener(_ -> place.get().closed());
    tls.ifPresent(context ->
        channel.pipeline().addLast(new SslHandler(askingForCertificate(context), threads)));
    channel
        .pipeline()
        .addLast(new HttpServerCodec())
        .addLast(new HttpServerKeepAliveHandler())
        .addLast(new HttpServerExpectContinueHandler())
        .addLast(new HttpConnection(handler, threads, place.get(), streams, bodies));
  }

  /// Client certificates are optional: some pages are open to callers without one.
  private static SSLEngine askingForCertificate(SSLContext context) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setWantClientAuth(true);
    return engine;
  }

  @Override
  public void close() {
    threads.shutdownNow();
    listeners.forEach(listener -> listener.close().awaitUninterruptibly());
    loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
        .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
  }
}
