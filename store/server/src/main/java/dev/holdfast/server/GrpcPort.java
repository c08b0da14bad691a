package dev.holdfast.server;

import dev.holdfast.contract.Limits;
import dev.holdfast.server.call.UnreadableRequests;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.exchange.ExchangeService;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The port that takes calls. They run on virtual threads, so services may wait.
final class GrpcPort implements AutoCloseable {

  /// Four times the largest request. gRPC itself ends calls with larger messages, and its status
  /// has no details, so requests just above the limit are received and then refused.
  private static final int INBOUND_OCTETS = 4 * Limits.REQUEST_OCTETS;

  private static final int METADATA_OCTETS = 16 << 10;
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

  /// Takes calls at `address`.
  ///
  /// @param credentials by which callers know this node, and it them
  /// @param interceptors from the outermost to the innermost
  /// @param connectionLimit connections open at a time; one client may have half of them
  static GrpcPort open(
      InetSocketAddress address,
      ServerCredentials credentials,
      List<BindableService> services,
      List<ServerInterceptor> interceptors,
      NodeConfig.Limits limits,
      int connectionLimit) {
    ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("call-", 0).factory());
    ExchangeService exchanges =
        new ExchangeService(services, interceptors, threads, limits.callsPerConnection());
    GrpcConnections connections = new GrpcConnections(connectionLimit);
    NettyServerBuilder builder =
        connections
            .serve(NettyServerBuilder.forAddress(address, credentials))
            .executor(threads)
            .maxInboundMessageSize(INBOUND_OCTETS)
            .maxInboundMetadataSize(METADATA_OCTETS)
            .maxConcurrentCallsPerConnection(limits.callsPerConnection())
            .keepAliveTime(KEEP_ALIVE.toNanos(), TimeUnit.NANOSECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
            .permitKeepAliveTime(KEEP_ALIVE_PERMITTED.toNanos(), TimeUnit.NANOSECONDS)
            .permitKeepAliveWithoutCalls(true)
            .addServices(Reflection.services());
    Stream.concat(services.stream(), Stream.of(exchanges))
        .map(service -> UnreadableRequests.handedOn(service.bindService()))
        .forEach(builder::addService);
    // gRPC runs the interceptor that was added last first.
    interceptors.reversed().forEach(builder::intercept);
    try {
      return new GrpcPort(builder.build().start(), threads, exchanges, connections);
    } catch (IOException unavailable) {
      connections.close();
      threads.shutdown();
      throw new UncheckedIOException("cannot listen for gRPC at " + address, unavailable);
    }
  }

  int port() {
    return server.getPort();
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
}
