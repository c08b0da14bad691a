package dev.holdfast.replica.port;

import dev.holdfast.replica.port.MemberChannels.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;

/// One channel to the Raft port of each other member.
public final class PeerChannels implements AutoCloseable {

  private static final int CONNECT_TIMEOUT_MILLIS = 500;

  private final MemberChannels<ManagedChannel> channels;

  /// @param addresses returns the other members' current addresses by their ids
  public PeerChannels(NodeChannels ports, Supplier<Map<String, String>> addresses) {
    channels =
        new MemberChannels<>(new RatisGrpc(), addresses, address -> List.of(open(ports, address)));
  }

  private static ManagedChannel open(NodeChannels ports, String address) {
    return ports
        .to(address)
        .directExecutor()
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
        .disableRetry()
        .build();
  }

  /// The channel to a node, if it is another member and this node has not stopped.
  public Optional<ManagedChannel> to(String node) {
    return channels.to(node).map(List::getFirst).filter(channel -> !channel.isShutdown());
  }

  /// Replaces the connection to a node that has not answered in time.
  public void renew(String node) {
    channels.renew(node);
  }

  @Override
  public void close() {
    channels.close();
  }

  private static final class RatisGrpc implements MemberChannels.Library<ManagedChannel> {
    @Override
    public State state(ManagedChannel channel, boolean connect) {
      return State.valueOf(channel.getState(connect).name());
    }

    @Override
    public void notifyWhenStateChanged(ManagedChannel channel, State from, Runnable callback) {
      channel.notifyWhenStateChanged(ConnectivityState.valueOf(from.name()), callback);
    }

    @Override
    public void resetConnectBackoff(ManagedChannel channel) {
      channel.resetConnectBackoff();
    }

    @Override
    public void enterIdle(ManagedChannel channel) {
      channel.enterIdle();
    }

    @Override
    public void shutdown(ManagedChannel channel) {
      channel.shutdown();
    }

    @Override
    public void shutdownNow(ManagedChannel channel) {
      channel.shutdownNow();
    }
  }
}
