package dev.holdfast.server.call;

import dev.holdfast.contract.Limits;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The gRPC channels from this node to all members, including itself. Each member gets one channel
/// for bulk changes and one for all other calls, because calls on the same connection delay each
/// other.
public final class Peers implements AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);
  private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(3);
  private static final int METADATA_OCTETS = 32 << 10;

  /// How often an unreachable member is tried again. The interval is short, because a node that
  /// returns may become leader at once.
  private static final Duration RETRY_EVERY = Duration.ofMillis(250);

  private static final Executor RETRIES =
      CompletableFuture.delayedExecutor(RETRY_EVERY.toMillis(), TimeUnit.MILLISECONDS);

  private static final Executor HANDSHAKE_CHECKS =
      CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS);

  private final Supplier<Map<String, String>> addresses;
  private final ChannelCredentials credentials;
  private final Map<String, InetSocketAddress> shortcuts;
  private final Map<String, Peer> byId = new ConcurrentHashMap<>();
  private boolean closed;

  /// @param addresses returns the current members' gRPC addresses (`host:port`) by their ids
  /// @param credentials how this node and the other members authenticate each other
  /// @param shortcuts for some of the addresses, the socket to connect to instead
  public Peers(
      Supplier<Map<String, String>> addresses,
      ChannelCredentials credentials,
      Map<String, InetSocketAddress> shortcuts) {
    this.shortcuts = shortcuts;
    this.addresses = addresses;
    this.credentials = credentials;
    updateMembers();
  }

  private record Peer(String address, ManagedChannel bulk, ManagedChannel other) {
    Stream<ManagedChannel> channels() {
      return Stream.of(bulk, other);
    }
  }

  /// Connects to new members and closes the channels of removed ones.
  private synchronized void updateMembers() {
    Map<String, String> members = addresses.get();
    byId.forEach((id, peer) -> {
      if (!peer.address().equals(members.get(id))) {
        byId.remove(id);
        peer.channels().forEach(ManagedChannel::shutdown);
      }
    });
    if (!closed) {
      members.forEach((id, address) ->
          byId.computeIfAbsent(id, _ -> new Peer(address, connect(address), connect(address))));
    }
  }

  private ManagedChannel connect(String address) {
    NettyChannelBuilder builder =
        shortcuts.containsKey(address)
            ? NettyChannelBuilder.forAddress(shortcuts.get(address), credentials)
                .overrideAuthority(address)
            : NettyChannelBuilder.forTarget(address, credentials);
    ManagedChannel channel =
        builder
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT_TIMEOUT.toMillis())
            .keepAliveTime(KEEP_ALIVE.toNanos(), TimeUnit.NANOSECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
            .maxInboundMessageSize(Limits.INBOUND_OCTETS)
            .maxInboundMetadataSize(METADATA_OCTETS)
            .disableRetry()
            .build();
    keepConnected(channel);
    limitHandshakes(channel);
    return channel;
  }

  /// gRPC waits without a limit for the handshake of a machine that accepted a connection and then
  /// lost power. So a channel that is not ready at a check connects anew.
  private static void limitHandshakes(ManagedChannel channel) {
    HANDSHAKE_CHECKS.execute(() -> {
      if (!channel.isShutdown()) {
        if (channel.getState(false) != ConnectivityState.READY) {
          channel.enterIdle();
        }
        limitHandshakes(channel);
      }
    });
  }

  /// Reconnects at a fixed interval. gRPC's own backoff would grow longer and longer, and fail all
  /// calls in the meantime. Each retry also checks whether the member was removed.
  private void keepConnected(ManagedChannel channel) {
    ConnectivityState state = channel.getState(true);
    switch (state) {
      case TRANSIENT_FAILURE -> {
        channel.resetConnectBackoff();
        RETRIES.execute(() -> {
          keepConnected(channel);
          updateMembers();
        });
      }
      case IDLE, CONNECTING, READY ->
          channel.notifyWhenStateChanged(state, () -> keepConnected(channel));
      case SHUTDOWN -> {
        // The member was removed, or this node is stopping.
      }
    }
  }

  /// The channel to a node for calls of `lane`, if it is a member.
  public Optional<Channel> channelTo(String id, Lane lane) {
    if (!byId.containsKey(id)) {
      updateMembers();
    }
    return Optional.ofNullable(byId.get(id))
        .map(peer ->
            switch (lane) {
              case FAST, REPORTS, READS -> peer.other();
              case BULK -> peer.bulk();
            });
  }

  @Override
  public synchronized void close() {
    closed = true;
    byId.values().stream().flatMap(Peer::channels).forEach(ManagedChannel::shutdownNow);
  }
}
