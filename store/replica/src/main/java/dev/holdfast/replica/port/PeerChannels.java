package dev.holdfast.replica.port;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;

/// The channels to the other nodes' Raft ports. One to each is kept connected, also while another
/// node leads: a new leader has reads to confirm at once.
public final class PeerChannels implements AutoCloseable {

  private static final int CONNECT_TIMEOUT_MILLIS = 500;

  /// How often a peer that is away is tried again.
  private static final Duration RETRY_EVERY = Duration.ofMillis(250);

  private static final Executor RETRIES =
      CompletableFuture.delayedExecutor(RETRY_EVERY.toMillis(), TimeUnit.MILLISECONDS);

  private static final Executor HANDSHAKE_CHECKS =
      CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS);

  private record Link(String address, ManagedChannel channel) {}

  private final NodeChannels ports;
  private final Supplier<Map<String, String>> addresses;
  private final Map<String, Link> links = new TreeMap<>();
  private boolean closed;

  /// @param addresses those of the other nodes by their ids, as they are now
  public PeerChannels(NodeChannels ports, Supplier<Map<String, String>> addresses) {
    this.ports = ports;
    this.addresses = addresses;
    follow();
  }

  /// The channel to a node, if it is one of the others.
  public synchronized Optional<ManagedChannel> to(String node) {
    if (!links.containsKey(node)) {
      follow();
    }
    return Optional.ofNullable(links.get(node)).map(Link::channel);
  }

  /// Gives up the connection to `node`, over which nothing came back in time: after a partition TCP
  /// may be silent for long on one that is otherwise sound.
  public synchronized void renew(String node) {
    Link link = links.get(node);
    if (link != null && link.channel().getState(false) == ConnectivityState.READY) {
      link.channel().enterIdle();
    }
  }

  private ManagedChannel open(String address) {
    ManagedChannel channel =
        ports
            .to(address)
            .directExecutor()
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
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

  /// gRPC's own back-off would grow, and all calls would fail meanwhile. A peer that is away may
  /// have been removed.
  private void keepConnected(ManagedChannel channel) {
    ConnectivityState state = channel.getState(true);
    switch (state) {
      case TRANSIENT_FAILURE -> {
        channel.resetConnectBackoff();
        RETRIES.execute(() -> {
          keepConnected(channel);
          follow();
        });
      }
      case IDLE, CONNECTING, READY ->
          channel.notifyWhenStateChanged(state, () -> keepConnected(channel));
      case SHUTDOWN -> {
        // The peer was removed, or this node is stopping.
      }
    }
  }

  /// Opens channels to new peers and closes those to former ones.
  private synchronized void follow() {
    if (closed) {
      return;
    }
    Map<String, String> now = addresses.get();
    links
        .entrySet()
        .removeIf(entry -> {
          boolean gone = !entry.getValue().address().equals(now.get(entry.getKey()));
          if (gone) {
            entry.getValue().channel().shutdown();
          }
          return gone;
        });
    now.forEach((id, address) -> links.computeIfAbsent(id, _ -> new Link(address, open(address))));
  }

  @Override
  public synchronized void close() {
    closed = true;
    links.values().forEach(link -> link.channel().shutdownNow());
    links.clear();
  }
}
