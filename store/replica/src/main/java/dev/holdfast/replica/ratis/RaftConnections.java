package dev.holdfast.replica.ratis;

import dev.holdfast.replica.port.GrpcConnectionLimit;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;

/// Limits the number of connections to the port between nodes, before TLS and gRPC see them.
///
/// The defect is that `GrpcServicesImpl` accepts any number of connections. Clients that connect
/// and send nothing could use up the file descriptors of the process, which the log needs too.
final class RaftConnections extends ChannelInboundHandlerAdapter {

  /// A member needs a few connections to each other member. There is no lower limit for one
  /// address, because all members may run on one machine.
  private static final int TOTAL = 128;

  private final GrpcConnectionLimit limit = new GrpcConnectionLimit(TOTAL, TOTAL);

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    Channel connection = (Channel) accepted;
    if (limit.admit(
        connection.remoteAddress(),
        connection::close,
        callback -> connection.closeFuture().addListener(_ -> callback.run()),
        callback -> connection.pipeline().addFirst(new FirstOctets(callback)))) {
      context.fireChannelRead(accepted);
    } else {
      connection.unsafe().closeForcibly();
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
