package dev.holdfast.replica.ratis;

import dev.holdfast.connection.OpenConnections;
import java.net.InetSocketAddress;
import java.util.Optional;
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

  private final OpenConnections open = new OpenConnections(TOTAL, TOTAL);

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    Channel connection = (Channel) accepted;
    Optional<OpenConnections.Connection> place =
        Optional.ofNullable((InetSocketAddress) connection.remoteAddress())
            .flatMap(from -> open.add(from.getAddress(), connection::close));
    if (place.isEmpty()) {
      connection.unsafe().closeForcibly();
      return;
    }
    connection.closeFuture().addListener(_ -> place.get().closed());
    connection.pipeline().addFirst(new FirstOctets(place.get()));
    context.fireChannelRead(accepted);
  }

  /// Marks a connection as busy once its client has sent anything.
  private static final class FirstOctets extends ChannelInboundHandlerAdapter {

    private final OpenConnections.Connection place;

    FirstOctets(OpenConnections.Connection place) {
      this.place = place;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object octets) {
      place.busy();
      context.pipeline().remove(this);
      context.fireChannelRead(octets);
    }
  }
}
