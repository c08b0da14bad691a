package dev.holdfast.replica.ratis;

import dev.holdfast.replica.port.GrpcConnectionLimit;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelException;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioChannelOption;

/// Limits the number of connections to the port between nodes, before TLS and gRPC see them, and
/// lets the kernel end those that are half-open.
///
/// The defect is that `GrpcServicesImpl` accepts any number of connections. Clients that connect
/// and send nothing could use up the file descriptors of the process, which the log needs too.
///
/// It also leaves TCP keepalive at the system's default of two hours. A connection that a member
/// abandons during a partition stays half-open here, so a flapping network would fill the limit and
/// lock the members out. The pings of gRPC would end such connections too. But a lost ping delays
/// the replies on an intact connection until TCP repeats it, and a lost probe does not.
final class RaftConnections extends ChannelInboundHandlerAdapter {

  /// A member needs a few connections to each other member. There is no lower limit for one
  /// address, because all members may run on one machine.
  private static final int TOTAL = 128;

  /// The first probe that reaches the member ends an abandoned connection. An intact one survives a
  /// partition of five minutes.
  private static final int PROBE_SECONDS = 10;

  private static final int PROBES = 30;

  /// Each transport ignores the options of the other one.
  private static final Map<ChannelOption<Integer>, Integer> KEEPALIVE =
      Map.of(
          EpollChannelOption.TCP_KEEPIDLE,
          PROBE_SECONDS,
          EpollChannelOption.TCP_KEEPINTVL,
          PROBE_SECONDS,
          EpollChannelOption.TCP_KEEPCNT,
          PROBES,
          NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE),
          PROBE_SECONDS,
          NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL),
          PROBE_SECONDS,
          NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT),
          PROBES);

  private final GrpcConnectionLimit limit = new GrpcConnectionLimit(TOTAL, TOTAL);

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    Channel connection = (Channel) accepted;
    if (limit.admit(
        connection.remoteAddress(),
        connection::close,
        callback -> connection.closeFuture().addListener(_ -> callback.run()),
        callback -> connection.pipeline().addFirst(new FirstOctets(callback)))) {
      probeWhenIdle(connection);
      context.fireChannelRead(accepted);
    } else {
      connection.unsafe().closeForcibly();
    }
  }

  private static void probeWhenIdle(Channel connection) {
    try {
      KEEPALIVE.forEach(connection.config()::setOption);
    } catch (ChannelException _) {
      // The client has left already, and the first read will notice that.
    }
  }

  /// Runs a callback once the client has sent anything.
  private static final class FirstOctets extends ChannelInboundHandlerAdapter {

    private final Runnable callback;

    FirstOctets(Runnable callback) {
      this.callback = callback;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      callback.run();
      context.pipeline().remove(this);
      context.fireChannelRead(bytes);
    }
  }
}
