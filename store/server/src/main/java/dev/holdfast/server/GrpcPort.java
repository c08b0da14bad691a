package dev.holdfast.server;

import dev.holdfast.connection.OpenConnections;
import dev.holdfast.contract.Limits;
import dev.holdfast.replica.port.GrpcConnectionLimit;
import dev.holdfast.server.call.UnreadableRequests;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.exchange.ExchangeService;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerFactory;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The gRPC port. Calls run on virtual threads, so services may block.
final class GrpcPort implements AutoCloseable {

  /// The largest message that gRPC accepts. It refuses a larger one itself, with a status that has
  /// no details. So this limit is well above ours, and most oversized requests get our own refusal.
  private static final int INBOUND_BYTES = 4 * Limits.REQUEST_OCTETS;

  private static final int METADATA_BYTES = 16 << 10;
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(20);
  private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration KEEP_ALIVE_PERMITTED = Duration.ofSeconds(5);
  private static final Duration GRACE = Duration.ofSeconds(5);

  private final Server server;
  private final ExecutorService threads;
  private final ExchangeService exchanges;
  private final GrpcConnections connections;

  private GrpcPort(
      Server server,
      ExecutorService threads,
      ExchangeService exchanges,
      GrpcConnections connections) {
    this.server = server;
    this.threads = threads;
    this.exchanges = exchanges;
    this.connections = connections;
  }

  /// Takes calls at `addresses`.
  ///
  /// @param credentials how this node and its callers authenticate each other
  /// @param interceptors from the outermost to the innermost
  /// @param connectionLimit counts the open connections
  static GrpcPort open(
      List<InetSocketAddress> addresses,
      ServerCredentials credentials,
      List<BindableService> services,
      List<ServerInterceptor> interceptors,
      NodeConfig.Limits limits,
      OpenConnections connectionLimit) {
    ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("call-", 0).factory());
    ExchangeService exchanges =
        new ExchangeService(services, interceptors, threads, limits.callsPerConnection());
    GrpcConnections connections = new GrpcConnections(connectionLimit);
    NettyServerBuilder builder =
        connections
            .serve(NettyServerBuilder.forAddress(addresses.getFirst(), credentials))
            .executor(threads)
            .maxInboundMessageSize(INBOUND_BYTES)
            .maxInboundMetadataSize(METADATA_BYTES)
            .maxConcurrentCallsPerConnection(limits.callsPerConnection())
            .keepAliveTime(KEEP_ALIVE.toNanos(), TimeUnit.NANOSECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
            .permitKeepAliveTime(KEEP_ALIVE_PERMITTED.toNanos(), TimeUnit.NANOSECONDS)
            .permitKeepAliveWithoutCalls(true)
            .addServices(Reflection.services());
    addresses.stream().skip(1).forEach(builder::addListenAddress);
    Stream.concat(services.stream(), Stream.of(exchanges))
        .map(service -> UnreadableRequests.withDeferredParseErrors(service.bindService()))
        .forEach(builder::addService);
    // gRPC runs the interceptor that was added last first.
    interceptors.reversed().forEach(builder::intercept);
    try {
      return new GrpcPort(builder.build().start(), threads, exchanges, connections);
    } catch (IOException unavailable) {
      connections.close();
      threads.shutdown();
      throw new UncheckedIOException(
          "cannot listen for gRPC at "
              + addresses.stream()
                  .map(it -> HostPort.of(it).toString())
                  .collect(Collectors.joining(" and ")),
          unavailable);
    }
  }

  /// Takes no more calls; those under way are still answered.
  void refuseNew() {
    exchanges.end();
    server.shutdown();
  }

  @Override
  public void close() {
    refuseNew();
    try {
      if (!server.awaitTermination(GRACE.toNanos(), TimeUnit.NANOSECONDS)) {
        server.shutdownNow();
      }
    } catch (InterruptedException _) {
      server.shutdownNow();
      Thread.currentThread().interrupt();
    }
    threads.shutdownNow();
    connections.close();
  }

  /// Accepts the connections of the gRPC port and limits them, before TLS and gRPC see them.
  private static final class GrpcConnections implements AutoCloseable {

    private final GrpcConnectionLimit limit;
    private final EventLoopGroup acceptor = threads("grpc-acceptor", 1);
    private final EventLoopGroup workers = threads("grpc", 0);

    GrpcConnections(OpenConnections open) {
      this.limit = new GrpcConnectionLimit(open);
    }

    /// @param count 0 for Netty's default, which depends on the number of CPUs
    private static EventLoopGroup threads(String name, int count) {
      IoHandlerFactory sockets =
          Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
      return new MultiThreadIoEventLoopGroup(count, new DefaultThreadFactory(name, true), sockets);
    }

    NettyServerBuilder serve(NettyServerBuilder port) {
      return port.channelFactory(this::listener)
          .bossEventLoopGroup(acceptor)
          .workerEventLoopGroup(workers)
          .handshakeTimeout(GrpcConnectionLimit.HANDSHAKE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private ServerChannel listener() {
      ServerChannel listener =
          Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
      listener.pipeline().addLast(new Admission());
      return listener;
    }

    @Override
    public void close() {
      acceptor.shutdownGracefully(0, 1, TimeUnit.SECONDS);
      workers.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private final class Admission extends ChannelInboundHandlerAdapter {
      @Override
      public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel connection = (Channel) accepted;
        if (limit.admit(
            connection.remoteAddress(),
            connection::close,
            callback -> connection.closeFuture().addListener(_ -> callback.run()),
            callback -> connection.pipeline().addFirst(new FirstBytes(callback)))) {
          context.fireChannelRead(accepted);
        } else {
          connection.unsafe().closeForcibly();
        }
      }
    }

    /// Runs a callback once the client has sent anything.
    private static final class FirstBytes extends ChannelInboundHandlerAdapter {

      private final Runnable callback;

      FirstBytes(Runnable callback) {
        this.callback = callback;
      }

      @Override
      public void channelRead(ChannelHandlerContext context, Object octets) {
        callback.run();
        context.pipeline().remove(this);
        context.fireChannelRead(octets);
      }
    }
  }
}
