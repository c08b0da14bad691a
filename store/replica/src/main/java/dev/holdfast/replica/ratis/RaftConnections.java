package dev.holdfast.replica.ratis;

import dev.holdfast.connection.OpenConnections;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;

/// Limits the connections of the port between nodes, before TLS and gRPC see them.
final class RaftConnections extends ChannelInboundHandlerAdapter {

  /// A member has a few connections to each other one, and all may have one address.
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
