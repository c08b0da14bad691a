package dev.holdfast.server.call;

import dev.holdfast.contract.Limits;
import dev.holdfast.replica.port.MemberChannels;
import dev.holdfast.replica.port.MemberChannels.State;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// The gRPC channels from this node to all members, including itself. Each member gets one channel
/// for bulk changes and one for all other calls, because calls on the same connection delay each
/// other.
public final class Peers implements AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);
  private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(3);
  private static final int METADATA_BYTES = 32 << 10;

  private final ChannelCredentials credentials;
  private final Map<String, InetSocketAddress> shortcuts;
  private final MemberChannels<ManagedChannel> channels;

  /// @param addresses returns the current members' gRPC addresses (`host:port`) by their ids
  /// @param credentials how this node and the other members authenticate each other
  /// @param shortcuts for some of the addresses, the socket to connect to instead
  public Peers(
      Supplier<Map<String, String>> addresses,
      ChannelCredentials credentials,
      Map<String, InetSocketAddress> shortcuts) {
    this.shortcuts = shortcuts;
    this.credentials = credentials;
    this.channels =
        new MemberChannels<>(
            new ApiGrpc(), addresses, address -> List.of(connect(address), connect(address)));
  }

  private ManagedChannel connect(String address) {
    NettyChannelBuilder builder =
        shortcuts.containsKey(address)
            ? NettyChannelBuilder.forAddress(shortcuts.get(address), credentials)
                .overrideAuthority(address)
            : NettyChannelBuilder.forTarget(address, credentials);
    return builder
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT_TIMEOUT.toMillis())
        .keepAliveTime(KEEP_ALIVE.toNanos(), TimeUnit.NANOSECONDS)
        .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
        .maxInboundMessageSize(Limits.INBOUND_OCTETS)
        .maxInboundMetadataSize(METADATA_BYTES)
        .disableRetry()
        .build();
  }

  /// The channel to a node for calls of `lane`, if it is a member.
  public Optional<Channel> channelTo(String id, Lane lane) {
    return channels
        .to(id)
        .map(both ->
            switch (lane) {
              case BULK -> both.getFirst();
              case FAST, REPORTS, READS -> both.getLast();
            });
  }

  @Override
  public void close() {
    channels.close();
  }

  private static final class ApiGrpc implements MemberChannels.Library<ManagedChannel> {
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
