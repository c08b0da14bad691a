package dev.holdfast.replica.ratis;

import dev.holdfast.replica.port.GrpcConnectionLimit;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.ReflectiveChannelFactory;
import org.apache.ratis.thirdparty.io.netty.channel.ServerChannel;
import org.apache.ratis.util.NettyUtils;

/// The threads that serve the port between nodes. The port has its own threads, so that stopping
/// them closes all its connections.
///
/// The defect is that `GrpcServicesImpl.closeImpl` waits for the gRPC server without a time limit.
/// During a shutdown, gRPC misses a connection that is just being set up, and then waits for as
/// long as the other side keeps it open. A node that stopped while another one was connecting would
/// never finish stopping.
final class RaftPortThreads {

  /// The time that open connections have to end by themselves.
  private static final Duration GRACE = Duration.ofSeconds(2);

  private static final int WORKERS = 2;

  private final Duration grace;
  private final EventLoopGroup acceptor;
  private final EventLoopGroup workers;

  RaftPortThreads(String node) {
    this(node, GRACE);
  }

  RaftPortThreads(String node, Duration grace) {
    this.grace = grace;
    this.acceptor = NettyUtils.newEventLoopGroup(node + "-port-acceptor", 1, true);
    this.workers = NettyUtils.newEventLoopGroup(node + "-port", WORKERS, true);
  }

  void serve(NettyServerBuilder port) {
    port.channelFactory(this::listener)
        .handshakeTimeout(GrpcConnectionLimit.HANDSHAKE.toMillis(), TimeUnit.MILLISECONDS)
        .bossEventLoopGroup(acceptor)
        .workerEventLoopGroup(workers);
  }

  private ServerChannel listener() {
    ServerChannel listener =
        new ReflectiveChannelFactory<>(NettyUtils.getServerChannelClass(acceptor)).newChannel();
    listener.pipeline().addLast(new RaftConnections());
    listener.closeFuture().addListener(_ -> endConnectionsLater());
    return listener;
  }

  /// The acceptor stays until the port has closed. Only its thread can tell gRPC that the listener
  /// is closed, however late gRPC asks.
  private void endConnectionsLater() {
    acceptor.schedule(() -> end(workers), grace.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// Closes the port, and after the grace period the connections that are still open.
  ///
  /// @param port stops listening, and waits until all connections have ended
  void close(Closeable port) throws IOException {
    try {
      port.close();
    } finally {
      end(workers);
      end(acceptor);
    }
  }

  private static void end(EventLoopGroup threads) {
    threads.shutdownGracefully(0, GRACE.toMillis(), TimeUnit.MILLISECONDS);
  }
}
